"""Writes the status that the sender of a petition reads, by whichever channel it came.

A part is a petition made by splitting, and its holder is the petition that handles it now, after
any merges. A petition is disputable if the sender may say that it is not done.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import partial

from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.clock import localtime
from office.casework.petitions import store
from office.casework.petitions.answering.evidence import evidence_of
from office.casework.petitions.evaluation.places import places_of
from office.casework.petitions.evaluation.rules import DATED
from office.casework.petitions.rules import WITH_BODY, Confirmation, Result, State
from office.casework.petitions.tables import Petition, PetitionAnswer, answers, petitions
from office.kit.council.profile import module_on
from office.kit.database.records import fetch_all
from office.kit.files.evidence import IMAGE_TYPES
from office.kit.tabular.cells import format_value
from office.public.publishing.outcomes.public_texts import apply_edits, free_texts, read_edits
from office.public.publishing.outcomes.tables import proofs
from office.public.publishing.petitions.public import find_by_keys
from office.public.publishing.petitions.shapes import path_of
from office.public.submissions.tracks import AnswerFile, Disputable, Status, Step
from office.text.privacy.detection import mask_answer
from office.text.privacy.reporters import mask_personal_data


def combine(parts: Sequence[Status], language: str) -> Status:
    """Join the statuses of a matter's parts into one. The first gives the headline."""
    states = (f"{number}. {part.headline}" for number, part in enumerate(parts, 1))
    split = [text(language, "citizen_inbox.split", count=len(parts)), *states] if parts[1:] else []
    notes = dict.fromkeys([*split, *(part.note for part in parts)])
    return Status(
        parts[0].headline,
        sorted((step for part in parts for step in part.steps), key=lambda step: step.day),
        "\n".join(filter(None, notes)),
        "\n".join(dict.fromkeys(part.subject for part in parts if part.subject)),
        [petition for part in parts for petition in part.disputable],
    )


class PetitionStatus:
    """Follows a petition through splits and merges, and writes its status in one language."""

    def __init__(self, connection: Connection, language: str, now: int) -> None:
        self._connection, self._now = connection, now
        self._t = partial(text, language)

    def parts(self, petition: int) -> list[Status]:
        """Return a status for each petition that holds the matter now, the open ones first."""
        parts_by_holder: dict[int, list[Petition]] = {}
        for part in self._split(petition):
            for holder in self._holders(part):
                parts_by_holder.setdefault(holder, []).append(part)
        holders = [store.load_petition(self._connection, holder) for holder in parts_by_holder]
        holders.sort(key=lambda current: current.state == State.EVALUATED)
        return [self._status(current, parts_by_holder[current.id], petition) for current in holders]

    def _split(self, petition: int) -> list[Petition]:
        """Return the parts into which a petition was finally split, or else the petition itself."""
        stored = store.load_petition(self._connection, petition)
        if stored.state != State.SPLIT:
            return [stored]
        parts = select(petitions.c.id).filter_by(parent=petition).order_by(petitions.c.id)
        return [leaf for id in self._connection.scalars(parts).all() for leaf in self._split(id)]

    def _holders(self, petition: Petition) -> list[int]:
        """Return the ids of the petitions that handle this one now; none if it became a letter."""
        if petition.state == State.MERGED:
            assert petition.merged_into  # every merged petition names its target
            return [id for part in self._split(petition.merged_into) for id in self._holders(part)]
        return [] if petition.state == State.MOVED else [petition.id]

    def _status(self, petition: Petition, own_parts: list[Petition], first: int) -> Status:
        """Return the status of the petition that handles some of the sender's parts.

        Its subject is the text of those parts, never that of a petition they were merged into.
        `first` is the petition as which the matter was entered.
        """
        notes, disputable = list(self._notes(petition, own_parts)), []
        if petition.state == State.EVALUATED and petition.result in (Result.RESOLVED, *DATED):
            places = places_of(self._connection, petition, localtime(self._now).date())
            place_of = {raised.id: place for place in places for raised in place.raised}
            place = place_of.get(own_parts[0].id, places[0])
            if place.word == Confirmation.NOT_DONE:
                day = format_value(place.day)
                notes.append(self._t("submissions.not_done_noted", code=petition.code, day=day))
            elif module_on("petitions"):
                disputable.append(Disputable(petition.id, petition.code, place.id))
        path = path_of(petition.code)
        edits = read_edits(self._connection, path)[path]
        subject = "\n".join(
            ("" if part.id == first else f"{part.code}: ") + _public_wording(part.text, edits)
            for part in own_parts
        )
        state = f"citizen_inbox.petition_state_{petition.state}"
        headline = self._t(state, code=petition.code, body=petition.body)
        steps = list(self._steps(petition, edits))
        return Status(headline, steps, "\n".join(notes), subject, disputable)

    def _notes(self, petition: Petition, own_parts: list[Petition]) -> Iterator[str]:
        """Yield the notes on a petition: merges, and its result or its deadline."""
        t = partial(self._t, code=petition.code)
        for part in own_parts:
            if part.id != petition.id:
                yield t("submissions.petition_merged", own=part.code)
        if petition.state == State.EVALUATED and petition.result:
            yield t(
                "citizen_inbox.petition_result", result=t(f"petitions.result_{petition.result}")
            )
            if petition.result in DATED and petition.result_due:
                late = petition.result_due < localtime(self._now).date()
                key = "submissions.result_late" if late else "submissions.result_due"
                yield t(key, day=format_value(petition.result_due))
        elif petition.state in WITH_BODY and (due := petition.due_again or petition.due):
            yield t("citizen_inbox.petition_due", day=format_value(due))

    def _steps(self, petition: Petition, edits: Mapping[str, str]) -> Iterator[Step]:
        """Yield a step for the transfer to a body, and one for each answer that was accepted."""
        connection, code = self._connection, petition.code
        public = find_by_keys(connection, [code], self._now) if module_on("petitions") else []
        if petition.sent_on:
            title = self._t("citizen_inbox.step_transferred", code=code, body=petition.body)
            link = (public[0].path, self._t("citizen_inbox.public_page")) if public else ("", "")
            yield Step(petition.sent_on, title, "", *link)
        accepted = select(answers).filter_by(petition=petition.id, state="accepted")
        for answer in fetch_all(connection, PetitionAnswer, accepted.order_by(answers.c.id)):
            title = self._t("submissions.petition_answered", body=answer.body, code=code)
            words = apply_edits(mask_answer(answer.text), edits)
            yield Step(
                answer.day or petition.received,
                f"{title} ({answer.notation})" if answer.notation else title,
                words,
                files=list(self._files(answer, edits)),
                cleared=words in free_texts(tuple(public)),
                original=answer.text,
            )

    def _files(self, answer: PetitionAnswer, edits: Mapping[str, str]) -> Iterator[AnswerFile]:
        """Yield the files chosen for the public, and the photos if no petition was merged in.

        Nothing else is safe: a document may hold hidden content, and a photo may show another
        petitioner or their home.
        """
        merged = select(petitions.c.id).filter_by(merged_into=answer.petition)
        is_shared = self._connection.scalar(merged.limit(1)) is not None
        for number, file in enumerate(evidence_of(self._connection, [answer.id]), 1):
            is_photo = file.type in IMAGE_TYPES
            query = select(proofs).filter_by(attachment=file.id)
            if chosen := self._connection.execute(query).first():
                yield AnswerFile(apply_edits(chosen.title, edits), chosen.file, is_photo)
            elif is_photo and not is_shared:
                yield AnswerFile(self._t("submissions.photo", number=number), file.file, is_photo)


def _public_wording(source: str, edits: Mapping[str, str]) -> str:
    return str(apply_edits(mask_personal_data(source), edits))

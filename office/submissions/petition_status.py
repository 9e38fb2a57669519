"""What the sender of a petition reads about it, by whichever way it came."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import localtime
from office.kit.council.profile import module_on
from office.kit.files.evidence import IMAGE_TYPES
from office.kit.tables.cells import format_value
from office.petitions import store
from office.petitions.answering.evidence import evidence_of
from office.petitions.evaluation.places import places_of
from office.petitions.evaluation.rules import DATED
from office.petitions.rules import WITH_BODY, Confirmation, Result, State
from office.petitions.tables import answers, petitions
from office.privacy.reporters import mask_personal_data
from office.publishing.outcomes.public_texts import apply_edits, free_texts, read_edits
from office.publishing.outcomes.tables import proofs
from office.publishing.petitions.public import find_by_keys
from office.publishing.petitions.shapes import path_of
from office.submissions.tracks import AnswerFile, Disputable, Status, Step

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from sqlalchemy import Connection, Row, RowMapping


def combine(parts: Sequence[Status], language: str) -> Status:
    """Join the parts of a matter. The first gives the headline."""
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
    def __init__(self, connection: Connection, language: str, now: int) -> None:
        self._connection, self._now = connection, now
        self._t = partial(text, language)

    def parts(self, petition: int) -> list[Status]:
        """Return a status for each petition that holds the matter now, the open ones first."""
        own: dict[int, list[RowMapping]] = {}
        for part in self._split(petition):
            for holder in self._holders(part):
                own.setdefault(holder, []).append(part)
        rows = [store.read(self._connection, holder) for holder in own]
        rows.sort(key=lambda row: row["state"] == State.EVALUATED)
        return [self._status(row, own[row["id"]], petition) for row in rows]

    def _split(self, petition: int) -> list[RowMapping]:
        row = store.read(self._connection, petition)
        if row["state"] != State.SPLIT:
            return [row]
        parts = select(petitions.c.id).filter_by(parent=petition).order_by(petitions.c.id)
        return [leaf for id in self._connection.scalars(parts).all() for leaf in self._split(id)]

    def _holders(self, row: RowMapping) -> list[int]:
        if row["state"] == State.MERGED:
            return [id for part in self._split(row["merged_into"]) for id in self._holders(part)]
        return [] if row["state"] == State.MOVED else [row["id"]]

    def _status(self, row: RowMapping, own: list[RowMapping], first: int) -> Status:
        """Show the sender's `own` texts, not that of a petition which they were merged into."""
        notes, disputable = list(self._notes(row, own)), []
        if row["state"] == State.EVALUATED and row["result"] in (Result.RESOLVED, *DATED):
            places = places_of(self._connection, row, localtime(self._now).date())
            place_of = {raised["id"]: place for place in places for raised in place.raised}
            place = place_of.get(own[0]["id"], places[0])
            if place.word == Confirmation.NOT_DONE:
                day = format_value(place.day)
                notes.append(self._t("submissions.not_done_noted", code=row["code"], day=day))
            elif module_on("petitions"):
                disputable.append(Disputable(row["id"], row["code"], place.id))
        path = path_of(row["code"])
        edits = read_edits(self._connection, path)[path]
        subject = "\n".join(
            ("" if part["id"] == first else f"{part['code']}: ") + _worded(part["text"], edits)
            for part in own
        )
        state = f"citizen_inbox.petition_state_{row['state']}"
        headline = self._t(state, code=row["code"], body=row["body"])
        steps = list(self._steps(row, edits))
        return Status(headline, steps, "\n".join(notes), subject, disputable)

    def _notes(self, row: RowMapping, own: list[RowMapping]) -> Iterator[str]:
        t = partial(self._t, code=row["code"])
        for part in own:
            if part["id"] != row["id"]:
                yield t("submissions.petition_merged", own=part["code"])
        if row["state"] == State.EVALUATED and row["result"]:
            yield t("citizen_inbox.petition_result", result=t(f"petitions.result_{row['result']}"))
            if row["result"] in DATED and row["result_due"]:
                late = row["result_due"] < localtime(self._now).date()
                key = "submissions.result_late" if late else "submissions.result_due"
                yield t(key, day=format_value(row["result_due"]))
        elif row["state"] in WITH_BODY and (due := row["due_again"] or row["due"]):
            yield t("citizen_inbox.petition_due", day=format_value(due))

    def _steps(self, row: RowMapping, edits: Mapping[str, str]) -> Iterator[Step]:
        """An answer is told once the committee has accepted it."""
        connection, code = self._connection, row["code"]
        public = find_by_keys(connection, [code], self._now) if module_on("petitions") else []
        if row["sent_on"]:
            title = self._t("citizen_inbox.step_transferred", code=code, body=row["body"])
            link = (public[0].path, self._t("citizen_inbox.public_page")) if public else ("", "")
            yield Step(row["sent_on"], title, "", *link)
        accepted = select(answers).filter_by(petition=row["id"], state="accepted")
        for answer in connection.execute(accepted.order_by(answers.c.id)).all():
            title = self._t("submissions.petition_answered", body=answer.body, code=code)
            words = _worded(answer.text, edits)
            yield Step(
                answer.day or row["received"],
                f"{title} ({answer.notation})" if answer.notation else title,
                words,
                files=list(self._files(answer, edits)),
                cleared=words in free_texts(tuple(public)),
            )

    def _files(self, answer: Row[Any], edits: Mapping[str, str]) -> Iterator[AnswerFile]:
        """Return what a clerk has chosen for the public, and an unmerged petition's photos.

        A document may hold hidden content, and a photo may show another petitioner or their home.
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


def _worded(source: str, edits: Mapping[str, str]) -> str:
    """Return a text of the register as the clerk has worded it for the public."""
    return str(apply_edits(mask_personal_data(source), edits))

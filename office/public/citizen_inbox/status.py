"""Writes the status that a sender reads under their code, from the register that has the matter."""

from datetime import date

from msgspec.structs import replace
from sqlalchemy import Connection, Table

from hub.catalogue import text
from hub.clock import localtime
from hub.settings import Settings
from office.casework.feedback import store as cases
from office.casework.feedback.public import ViewerKind, for_merged_reporter, public_case
from office.casework.feedback.rules import State as CaseState
from office.casework.feedback.rules import format_code
from office.casework.feedback.store import main_case
from office.casework.feedback.tables import FeedbackCase
from office.casework.letters.progress import progress_for_writer
from office.casework.letters.rules import Eligibility, Source, awaits_signature
from office.casework.letters.rules import State as LetterState
from office.casework.letters.tables import Letter, letters
from office.casework.petitions import store as petitions
from office.casework.petitions.tables import petitions as petition_table
from office.kit.changes import created_at
from office.kit.council.profile import module_on
from office.kit.shortcuts import or_404
from office.public.citizen_inbox import queries
from office.public.citizen_inbox.operations import reply_of, reporter_key_of
from office.public.citizen_inbox.reception import reception
from office.public.citizen_inbox.rules import TRACK_OF, Kind, State, TrackName
from office.public.citizen_inbox.tables import ReceivedItem
from office.public.citizen_inbox.trail import Trail, follow, follow_case, petition_of_case
from office.public.submissions.petition_status import PetitionStatus, combine
from office.public.submissions.tables import Submission
from office.public.submissions.tracks import Status, Step


def status(
    connection: Connection, settings: Settings, submission: Submission, language: str, now: int
) -> Status:
    item = or_404(queries.find(connection, submission.id))
    writer = StatusWriter(connection, language, now)
    steps = [Step(localtime(item.at).date(), writer.t("citizen_inbox.step_sent"))]
    if item.state == State.WAITING:
        return writer.waiting(Kind(item.kind), steps)
    day = localtime(item.handled_at or item.at).date()
    if item.state != State.ENTERED:
        headline = writer.t(f"citizen_inbox.headline_{item.state}")
        if item.state == State.REPLIED:
            words = reply_of(settings, item)
            steps.append(Step(day, writer.t("citizen_inbox.step_replied"), words, cleared=True))
        come = _lines(writer.t("citizen_inbox.come_in_person"), writer.in_person())
        return Status(headline, steps, come if item.state == State.DECLINED else "")

    trail = follow(connection, item)
    steps += writer.moves(item, trail, day)
    if trail.case:
        assert item.feedback  # only a report's trail ends in a case
        current = writer.case(item.feedback, trail.case, reporter_key_of(settings, item))
    elif item.feedback:
        current = writer.moved_case(item.feedback, trail, erased=item.content is None)
    else:
        current = writer.registers(trail, item.petition, erased=item.content is None)
    came_as = TRACK_OF[Kind(item.kind)]
    became_letter = trail.letters and came_as != TrackName.COMPLAINT
    became_petition = trail.petitions and came_as != TrackName.PETITION
    moved = trail.case or became_letter or became_petition
    # "You need not send it again" is untrue of what was erased.
    note = _lines(writer.t("citizen_inbox.moved") if moved and item.content else "", current.note)
    return replace(current, steps=[*steps, *current.steps], note=note)


def status_of_moved_case(
    connection: Connection, case: int, language: str, now: int, *, for_reporter: bool
) -> Status | None:
    """Return what became of a report that is in another register now.

    Anybody may guess a report's code, so only its reporter learns that it became a letter.
    """
    writer = StatusWriter(connection, language, now)
    note = writer.t("citizen_inbox.moved")
    if not for_reporter:
        petition = petition_of_case(connection, case)
        if petition is None:
            return None
        code = petitions.load_petition(connection, petition).code
        return Status(writer.t("citizen_inbox.headline_became_petition", code=code), note=note)
    trail = follow_case(connection, case)
    if trail.case:
        return None
    current = writer.moved_case(case, trail)
    return replace(current, note=_lines(note, current.note))


class StatusWriter:
    def __init__(self, connection: Connection, language: str, now: int) -> None:
        self.connection = connection
        self.language = language
        self.now = now

    def t(self, key: str, **values: object) -> str:
        return text(self.language, key, **values)

    def in_person(self) -> str:
        place = reception(self.connection, self.language, self.now)
        days = [self.t("citizen_inbox.reception_days"), *place.days] if place.days else []
        return _lines(place.address, *days)

    def waiting(self, kind: Kind, steps: list[Step]) -> Status:
        """Return an unhandled item's status. A complaint's says that it must still be signed."""
        if TRACK_OF[kind] == TrackName.COMPLAINT:
            return Status(self.t("citizen_inbox.headline_unfiled"), steps, self._must_sign())
        return Status(self.t("citizen_inbox.headline_waiting"), steps, self.t("citizen_inbox.next"))

    def moves(self, item: ReceivedItem, trail: Trail, first_day: date) -> list[Step]:
        """Return a step for each register that a submission has entered."""
        days = {}
        if item.feedback:
            days[TrackName.REPORT] = first_day
            main = main_case(self.connection, cases.get_case(self.connection, item.feedback))
            petition = petition_of_case(self.connection, main.id)
        else:
            petition = item.petition
        if petition:
            days[TrackName.PETITION] = self._entered_on(petition_table, petition)
        for letter in trail.own_letters[:1]:
            days[TrackName.COMPLAINT] = self._entered_on(letters, letter.id)
        return [
            Step(day, self.t(f"citizen_inbox.step_entered_{track}")) for track, day in days.items()
        ]

    def _entered_on(self, table: Table, id: int) -> date:
        return localtime(created_at(self.connection, table, id)).date()

    def registers(self, trail: Trail, petition: int | None, *, erased: bool = False) -> Status:
        parts = [self.letter(letter, erased=erased) for letter in trail.own_letters]
        if trail.shared_letters:
            note = _lines(self.t("citizen_inbox.shared_letter"), self.in_person())
            parts.append(Status(self.t("citizen_inbox.headline_shared"), note=note))
        if petition and trail.petitions:
            parts += PetitionStatus(self.connection, self.language, self.now).parts(petition)
        whole = combine(parts, self.language)
        # The other parts' texts would tell what a letter is about.
        return replace(whole, subject="") if trail.letters else whole

    def moved_case(self, case: int, trail: Trail, *, erased: bool = False) -> Status:
        """Return the status of a report that has moved to the petitions or the letters.

        If it was merged first, the subject is left out: that text is somebody else's.
        """
        main = main_case(self.connection, cases.get_case(self.connection, case)).id
        whole = self.registers(trail, petition_of_case(self.connection, main), erased=erased)
        return whole if main == case else replace(whole, subject="")

    def letter(self, letter: Letter, *, erased: bool) -> Status:
        """Return a letter's status.

        Like the code on a letter's slip, it reveals neither its class, nor its text, nor a body.
        """
        state, taken = progress_for_writer(self.connection, letter.id, letter.state)
        steps = [Step(day, self.t(f"citizen_inbox.letter_act_{act}")) for day, act in taken]
        headline = self.t(f"citizen_inbox.letter_state_{state}")
        if awaits_signature(letter):
            if erased and letter.eligibility == Eligibility.ANONYMOUS and not letter.body:
                note = _lines(self.t("citizen_inbox.send_anew"), self.in_person())
                return Status(self.t("citizen_inbox.erased_unfiled"), steps, note)
            closed = letter.state == LetterState.CLOSED
            key = "citizen_inbox.closed_unfiled" if closed else "citizen_inbox.headline_unfiled"
            return Status(self.t(key), steps, self._must_sign())
        signed = (letter.source, letter.eligibility) == (Source.ONLINE, Eligibility.ELIGIBLE)
        note = _lines(
            self.t("citizen_inbox.signed") if signed else "", self.t("citizen_inbox.letter_private")
        )
        return Status(headline, steps, note)

    def case(self, own_id: int, main: FeedbackCase, key: str) -> Status:
        """Return the status of the sender's report, which the case `main` handles.

        Of a case that the report was merged into, the sender reads what is public and the answer.
        """
        today = localtime(self.now).date()
        if main.id == own_id:
            case = public_case(self.connection, main, today, ViewerKind.REPORTER)
        else:
            case = for_merged_reporter(self.connection, main, today)
        own_case = cases.get_case(self.connection, own_id)
        code, path = format_code(own_case.code), f"/feedback/{own_case.code}"
        title = self.t("citizen_inbox.step_case", code=code)
        link = (path, self.t("citizen_inbox.case_page")) if module_on("feedback") else ("", "")
        steps = [Step(own_case.received_on, title, "", *link, key=key)]
        for answer in case.answers:
            title = self.t("citizen_inbox.step_answered", body=answer.body)
            steps.append(Step(answer.day, title, answer.text, cleared=case.public))
        note = own_case.remark if own_case.state == CaseState.REJECTED else ""
        state = self.t(f"feedback.mark_{case.mark}")
        headline = self.t("citizen_inbox.headline_case", code=code, state=state)
        subject = case.title or self.t(f"feedback.kind_{case.kind}")
        return Status(headline, steps, note, subject, subject_cleared=case.public)

    def _must_sign(self) -> str:
        return _lines(self.t("citizen_inbox.must_sign"), self.in_person())


def _lines(*lines: str) -> str:
    return "\n".join(filter(None, lines))

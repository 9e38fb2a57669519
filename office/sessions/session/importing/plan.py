"""Works out what storing an import would do.

The slow steps run in a child process, and only after their input has changed.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import NamedTuple

from msgspec.structs import replace

from hub.auth import accounts
from hub.errors import UserError
from hub.meeting.kinds import Convener
from hub.meeting.sitting.outline import Outline, outline_of
from hub.meeting.sitting.plan_checks import refuse_wrong_plan
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Meeting
from hub.web.requests import PageRequest
from office.council.roster.queries import roster_on
from office.council.roster.rules import Roster
from office.kit.fingerprints import fingerprint_of
from office.kit.preview.layouts import LayoutStore
from office.kit.tabular.isolation import read_in_child
from office.kit.tabular.problems import Unreadable
from office.kit.tabular.review import Decisions
from office.sessions.session.access import SessionContext, get_session_by_number
from office.sessions.session.convener import parse_convener
from office.sessions.session.importing.defaults import complete_plan, with_profile
from office.sessions.session.importing.labels import KIND
from office.sessions.session.importing.operations import (
    council_session,
    lender_session,
    mark_plan,
    open_to,
    roster_days,
)
from office.sessions.session.importing.placement import RosterDays
from office.sessions.session.importing.rules import refuse_more_rights
from office.sessions.session.importing.state import MOST_FILES, ImportState, read, with_doubts
from office.sessions.session.matching.rules import (
    ExistingPerson,
    MatchResult,
    comparisons,
    doubts_about,
    existing_people,
    match_people,
)
from office.sessions.session.membership.queries import known_people

FEW_COMPARISONS = 1000  # of names: quicker than starting a process


class PreparedImport(NamedTuple):
    work: ImportState
    plan: Plan
    target: SessionContext | None
    before: Meeting | None
    lender: Meeting | None
    match: MatchResult
    refusal: UserError | None
    roster: Roster | None = None

    @property
    def stored_convener(self) -> Convener | None:
        return self.target.meeting.convener if self.target else None

    @property
    def convener(self) -> Convener | None:
        chosen = self.work.convener
        return self.stored_convener if chosen is None else parse_convener(chosen)

    @property
    def seen(self) -> str:
        """A fingerprint of what would be stored."""
        lent = self.lender and self.lender.people
        return fingerprint_of(
            (self.work.decisions, self.work.placed.plan, lent, self.work.convener, self.roster)
        )

    @property
    def over(self) -> str:
        """A fingerprint of what would be replaced."""
        if self.target is None:
            return ""
        old = self.target.meeting
        return fingerprint_of(
            (self.target.number, old.session, old.sittings, old.items, old.people)
        )


def memory(request: PageRequest) -> LayoutStore:
    return LayoutStore(request.site.auth.engine, KIND)


def start_import(
    request: PageRequest, more: Sequence[tuple[str, bytes]], wanted: int | None
) -> ImportState:
    """Read newly uploaded files, and return the state of their import.

    `more` has each file's name and content. `wanted` is the number of the session to update, if the
    user chose one.
    """
    decisions, stored = Decisions(layouts=memory(request).recall()), open_to(request)
    rosters = roster_days(request)
    with reading_files(len(more)):
        files, placed = read_in_child(read, (), more, decisions, stored, wanted, 0, rosters)
    work = ImportState(files=files, decisions=decisions, wanted=wanted, placed=placed)
    return replace(work, read_for=_reading_fingerprint(work, stored, rosters))


def read_again(
    request: PageRequest, work: ImportState, more: Sequence[tuple[str, bytes]] = ()
) -> ImportState:
    """Read the files again if there are `more`, or anything that the reading used has changed."""
    stored = open_to(request)
    rosters = roster_days(request)
    if not more and work.read_for == _reading_fingerprint(work, stored, rosters):
        return work
    with reading_files(len(work.files) + len(more)):
        files, placed = read_in_child(
            read, work.files, more, work.decisions, stored, work.wanted, work.people_from, rosters
        )
    work = replace(work, files=files, placed=placed)
    return replace(work, read_for=_reading_fingerprint(work, stored, rosters))


def prepare_import(request: PageRequest, work: ImportState) -> PreparedImport:
    placed = work.placed
    target = get_session_by_number(request, placed.target) if placed.target else None
    if target and placed.lender == placed.target:
        lender: Meeting | None = target.meeting
    else:
        lender = lender_session(request, placed.lender) if placed.lender else None
    before = target.meeting if target else council_session(request)
    served = sorted(request.site.sessions.meetings().items())
    latest = [meeting for _, meeting in served if not (meeting.deleted or meeting.host)][-1:]
    names = accounts.names(request.site.auth)
    recent = [meeting for meeting in (*latest, lender, before) if meeting]
    existing_persons = existing_people(names, recent, placed.plan.session.term)
    roster = None
    if roster_days(request).spans:
        day = placed.roster_day or request.today
        existing_persons = known_people(request.db, names, placed.plan, day, recent)
        roster = roster_on(request.db, day, names) if placed.from_roster else None
    work = find_doubts(work, existing_persons)
    years = placed.birth_years
    try:
        match = match_people(placed.plan, existing_persons, work.who, work.doubts, years)
        error = None
    except UserError as twice:
        match, error = match_people(placed.plan, existing_persons, {}, work.doubts, years), twice
    plan = mark_plan(request, complete_plan(match.plan, placed, before, lender, roster))
    prepared = PreparedImport(
        work, with_profile(plan), target, before, lender, match, error, roster
    )
    return prepared._replace(refusal=_refusal(request, prepared))


def _refusal(request: PageRequest, prepared: PreparedImport) -> UserError | None:
    if prepared.target and outline_of(prepared.target.meeting).begun:
        return UserError("session_begun")
    try:
        if prepared.work.placed.reading.acceptable and not prepared.match.open:
            refuse_wrong_plan(
                prepared.plan, prepared.target.meeting if prepared.target else Meeting()
            )
            roles = prepared.target.roles if prepared.target else request.user.roles
            refuse_more_rights(prepared.plan, request.session.person, roles, prepared.before)
    except UserError as wrong:
        return wrong
    return prepared.refusal


def find_doubts[ImportStateT: ImportState](
    work: ImportStateT, existing_persons: Sequence[ExistingPerson]
) -> ImportStateT:
    plan, years = work.placed.plan, work.placed.birth_years
    mark = fingerprint_of((plan.people, plan.groups, years, existing_persons))
    if mark == work.doubted_for:
        return work
    few = comparisons(plan, existing_persons, years) <= FEW_COMPARISONS
    with reading_files():
        doubts = (
            doubts_about(plan, existing_persons, years)
            if few
            else read_in_child(doubts_about, plan, existing_persons, years)
        )
    return replace(with_doubts(work, doubts), doubted_for=mark)


def _reading_fingerprint(
    work: ImportState, stored: Mapping[int, Outline], rosters: RosterDays
) -> str:
    """Return a fingerprint of everything that the reading of the files depends on."""
    sessions = [
        (key, outline.session, outline.begun, outline.delegates, outline.convener)
        for key, outline in stored.items()
    ]
    return fingerprint_of(
        (len(work.files), work.decisions, work.wanted, work.people_from, sessions, rosters)
    )


@contextmanager
def reading_files(files: int = 0) -> Iterator[None]:
    """Raise UserError if there are too many files, or if the block finds one unreadable."""
    if files > MOST_FILES:
        raise UserError("office.importing.too_many_files", most=MOST_FILES)
    try:
        yield
    except Unreadable as wrong:
        raise UserError(wrong.problem.key, **wrong.problem.values) from wrong

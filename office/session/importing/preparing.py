"""What storing an import would do just now. Whatever takes long is done apart, once a change."""

from __future__ import annotations

from contextlib import contextmanager
from typing import TYPE_CHECKING, NamedTuple

from msgspec.structs import replace

from hub.auth import accounts
from hub.meeting.base import Refused
from hub.meeting.sitting.outline import outline_of
from hub.meeting.sitting.planning import refuse_wrong_plan
from office.kit.form_marks import mark_of
from office.kit.preview.memory import Memory
from office.kit.tables.apart import apart
from office.kit.tables.problems import Unreadable
from office.kit.tables.review import Decisions
from office.session.importing.completing import completed
from office.session.importing.labels import KIND
from office.session.importing.rules import refuse_more_rights
from office.session.importing.storing import current, marked, open_to
from office.session.importing.work import MOST_FILES, Work, read, with_doubts
from office.session.matching.rules import comparisons, doubts_about, known_people, matched
from office.session.visiting import held_as

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from hub.meeting.sitting.outline import Outline
    from hub.meeting.sitting.session import Plan
    from hub.meeting.state.meeting import Meeting
    from hub.web.asking import Ask
    from office.session.matching.rules import Known, Matched
    from office.session.visiting import Held

FEW_COMPARISONS = 1000  # of names: quicker than starting a process


class Prepared(NamedTuple):
    """The plan, in place of which session or beside which, and why it can't be if it can't."""

    work: Work
    plan: Plan
    target: Held | None
    before: Meeting | None
    lender: Meeting | None
    match: Matched
    refusal: Refused | None

    @property
    def seen(self) -> str:
        """A mark of what would be stored."""
        lent = self.lender and self.lender.people
        return mark_of((self.work.decisions, self.work.placed.plan, lent))

    @property
    def over(self) -> str:
        """A mark of what would be replaced."""
        if self.target is None:
            return ""
        old = self.target.meeting
        return mark_of((self.target.number, old.session, old.sittings, old.items, old.people))


def memory(ask: Ask) -> Memory:
    """Return the layouts of earlier imports."""
    return Memory(ask.site.doors.engine, KIND)


def begun_with(ask: Ask, more: Sequence[tuple[str, bytes]], wanted: int | None) -> Work:
    """Return the work on files that were just handed in."""
    decisions, stored = Decisions(layouts=memory(ask).recall()), open_to(ask)
    with _reading(len(more)):
        files, placed = apart(read, (), more, decisions, stored, wanted)
    work = Work(files=files, decisions=decisions, wanted=wanted, placed=placed)
    return replace(work, read_for=_mark(work, stored))


def read_again(ask: Ask, work: Work, more: Sequence[tuple[str, bytes]] = ()) -> Work:
    """Return the work read anew, if anything that it depends on has changed."""
    stored = open_to(ask)
    if not more and work.read_for == _mark(work, stored):
        return work
    with _reading(len(work.files) + len(more)):
        files, placed = apart(read, work.files, more, work.decisions, stored, work.wanted)
    work = replace(work, files=files, placed=placed)
    return replace(work, read_for=_mark(work, stored))


def prepared(ask: Ask, work: Work) -> Prepared:
    """Return what storing the work, as it was read last, would do."""
    placed = work.placed
    target = held_as(ask, placed.target) if placed.target else None
    lender = held_as(ask, placed.lender).meeting if placed.lender else None
    before = target.meeting if target else current(ask)
    latest = [meeting for _, meeting in sorted(ask.site.sessions.meetings().items())[-1:]]
    known = known_people(accounts.names(ask.site.doors), filter(None, (*latest, lender, before)))
    work = _doubted(work, known)
    try:
        match, refusal = matched(placed.plan, known, work.who, work.doubts), None
    except Refused as twice:
        match, refusal = matched(placed.plan, known, {}, work.doubts), twice
    plan = marked(ask, completed(match.plan, placed, before, lender))
    found = Prepared(work, plan, target, before, lender, match, refusal)
    return found._replace(refusal=_refusal(ask, found))


def _refusal(ask: Ask, found: Prepared) -> Refused | None:
    if found.target and outline_of(found.target.meeting).begun:
        return Refused("session_begun")
    try:
        if found.work.placed.reading.acceptable and not found.match.open:
            refuse_wrong_plan(found.plan)
            roles = found.target.roles if found.target else ask.here.roles
            refuse_more_rights(found.plan, ask.session.person, roles, found.before)
    except Refused as wrong:
        return wrong
    return found.refusal


def _doubted(work: Work, known: Sequence[Known]) -> Work:
    plan = work.placed.plan
    mark = mark_of((plan.people, plan.groups, known))
    if mark == work.doubted_for:
        return work
    few = comparisons(plan, known) <= FEW_COMPARISONS
    with _reading():
        doubts = doubts_about(plan, known) if few else apart(doubts_about, plan, known)
    return replace(with_doubts(work, doubts), doubted_for=mark)


def _mark(work: Work, stored: Mapping[int, Outline]) -> str:
    sessions = [(key, one.session, one.begun, one.delegates) for key, one in stored.items()]
    return mark_of((len(work.files), work.decisions, work.wanted, sessions))


@contextmanager
def _reading(files: int = 0) -> Iterator[None]:
    """Turn what keeps files from being read at all into a refusal of the page."""
    if files > MOST_FILES:
        raise Refused("office.importing.too_many_files", most=MOST_FILES)
    try:
        yield
    except Unreadable as wrong:
        raise Refused(wrong.problem.key, **wrong.problem.values) from wrong

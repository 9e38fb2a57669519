"""Warns if a body would be supervised twice at once, or a topic again. It never refuses."""

from collections import defaultdict
from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from sqlalchemy import Connection, select, true

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.decisions.record.life.queries import Life
from office.kit.council.workspace import DELEGATION_WORK
from office.kit.database.records import fetch_all
from office.kit.tabular.cells import format_value
from office.kit.tabular.words import normalize_text
from office.kit.workspaces import serves_delegation
from office.oversight.supervision.dossier import overseer_of
from office.oversight.supervision.forms import names_in
from office.oversight.supervision.permissions import PATH
from office.oversight.supervision.tables import SupervisedBody, Supervision, bodies, supervisions
from office.oversight.supervision.year import rules
from office.oversight.supervision.year.rules import THEMATIC, Action, Period, State
from office.oversight.supervision.year.store import PROGRAMMES, Programme
from office.oversight.supervision.year.tables import ProgrammeProposal, proposals


class Plan(NamedTuple):
    """A supervision, or a proposal that has not become one."""

    path: str
    title: str
    overseer: str
    period: Period
    bodies: list[str]


class Overlap(NamedTuple):
    words: str
    title: str
    path: str


class Plans:
    """The recent and planned supervisions. Create it once for all that a page compares."""

    def __init__(self, connection: Connection, request: PageRequest) -> None:
        self._language, self._today = request.user.language, request.today
        self._plans = {
            plan.path: plan
            for plan in (*_supervisions(connection, request), *_proposed(connection, request))
        }

    def for_supervision(self, supervision: Supervision, resolution: Life | None) -> list[Overlap]:
        """Return a supervision's overlaps, and a warning if its resolution is too new."""
        plan = self._plans.get(f"{PATH}/{supervision.id}")
        chosen_on = min(self._today, supervision.formed_on or supervision.first_day)
        found = self._compare(plan, chosen_on) if plan else []
        since = resolution.issued.effective if resolution and resolution.issued else None
        if resolution and since and since > rules.months_before(chosen_on, rules.NEW_LAW_MONTHS):
            words = text(self._language, "year.new_law", day=format_value(since))
            found.append(Overlap(words, resolution.notation, resolution.path))
        return found

    def for_proposal(self, programme: Programme, proposal: ProgrammeProposal) -> list[Overlap]:
        activity = programme.activity_changed_by(proposal)
        added = activity.proposal if activity else proposal
        if added.activity != THEMATIC or proposal.action == Action.DROP:
            return []
        period = Period(proposal.first_day, proposal.last_day)
        plan = _plan_of(self._language, added)._replace(period=period)
        return self._compare(plan, proposal.received_on)

    def _compare(self, plan: Plan, proposed_on: date) -> list[Overlap]:
        """Return the plans that repeat this one's topic, then those that clash with it."""
        repeats, clashes = [], []
        since = rules.months_before(proposed_on, rules.REPEAT_MONTHS)
        own = set(map(normalize_text, plan.bodies))
        for other in self._plans.values():
            if other.path == plan.path or other.period.last < since:
                continue
            first, last = map(format_value, other.period)
            values = {"by": other.overseer, "first": first, "last": last}
            if rules.same_topic(plan.title, other.title):
                words = text(self._language, "year.repeats", **values)
                repeats.append(Overlap(words, other.title, other.path))
            shared = [name for name in other.bodies if normalize_text(name) in own]
            if shared and rules.coincide(plan.period, other.period):
                words = text(self._language, "year.clashes", bodies=", ".join(shared), **values)
                clashes.append(Overlap(words, other.title, other.path))
        return repeats + clashes


def _supervisions(connection: Connection, request: PageRequest) -> Iterator[Plan]:
    """Yield the recent supervisions, with the Assembly delegation's if the user serves it."""
    columns = supervisions.c
    readable = true() if serves_delegation(request) else columns.workspace != DELEGATION_WORK
    recent = columns.last_day >= rules.months_before(request.today, 2 * rules.REPEAT_MONTHS)
    held = columns.closed_on.is_(None) | (columns.closed_on >= columns.first_day)
    query = (
        select(supervisions).where(readable, recent, held).order_by(columns.first_day, columns.id)
    )
    names = defaultdict(list)
    for body in fetch_all(
        connection, SupervisedBody, select(bodies).join(supervisions).where(recent)
    ):
        names[body.supervision].append(body.body)
    for supervision in fetch_all(connection, Supervision, query):
        period = Period(
            supervision.first_day,
            min(supervision.last_day, supervision.closed_on or supervision.last_day),
        )
        overseer = overseer_of(request.user.language, supervision)
        yield Plan(
            f"{PATH}/{supervision.id}", supervision.title, overseer, period, names[supervision.id]
        )


def _proposed(connection: Connection, request: PageRequest) -> Iterator[Plan]:
    """Yield the proposed thematic supervisions that are not opened yet."""
    query = (
        select(proposals)
        .filter_by(action=Action.ADD, activity=THEMATIC, supervision=None)
        .where(proposals.c.state.in_((State.PROPOSED, State.ACCEPTED)))
        .where(proposals.c.year >= request.today.year)
    )
    for proposal in fetch_all(connection, ProgrammeProposal, query.order_by(proposals.c.id)):
        yield _plan_of(request.user.language, proposal)


def _plan_of(language: str, proposal: ProgrammeProposal) -> Plan:
    own = f"{PROGRAMMES}/{proposal.year}/{proposal.programme}#proposal-{proposal.id}"
    return Plan(
        f"{PATH}/{proposal.supervision}" if proposal.supervision else own,
        proposal.title,
        overseer_of(language, proposal),
        Period(proposal.first_day, proposal.last_day),
        names_in(proposal.bodies),
    )

"""To-dos of the supervision year, for the office and for the heads of committees and groups."""

from collections.abc import Iterator
from datetime import date, timedelta

from sqlalchemy import select

from hub.auth.posts import PostRole
from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.rights.groups import OFFICE
from office.kit.today import Todo
from office.oversight.supervision.rules import COUNCIL, DELEGATE, STANDING_COMMITTEE
from office.oversight.supervision.tables import supervisions
from office.oversight.supervision.year import activity, agenda, rules, store
from office.oversight.supervision.year.dates import LegalDays, opening_of, regular_openings
from office.oversight.supervision.year.store import Programme
from office.oversight.supervision.year.tables import decisions, proposals
from office.papers.outgoing.operations import STANDING
from office.papers.paperwork.drafts import paper_path
from office.papers.paperwork.store import last_editions

HEADS = (PostRole.COMMITTEE_HEAD, PostRole.GROUP_HEAD)
RETURN_AHEAD, REPORT_AHEAD, PLAN_LATE = (timedelta(days=days) for days in (5, 40, 30))


def today(request: PageRequest) -> list[Todo]:
    """Return the user's to-dos. Only the Office and heads of committees or groups have any."""
    units = {post.unit for post in request.user.posts() if post.role in HEADS}
    if not (units or request.user.may(OFFICE)):
        return []
    duties = Duties(request, units)
    return [
        *duties.programmes(),
        *duties.returns(),
        *duties.reports(),
        *duties.coordination(),
        *duties.changes(),
    ]


class Duties:
    """Works out one user's to-dos. `units` are the committees and groups that they head."""

    def __init__(self, request: PageRequest, units: set[int]) -> None:
        self._connection, self._request, self._units = request.db, request, units
        self._today, self._language = request.today, request.user.language

    def _load(self, year: int) -> tuple[list[Programme], LegalDays]:
        programmes = store.load_programmes(self._connection, year)
        days = LegalDays(self._connection, self._request.site.sessions.schedule(), programmes)
        in_office = self._request.user.may(OFFICE)
        return [
            each for each in programmes.values() if in_office or each.body.unit in self._units
        ], days

    def programmes(self) -> Iterator[Todo]:
        """Yield the programmes that wait for a decision, and the plan once it is owed."""
        years = select(proposals.c.year).where(proposals.c.year >= self._today.year).distinct()
        for year in sorted(self._connection.scalars(years)):
            own, days = self._load(year)
            for programme in own:
                if programme.undecided or programme.pending:
                    yield self._adoption(programme, days)
                if (
                    programme.body.kind == STANDING_COMMITTEE
                    and days.plan
                    and (self._today <= days.plan + PLAN_LATE)
                ):
                    yield from self._papers(
                        [programme], "programme_plan", 0, days.plan, "year.plan"
                    )

    def _adoption(self, programme: Programme, days: LegalDays) -> Todo:
        """Return the to-do of deciding a programme. Only its first adoption has a legal day."""
        kind, ahead = programme.body.kind, programme.year > self._today.year
        is_first = ahead if kind == DELEGATE else programme.round == 0
        counts = {"undecided": len(programme.undecided), "pending": len(programme.pending)}
        name = programme.body.name(self._language)
        return Todo(
            title=f"{text(self._language, 'supervision.programme', year=programme.year)}: {name}",
            detail=text(self._language, "year.counts", **counts),
            path=programme.path,
            act=text(self._language, "registers.open"),
            due=days.adoption(kind) if is_first else None,
        )

    def changes(self) -> Iterator[Todo]:
        """Yield the changes to the council's programme that its next session must hear of."""
        if not self._request.user.may(OFFICE):
            return
        schedule = self._request.site.sessions.schedule()
        changed = select(decisions.c.year).filter_by(programme=COUNCIL).distinct()
        recent = changed.where(decisions.c.round > 0, decisions.c.year >= self._today.year - 1)
        for year in sorted(self._connection.scalars(recent)):
            programme = store.load_programmes(self._connection, year)[COUNCIL]
            if unreported := agenda.unreported_changes(self._request.site, programme):
                yield Todo(
                    title=text(self._language, "year.item_changes", year=year),
                    detail=unreported.name,
                    path=programme.path,
                    act=text(self._language, "registers.open"),
                    due=opening_of(schedule.outlines[unreported.session]),
                )

    def returns(self) -> Iterator[Todo]:
        """Yield this month's returns shortly before they are due. An idle body owes none."""
        year, month = self._today.year, self._today.month
        due = self._today.replace(day=rules.RETURN_DAY)
        if self._today < due - RETURN_AHEAD:
            return
        both = rules.Period(rules.month_of(year, month).first, rules.month_of(year, month + 1).last)
        if active := activity.active_units(self._connection, both):
            owing = [each for each in self._load(year)[0] if each.body.unit in active]
            yield from self._papers(owing, "supervision_report", month, due, "year.todo_month")

    def reports(self) -> Iterator[Todo]:
        """Yield last year's reports in the weeks before the session that hears them."""
        year = self._today.year - 1
        opening = rules.reporting_session(
            regular_openings(self._request.site.sessions.schedule()), year
        )
        if opening is None or not opening - REPORT_AHEAD <= self._today <= opening:
            return
        own, days = self._load(year)
        active = activity.active_units(self._connection, rules.year_of(year))
        owing = [
            each for each in own if each.body.unit and (each.adopted or each.body.unit in active)
        ]
        due = days.report("committee") or opening
        yield from self._papers(owing, "supervision_report", 0, due, "year.todo_year")
        if any(each.adopted for each in own) or owing:
            standing = [each for each in own if each.body.kind == STANDING_COMMITTEE]
            yield from self._papers(standing, "supervision_report", 0, opening, "year.todo_year")

    def coordination(self) -> Iterator[Todo]:
        """Yield the office's summary in the December of a year that had supervisions."""
        year = rules.year_of(self._today.year)
        held = select(supervisions.c.id).where(activity.under_way(year)).limit(1)
        if self._today.month == 12 and self._connection.scalar(held):
            own = self._load(self._today.year)[0]
            standing = [each for each in own if each.body.kind == STANDING_COMMITTEE]
            yield from self._papers(
                standing, "coordination", 0, year.last, "year.todo_coordination"
            )

    def _papers(
        self, programmes: list[Programme], prefix: str, number: int, due: date, title: str
    ) -> Iterator[Todo]:
        """Yield one to-do that names all bodies which have not yet submitted a certain paper.

        `prefix` is the kind of paper, `number` its month or round, and `title` the key of the
        to-do's title. Nothing is yielded if all have submitted it.
        """
        subjects = {each.subject(prefix, number): each for each in programmes}
        editions = last_editions(self._connection, subjects)
        sent = {subject for subject, edition in editions.items() if edition.state in STANDING}
        owing = {subject: each for subject, each in subjects.items() if subject not in sent}
        if not owing:
            return
        subject, first = next(iter(owing.items()))
        yield Todo(
            title=text(self._language, title, month=number, year=first.year),
            detail=", ".join(each.body.name(self._language) for each in owing.values()),
            path=paper_path(subject),
            act=text(self._language, "year.draft_paper"),
            due=due,
            # The office only watches over a body that keeps no programme here.
            waiting=not any(
                each.adopted or not each.body.unit or each.body.unit in self._units
                for each in owing.values()
            ),
        )

"""Writes a body's monthly and yearly reports on its supervision work from the stored data.

A paper's `key` is `<year>-<body>-<month>`, where month 0 means the whole year.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import date

from sqlalchemy import Connection, select

from hub.web.requests import PageRequest
from office.casework.tasks.rules import Status
from office.casework.tasks.store import COUNTED, TASKS
from office.casework.tasks.tables import Task, tasks
from office.kit.council.workspace_sql import in_workspace
from office.kit.database.records import fetch_all
from office.kit.rights import actor_of
from office.kit.tabular.cells import format_value
from office.oversight.supervision.dossier import overseer_of
from office.oversight.supervision.permissions import delegation_of
from office.oversight.supervision.rules import (
    COUNCIL,
    DELEGATE,
    STANDING_COMMITTEE,
    Kind,
    conclusion_subject,
)
from office.oversight.supervision.store import bodies_of, papers_of
from office.oversight.supervision.tables import Supervision, papers, supervisions
from office.oversight.supervision.visits.rules import State as VisitState
from office.oversight.supervision.visits.store import Visit, select_visits
from office.oversight.supervision.visits.tables import PRESENT_STATE, visits
from office.oversight.supervision.year import activity, store
from office.oversight.supervision.year.papers import describe_change, parent_of, span, table
from office.oversight.supervision.year.rules import Activity, Period, month_of, year_of
from office.oversight.supervision.year.store import Programme
from office.papers.outgoing.operations import State as PaperState
from office.papers.outgoing.operations import active_edition
from office.papers.outgoing.series import OFFICE
from office.papers.paperwork.drafts import PaperDraft, say
from office.papers.paperwork.store import StoredText, last_editions, stored_text

MOST_NAMED = 3  # people in a cell of a table


class ReportWriter:
    """Writes one body's work as lines of a paper, leaving out what came after the period."""

    def __init__(
        self,
        request: PageRequest,
        programme: Programme,
        *,
        all_names: bool = False,
    ) -> None:
        self._connection, self._request, self._programme = request.db, request, programme
        self._body, self._all_names = programme.body, all_names

    def of_period(self, month: int) -> Iterator[str]:
        """Return the lines of a month's return, or for month 0 of the yearly report."""
        return self.of_month(month) if month else self.of_year()

    def of_month(self, month: int) -> Iterator[str]:
        this, following = (month_of(self._programme.year, month + at) for at in (0, 1))
        yield say("year.paper_month")
        yield from self._work(this)
        yield say("year.paper_next_month")
        coming = (row[:-1] for row in self._supervisions(following))
        yield from _sections(coming=coming, visits=self._visits(following))

    def of_year(self) -> Iterator[str]:
        year = year_of(self._programme.year)
        yield say("year.paper_fulfilment")
        own = [self._programme]
        if self._body.kind == STANDING_COMMITTEE:
            own = list(store.load_programmes(self._connection, self._programme.year).values())
        for programme in (found := [programme for programme in own if programme.lines]):
            yield from self._fulfilment(programme, year)
        if not found:
            yield say("year.paper_no_programme")
        yield say("year.paper_year")
        yield from self._work(year)

    def of_coordination(self) -> Iterator[str]:
        """Yield all programmes' fulfilment, the returns, and the bodies supervised twice."""
        year = year_of(self._programme.year)
        programmes = store.load_programmes(self._connection, self._programme.year).values()
        yield say("year.paper_to_standing")
        yield say("year.paper_coordination")
        for programme in (found := [each for each in programmes if each.lines]):
            yield from self._fulfilment(programme, year)
        if not found:
            yield say("year.paper_none")
        yield say("year.paper_returns")
        reporting = (each for each in programmes if each.body.unit)
        rows = ((each.body.name("vi"), self._months_reported(each)) for each in reporting)
        yield from table("year.heads_returns", rows)
        yield say("year.paper_repeated")
        ids = self._connection.scalars(select(supervisions.c.id).where(activity.under_way(year)))
        times = Counter(body.body for id in ids.all() for body in bodies_of(self._connection, id))
        yield from table("year.heads_repeated", (row for row in times.most_common() if row[1] > 1))

    def _months_reported(self, programme: Programme) -> str:
        months = {programme.subject("supervision_report", month): month for month in range(1, 13)}
        editions = last_editions(self._connection, months)
        issued = (key for key, edition in editions.items() if edition.state == PaperState.ISSUED)
        return ", ".join(map(str, sorted(months[key] for key in issued)))

    def _fulfilment(self, programme: Programme, year: Period) -> Iterator[str]:
        """Yield a programme's lines with their outcomes, followed by its changes."""
        yield ": ".join(filter(None, (programme.body.name("vi"), programme.citation("vi")))) + "."
        lines = (
            (line.proposal.title, span(line.first_day, line.last_day), self._outcome(line, year))
            for line in programme.lines.values()
        )
        yield from table("year.heads_fulfilment", lines)
        for number in sorted(programme.adopted.keys() - {0}):
            for proposal in programme.in_round(number):
                yield f"{programme.citation('vi', number)}: {describe_change(programme, proposal)}"

    def _outcome(self, line: Activity, period: Period) -> str:
        """Say what became of a planned activity: dropped, its last paper, or kept elsewhere."""
        if line.dropped:
            return say("year.dropped")
        id = line.proposal.supervision
        return self._progress(id, period) if id else say("year.paper_elsewhere")

    def _progress(self, id: int, period: Period) -> str:
        """Name the furthest paper that was issued by the end of the period."""
        written = papers_of(self._connection, id)
        for kind in (Kind.CONCLUSION, Kind.REPORT, Kind.NOTICE, Kind.PLAN):
            if (paper := written.get(kind)) and paper.day and paper.day <= period.last:
                name, day = say(f"outgoing.type_{kind}"), format_value(paper.day)
                return say("year.paper_issued", kind=name, number=paper.notation, day=day)
        return say("year.paper_not_begun")

    def _work(self, period: Period) -> Iterator[str]:
        held = activity.hearings_and_questioning(self._request.site, self._body, period)
        done = activity.other_work(self._connection, self._request.site, self._body, period)
        yield from _sections(
            supervisions=self._supervisions(period),
            visits=self._visits(period),
            hearings=(
                (format_value(day), say(f"year.activity_{kind}"), by) for day, kind, by in held
            ),
            recommendations=self._recommendations(period),
            other=((format_value(work.day), work.title, work.by) for work in done),
        )

    def _supervisions(self, period: Period) -> Iterator[tuple[str, ...]]:
        own = activity.under_way(period), activity.carried_out_by(self._body, period)
        query = select(supervisions).where(*own).order_by(*supervisions.c["first_day", "id"])
        for supervision in fetch_all(self._connection, Supervision, query):
            team = [member.name for member in delegation_of(self._connection, supervision.id)]
            is_alone = supervision.kind == DELEGATE
            people = self._people(team[is_alone:], has_head=not is_alone)
            yield (
                supervision.title,
                span(supervision.first_day, supervision.last_day),
                ": ".join(filter(None, (overseer_of("vi", supervision), people))),
                "; ".join(body.body for body in bodies_of(self._connection, supervision.id)),
                self._progress(supervision.id, period),
            )

    def _people(self, names: Sequence[str], *, has_head: bool = True) -> str:
        """Name a few people. Of more, give their number and the head, who comes first."""
        if self._all_names or len(names) <= MOST_NAMED:
            return ", ".join(names)
        if has_head:
            return say("year.paper_team", head=names[0], count=len(names) - 1)
        return say("year.paper_companions", count=len(names))

    def _visits(self, period: Period) -> Iterator[tuple[str, ...]]:
        query = (
            select_visits()
            .where(in_workspace(supervisions), activity.carried_out_by(self._body, period))
            .where(visits.c.day.between(*period), PRESENT_STATE != VisitState.CANCELLED)
        )
        for visit in fetch_all(self._connection, Visit, query.order_by(visits.c.day, visits.c.id)):
            going = self._people([person["name"] for person in visit.going])
            yield format_value(visit.day), visit.place, visit.title, going

    def _recommendations(self, period: Period) -> Iterator[tuple[object, ...]]:
        """Yield a row for each conclusion whose tasks were still open or due in the period.

        Its cells are the title and the counts of all, done, pending, late and not implemented
        tasks.
        """
        query = (
            select(supervisions.c.id, supervisions.c.title)
            .join(papers)
            .where(in_workspace(supervisions), activity.carried_out_by(self._body, period))
            .where(papers.c.kind == Kind.CONCLUSION, papers.c.day <= period.last)
        )
        titles = {
            conclusion_subject(row.id): row.title
            for row in self._connection.execute(query.order_by(papers.c.day, papers.c.id))
        }
        given = defaultdict(list)
        counted = TASKS.where(tasks.c.subject.in_(titles), COUNTED)
        for task in fetch_all(self._connection, Task, counted):
            given[task.subject].append(task)
        as_of = min(self._request.today, period.last)
        for subject, title in titles.items():
            own = given[subject]
            done = [task for task in own if _is_done_by(task, as_of)]
            failed = [task for task in own if task.status == Status.NOT_IMPLEMENTED]
            owed = [task for task in own if task not in done and task not in failed]
            if owed or any((task.done_on or task.due) >= period.first for task in own):
                late = sum(task.due < min(as_of, task.handed_in_on or as_of) for task in owed)
                yield title, len(own), len(done), len(owed) - late, late, len(failed)


def _is_done_by(task: Task, day: date) -> bool:
    return task.status == Status.DONE and task.done_on is not None and task.done_on <= day


def _sections(**sections: Iterable[Iterable[object]]) -> list[str]:
    filled = [(name, found) for name, rows in sections.items() if (found := list(rows))]
    lines = []
    for number, (name, found) in enumerate(filled, 1):
        lines += [f"{number}. {say(f'year.paper_{name}')}", *table(f"year.heads_{name}", found)]
    return lines or [say("year.paper_none")]


def report_paper(request: PageRequest, key: str) -> PaperDraft | None:
    """Return the draft of a body's monthly return or yearly report.

    Only that body reads it until it is issued. Then everybody inside the council does.
    """
    found = store.find_round(request.db, key)
    if found is None or found[1] > 12 or found[0].body.kind in (COUNCIL, DELEGATE):
        return None
    programme, month = found
    keeps = programme.kept_by(actor_of(request))
    subject = programme.subject("supervision_report", month)
    if not (keeps or _is_issued(request.db, subject)):
        return None
    lines = list(ReportWriter(request, programme).of_period(month))
    # 0.4.0 had no opening and named everybody. Its reports are still compared to the record.
    former = ReportWriter(request, programme, all_names=True).of_period(month)
    former_lines = list(former) if stored_text(request.db, subject) != StoredText() else []
    body = programme.body
    to = [say("year.paper_to_standing")] if body.unit else []
    values = {"by": body.name("vi"), "month": month, "year": programme.year}
    opening = say("year.opening_month" if month else "year.opening_year", **values)
    by = body.name("vi") if body.unit else say("year.paper_everybody")
    heading = "year.heading_month" if month else "year.heading_year"
    recipients = "year.recipients_committee" if body.unit else "year.recipients"
    return PaperDraft(
        type="report",
        title=say(heading, month=month, year=programme.year, by=by),
        issuer=body.issuer,
        facts="\n".join([*to, opening, *lines]),
        same_facts="\n".join([*to, *former_lines]) if former_lines else "",
        text=say("year.usual_month" if month else "year.usual_year", **values),
        recipients=tuple(say(recipients).splitlines()),
        parent=parent_of(request, programme),
        may_edit=keeps,
    )


def coordination_paper(request: PageRequest, key: str) -> PaperDraft | None:
    """Return the draft of the office's December summary of all bodies' supervision.

    Until it is issued, only those who keep the Standing Committee's programme get it.
    """
    found = store.find_round(request.db, key)
    if found is None or (found[0].body.kind, found[1]) != (STANDING_COMMITTEE, 0):
        return None
    programme = found[0]
    keeps = programme.kept_by(actor_of(request))
    if not (keeps or _is_issued(request.db, programme.subject("coordination", 0))):
        return None
    facts = "\n".join(ReportWriter(request, programme).of_coordination())
    return PaperDraft(
        type="report",
        title=say("year.heading_coordination", year=programme.year),
        issuer=OFFICE,
        facts=facts,
        text=say("year.usual_coordination"),
        recipients=tuple(say("year.recipients_coordination").splitlines()),
        parent=parent_of(request, programme),
        may_edit=keeps,
    )


def _is_issued(connection: Connection, subject: str) -> bool:
    edition = active_edition(connection, subject)
    return edition is not None and edition.state == PaperState.ISSUED

"""The centre's page: an overview for leaders, or a period's table for preparing a report.

An unproven case was closed without evidence. "Older" cases are overdue, and had their first
deadline before the period.
"""

from collections.abc import Iterator
from functools import partial
from typing import NamedTuple

from sqlalchemy import func
from starlette.responses import Response

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.council.workspace import (
    for_delegation,
)
from office.kit.formats import format_number
from office.kit.rendering import render
from office.kit.rights.groups import LEADERS
from office.kit.text import capfirst
from office.kit.today import Todo
from office.oversight.centre import links
from office.oversight.centre.charts import lay_out_trend
from office.oversight.centre.communes import has_communes, shared_totals
from office.oversight.centre.decisions import Decision, decisions
from office.oversight.centre.figures import Figures
from office.oversight.centre.filters import PageScope
from office.oversight.centre.overview import count_overview
from office.oversight.centre.periods import Period, parse_period
from office.oversight.centre.ratings import ratings
from office.oversight.centre.rules import FEWEST, Category, Count, Work, rank_bodies, sum_of
from office.oversight.centre.steps import step_of
from office.oversight.centre.work_kinds import shape_of
from office.oversight.ledger.verdicts import verdict_counts

COLUMNS = tuple(Category(field) for field in Count._fields)


class Check(NamedTuple):
    """A line of "to check before signing". Its parts are words with the list that they open."""

    state: str
    title: str
    parts: list[tuple[str, str]]


class PeriodTable:
    def __init__(self, choice: PageScope, period: Period, against: str = "") -> None:
        self.choice, self.period, self.figures = choice, period, choice.figures
        self.say = partial(text, choice.language)
        others = {"before": period.before, "year": period.year_before}
        compared = dict.fromkeys([others[against]] if against in others else others.values())
        self.totals = self.figures.totals(period)
        self.older = {work: self.figures.backlog(work, period) for work in self.totals}
        self.overdue = sum(map(self._overdue, self.totals))
        self.earlier = {
            entry: {work: self.figures.share(work, entry) for work in self.totals}
            for entry in compared
        }

    def link(self, work: Work, category: str, **filters: object) -> str:
        return links.list_link(work, self.period, category, scope=self.choice.scope, **filters)

    def checks(self) -> Iterator[Check]:
        t = self.say
        if unproven := {
            work: count.unproven for work, count in self.totals.items() if count.unproven
        }:
            parts = [
                (self._some(*entry), self.link(entry[0], Category.UNPROVEN))
                for entry in unproven.items()
            ]
            yield Check("late", t("centre.check_unproven", count=self._sum(unproven)), parts)
        if older := {work: n for work, n in self.older.items() if n}:
            parts = [(self._some(*entry), self._older(entry[0])) for entry in older.items()]
            yield Check("late", t("centre.check_older", count=self._sum(older)), parts)
        if not self.period.is_over(self.choice.today):
            yield Check("doing", t("centre.check_running"), [(t("centre.will_change"), "")])
        due = self._sum({work: count.due for work, count in self.totals.items()})
        if odd := [work for work, count in self.totals.items() if not count.adds_up]:
            parts = [(t(f"centre.work_{work}"), self.link(work, Category.DUE)) for work in odd]
            yield Check("late", t("centre.check_odd"), parts)
        else:
            yield Check("done", t("centre.check_sum"), [(t("centre.summed", count=due), "")])

    def points(self, work: Work, other: Period) -> int | None:
        """Return by how many percentage points the share done on time exceeds an earlier period's.

        Return None until this period is over, or if either period has too few cases.
        """
        if not self.period.is_over(self.choice.today):
            return None
        return self.totals[work].points_over(self.earlier[other][work])

    def draft(self) -> str:
        """Return the proposed start of a report's comment, from the totals and older arrears."""
        count, language = sum_of(list(self.totals.values())), self.choice.language
        overdue, older = self.overdue, sum(self.older.values())
        numbers = count._asdict() | {"overdue": overdue, "older": older}
        figures = {name: format_number(language, number) for name, number in numbers.items()}
        when = capfirst(self.period.named(language))
        sentences = [self.say("centre.draft", period=when, **figures)] if count.due else []
        if overdue or older:
            key = "both" if overdue and older else "older" if older else "own"
            sentences.append(self.say(f"centre.draft_{key}", **figures))
        return " ".join(sentences)

    def _overdue(self, work: Work) -> int:
        query = self.figures.cases(work, self.period, Category.OVERDUE, func.count())
        return self.figures.connection.scalar(query) or 0

    def _older(self, work: Work) -> str:
        """Return the URL of the cases that are overdue and belong to earlier periods."""
        narrowed = {"scope": self.choice.scope, "before": self.period.days[0], "held": self.period}
        return links.list_link(work, None, Category.OVERDUE, **narrowed)

    def _some(self, work: Work, count: int) -> str:
        noun = self.say(f"centre.noun_{work}", count=count)
        return f"{format_number(self.choice.language, count)} {noun}"

    def _sum(self, counts: dict[Work, int]) -> str:
        return format_number(self.choice.language, sum(counts.values()))


def page(request: PageRequest) -> Response:
    """Show the table if the address names something that only the table has."""
    names_table = any(name in request.query for name in ("period", "work", "with"))
    return (
        _table(request)
        if names_table or request.query.get("show") == "ratings"
        else _overview(request)
    )


def _overview(request: PageRequest) -> Response:
    choice = PageScope(request)
    overview = count_overview(choice.figures)
    values: dict[str, object] = {
        "scopes": choice.scopes(),
        "decisions": decisions(request.db, request.today),
        "verdicts": verdict_counts(request.db, request.today),
    }
    if has_communes(request):
        values["communes"] = shared_totals(request)
    return render(
        request,
        "centre/overview.html",
        200,
        overview=overview,
        trend=lay_out_trend(overview.months),
        choice=choice,
        links=links,
        list_of=partial(links.list_link, scope=choice.scope),
        month=Period.around(request.today),
        by_commune=request.query.get("by") == "commune",
        show=request.query.get("show", ""),
        **values,
    )


def _table(request: PageRequest) -> Response:
    """Show a period's figures. `?with=` chooses the period to compare, and `?show=` a section."""
    period = parse_period(request.query.get("period", ""), request.today)
    against, show = request.query.get("with", ""), request.query.get("show", "")
    choice = PageScope(request)
    sheet = PeriodTable(choice, period, against)
    values: dict[str, object] = {"checks": list(sheet.checks()), "scopes": choice.scopes()}
    # These read many cases, so they are counted only on request.
    if show == "decisions":
        values["decisions"] = decisions(request.db, request.today)
    if show == "ratings" and not for_delegation():  # feedback is the council's work
        values["ratings"] = rank_bodies(ratings(choice.figures, period))
        values["ratings_link"] = partial(sheet.link, Work.FEEDBACK, Category.DUE)
    values |= {"period": period, "against": against, "show": show, "columns": COLUMNS}
    return render(
        request,
        "centre/desk.html",
        200,
        sheet=sheet,
        choice=choice,
        links=links,
        few=FEWEST,
        **values,
    )


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield the leaders' to-do for long overdue feedback. No other module asks them for it."""
    if not request.user.may(LEADERS):
        return
    earliest = func.min(shape_of(Work.FEEDBACK, request.today).owed_by)
    counted = Figures(request.db, request.today).cases(
        Work.FEEDBACK, None, Category.OPEN, func.count(), earliest
    )
    count, due = request.db.execute(
        counted.where(step_of(Work.FEEDBACK, request.today) == "escalate")
    ).one()
    if count:
        decision = Decision(Work.FEEDBACK, "escalate", count, 0, [])
        language = request.user.language
        action = text(language, "centre.decide_now")
        yield Todo(title=decision.question(language), path=decision.path, act=action, due=due)

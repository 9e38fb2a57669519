"""The desk at which a report is prepared: the table, who owes most, and what to check first."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import func

from hub.catalogue import text
from office.centre import links
from office.centre.choosing import Choice, capital
from office.centre.decisions import Decision, decisions
from office.centre.figures import Figures
from office.centre.periods import Period, period_in
from office.centre.rules import FEWEST, Count, Klass, Work
from office.centre.steps import step_of
from office.centre.telling import Told, reads_titles, told
from office.kit.rendering import show
from office.kit.rights import actor_of
from office.kit.today import Todo
from office.kit.written import number
from office.petitions.rights import LEADERS

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask

OWING = 5  # bodies
COLUMNS = tuple(Klass(it) for it in Count._fields)


class Check(NamedTuple):
    """A line of "to check before signing". Its parts are words with the list that they open."""

    state: str
    title: str
    parts: list[tuple[str, str]]


class Sheet:
    """A period's figures beside those that it is compared with."""

    def __init__(self, choice: Choice, period: Period, against: str = "") -> None:
        self.choice, self.period, self.figures = choice, period, choice.figures
        self.say = partial(text, choice.language)
        others = {"before": period.before, "year": period.year_before}
        compared = dict.fromkeys([others[against]] if against in others else others.values())
        self.totals = self.figures.totals(period)
        self.earlier = {
            it: {work: self.figures.share(work, it) for work in Work} for it in compared
        }

    def link(self, work: Work, klass: str, **filters: object) -> str:
        return links.list_link(work, self.period, klass, scope=self.choice.scope, **filters)

    def checks(self) -> Iterator[Check]:
        say, first = self.say, self.period.days[0]
        if unproven := {work: it.unproven for work, it in self.totals.items() if it.unproven}:
            parts = [(self._some(*it), self.link(it[0], Klass.UNPROVEN)) for it in unproven.items()]
            yield Check("late", say("centre.check_unproven", count=self._sum(unproven)), parts)
        if older := {it: n for it in Work if (n := self.figures.backlog(it, first))}:
            parts = [(self._some(*it), self._older(it[0])) for it in older.items()]
            yield Check("late", say("centre.check_older", count=self._sum(older)), parts)
        if self.period.days[1] >= self.choice.today:
            yield Check("doing", say("centre.check_running"), [(say("centre.will_change"), "")])
        due = self._sum({work: it.due for work, it in self.totals.items()})
        if odd := [work for work, it in self.totals.items() if not it.adds_up]:
            parts = [(say(f"centre.work_{it}"), self.link(it, Klass.DUE)) for it in odd]
            yield Check("late", say("centre.check_odd"), parts)
        else:
            yield Check("done", say("centre.check_sum"), [(say("centre.summed", count=due), "")])

    def draft(self) -> str:
        """Begin the comment with what the table says of feedback."""
        count, language = self.totals[Work.FEEDBACK], self.choice.language
        said = {it: number(language, getattr(count, it)) for it in ("on_time", "due", "overdue")}
        when = capital(self.period.named(language))
        return self.say("centre.draft", period=when, **said) if count.due else ""

    def _older(self, work: Work) -> str:
        first = self.period.days[0]
        return links.list_link(work, None, Klass.OVERDUE, scope=self.choice.scope, before=first)

    def _some(self, work: Work, count: int) -> str:
        return f"{number(self.choice.language, count)} {self.say(f'centre.noun_{work}')}"

    def _sum(self, counts: dict[Work, int]) -> str:
        return number(self.choice.language, sum(counts.values()))


def page(ask: Ask) -> Response:
    period, against = period_in(ask.query.get("period", ""), ask.today), ask.query.get("with", "")
    work = next((it for it in Work if it == ask.query.get("work")), Work.FEEDBACK)
    with ask.site.office.connect() as connection:
        choice = Choice(connection, ask)
        sheet = Sheet(choice, period, against)
        owing = list(choice.figures.owing(work, period, OWING).items())
        values: dict[str, object] = {"checks": list(sheet.checks()), "scopes": choice.scopes()}
    values |= {
        "owing": owing,
        "period": period,
        "against": against,
        "work": work,
        "columns": COLUMNS,
    }
    return show(
        ask, "centre/desk.html", 200, sheet=sheet, choice=choice, links=links, few=FEWEST, **values
    )


def to_decide(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        choice, found = Choice(connection, ask), decisions(connection, ask.today)

    def tell(work: Work, row: RowMapping) -> Told:
        return told(choice.language, work, row, titled=reads_titles(actor_of(ask), work))

    return show(ask, "centre/decisions.html", decisions=found, choice=choice, tell=tell)


def today(ask: Ask) -> Iterator[Todo]:
    """Of the leaders' decisions, this one has no other module that asks them for it."""
    if not ask.here.may(LEADERS):
        return
    with ask.site.office.connect() as connection:
        counted = Figures(connection, ask.today).cases(
            Work.FEEDBACK, None, Klass.OPEN, func.count()
        )
        count = connection.scalar(counted.where(step_of(Work.FEEDBACK, ask.today) == "escalate"))
    if count:
        one, language = Decision(Work.FEEDBACK, "escalate", count, 0, []), ask.here.language
        act = text(language, "centre.decide_now")
        yield Todo(title=one.question(language), path=one.path, act=act, due=ask.today)

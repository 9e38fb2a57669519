"""Finds why the figures of a period differ from those that an earlier report froze.

A reason is the end of a catalogue key `periodic.why_…`.
"""

from collections import Counter
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from sqlalchemy import false, select

from db.engine import chunked
from hub.catalogue import text
from office.casework.feedback.rules import State as CaseState
from office.casework.feedback.screening.tables import moved_to_petitions
from office.casework.petitions.rules import State as PetitionState
from office.kit.formats import format_number
from office.oversight.centre.figures import Figures
from office.oversight.centre.holders import handovers_since
from office.oversight.centre.periods import Period
from office.oversight.centre.rules import CLASSES, Category, Work
from office.oversight.centre.work_kinds import shape_of

EARLIER = "earlier"  # overdue since before the period
Cases = dict[str, list[int]]  # the ids behind each figure
_OPEN = (EARLIER, Category.MISSED)
_DUE = (*CLASSES, EARLIER)


class Difference(NamedTuple):
    work: Work
    reason: str
    cases: int


def cases_behind(figures: Figures, work: Work, period: Period) -> Cases:
    id = shape_of(work, figures.today).id
    queries = {
        str(category): figures.cases(work, period, category, id)
        for category in (Category.RECEIVED, Category.WAITING, *CLASSES)
    }
    queries[EARLIER] = figures.earlier(work, period, id)
    found = {name: sorted(figures.connection.scalars(query)) for name, query in queries.items()}
    return {name: ids for name, ids in found.items() if ids}


def explain(
    figures: Figures, work: Work, period: Period, then: Cases, now: Cases, frozen_at: int
) -> list[Difference]:
    """Return how many cases count differently now, for each reason.

    `then` and `now` are the ids behind each figure, in the report and today. Each case gets one
    reason.
    """
    old, new = _figure_of_each(then), _figure_of_each(now)
    changed = [id for id in old | new if old.get(id) != new.get(id)]
    gone = dict(_why_gone(figures, work, {id: old[id] for id in changed if id not in new}))
    reasons = {id: gone.get(id) or _why_moved(old.get(id), new.get(id)) for id in changed}
    for handover in handovers_since(figures.connection, work, frozen_at):
        if handover.day <= period.days[1] and (handover.case in old or handover.case in new):
            reasons.setdefault(handover.case, "handed")
    return [Difference(work, *counted) for counted in sorted(Counter(reasons.values()).items())]


def in_words(language: str, differences: Iterable[Difference]) -> str:
    return "; ".join(
        text(
            language,
            f"periodic.why_{reason}",
            count=format_number(language, cases),
            noun=text(language, f"centre.noun_{work}", count=cases),
        )
        for work, reason, cases in differences
    )


def _figure_of_each(cases: Cases) -> dict[int, str]:
    """Return the figure under which each case counts. Its class wins over "received"."""
    received = dict.fromkeys(cases.get(Category.RECEIVED, ()), str(Category.RECEIVED))
    classes = {id: name for name, ids in cases.items() if name != Category.RECEIVED for id in ids}
    older = dict.fromkeys(cases.get("overdue", ()), str(Category.MISSED))  # before edition 3
    return received | classes | older


def _why_moved(old: str | None, new: str | None) -> str:
    if new is None:
        return "withdrawn"
    if old is None:
        return "added"
    if old == Category.WAITING and new == Category.MISSED:
        return "passed"
    if old in (*_OPEN, Category.WAITING, Category.RECEIVED) and new in _DUE and new not in _OPEN:
        return "finished"
    if old in _DUE and old not in _OPEN and new != Category.RECEIVED:
        return "reopened" if new in (*_OPEN, Category.WAITING) else "proof"
    return "deadline"


def _why_gone(figures: Figures, work: Work, gone: dict[int, str]) -> Iterator[tuple[int, str]]:
    """Yield the key of the reason for each case that has left the period's figures, if known."""
    shape = shape_of(work, figures.today)
    moved = (
        shape.id.in_(select(moved_to_petitions.c.feedback)) if work is Work.FEEDBACK else false()
    )
    query = select(shape.id, shape.counted, shape.state, shape.open, moved).select_from(
        shape.source
    )
    for ids in chunked(list(gone)):
        rows = figures.connection.execute(query.where(shape.id.in_(ids)))
        for id, counted, state, is_open, is_petition in rows:
            if counted and gone[id] == EARLIER and not is_open:
                yield id, "finished"
            elif counted:
                yield id, "scope" if str(figures.scope) else "deadline"
            elif state in (CaseState.DUPLICATE, PetitionState.MERGED):
                yield id, "merged"
            elif is_petition:
                yield id, "petition"

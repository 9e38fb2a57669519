"""Counts and orders the promises that bodies have made to the council, by their results."""

from collections import Counter
from collections.abc import Iterable
from datetime import date

from office.public.publishing.promises.public import (
    Outcome,
    PublishedPromise,
    Verdict,
    count_verdicts,
)

_URGENCY = {Verdict.NOT_KEPT: 0, Verdict.OPEN: 1, Verdict.KEPT_LATE: 2, Verdict.KEPT: 2}


def count_promises(promises: Iterable[PublishedPromise], today: date) -> dict[Verdict, int]:
    return count_verdicts(promise.judgement(today) for promise in promises)


def count_failures(promises: Iterable[PublishedPromise], today: date) -> dict[Outcome, int]:
    counts = Counter(promise.outcome(today) for promise in promises)
    failures = (Outcome.OVERDUE, Outcome.NOT_IMPLEMENTED, Outcome.INCOMPLETE)
    return {outcome: counts[outcome] for outcome in failures}


def urgent_first(promises: Iterable[PublishedPromise], today: date) -> list[PublishedPromise]:
    """Sort promises: those not kept, then open ones, then kept ones, each by deadline."""
    return sorted(
        promises,
        key=lambda promise: (_URGENCY[promise.judgement(today).verdict], promise.due or date.max),
    )

"""Splits long work into short transactions, between which other writers get the lock.

for batch in in_batches(ids):
    with change(job.office, user, job.now) as tx:
        for id in batch:
            tx.update(guests, id, state="gone")
"""

from collections import deque
from collections.abc import Iterable, Iterator
from time import monotonic

MAX_ITEMS = 100
MAX_SECONDS = 0.25  # leaves most of a second for the last item, the hooks and the commit


def in_batches[T](items: Iterable[T]) -> Iterator[Iterator[T]]:
    """Yield the items in batches. Each ends after `MAX_ITEMS`, or when its time is used up.

    A batch's time starts with its first item, so waiting for the lock does not count.
    """
    left = deque(items)
    while count := len(left):
        yield _batch(left)
        if len(left) == count:
            raise RuntimeError("a batch was not read")


def _batch[T](left: deque[T]) -> Iterator[T]:
    deadline = monotonic() + MAX_SECONDS
    for _ in range(min(len(left), MAX_ITEMS)):
        yield left.popleft()
        if monotonic() >= deadline:
            return

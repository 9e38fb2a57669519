"""Lets long work say how far it is. As with logging, the work does not know who listens.

A step's key names its label in the catalogue. Steps nest, and the innermost one is shown.
"""

from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from operator import length_hint

type Listener = Callable[[Step | None], None]


class Step:
    """One part of the work. A `total` of 0 means that it is unknown."""

    def __init__(self, key: str, total: int, values: dict[str, object]) -> None:
        self.key = key
        self.values = values
        self.done = 0
        self.total = total

    def update(self, done: int, total: int) -> None:
        self.done = done
        self.total = total

    def advance(self, amount: int = 1) -> None:
        self.done += amount


_listening: ContextVar[tuple[Listener, list[Step]]] = ContextVar("progress")


@contextmanager
def listen(listener: Listener) -> Iterator[None]:
    """Call `listener` with this thread's innermost step, or None, whenever one begins or ends."""
    token = _listening.set((listener, []))
    try:
        yield
    finally:
        _listening.reset(token)


@contextmanager
def step(key: str, total: int = 0, **values: object) -> Iterator[Step]:
    """Run a step. `values` fill the placeholders of its label."""
    listener, steps = _listening.get((lambda _: None, []))
    current = Step(key, total, values)
    steps.append(current)
    listener(current)
    try:
        yield current
    finally:
        if current in steps:
            del steps[steps.index(current) :]  # an error may leave an inner `track` suspended
            listener(steps[-1] if steps else None)


@contextmanager
def paused() -> Iterator[None]:
    """Show no step meanwhile, so that the work can print a line of its own."""
    listener, steps = _listening.get((lambda _: None, []))
    listener(None)
    yield
    listener(steps[-1] if steps else None)


def track[T](key: str, items: Iterable[T], total: int = 0, **values: object) -> Iterator[T]:
    """Yield the items as one step, and count each when the next is requested."""
    with step(key, total or length_hint(items), **values) as current:
        for item in items:
            yield item
            current.advance()

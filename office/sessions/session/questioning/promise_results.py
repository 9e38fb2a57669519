"""The hook that tells the questioning page what has become of a session's promises."""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from msgspec import Struct

from hub.web.requests import PageRequest
from office.kit.hooks import Hook, Reach


class PromiseResult(NamedTuple):
    shape: str  # a kind of the macro `state`
    verdict: str  # in the user's language, as are the tasks
    tasks: Sequence[str]


class PromiseResults(Struct, frozen=True):
    by_id: dict[str, PromiseResult] = {}
    counts: dict[str, int] = {}  # by the catalogue key of a verdict


# Called with a session. Only the first is used.
PROMISE_RESULTS: Hook[Callable[[PageRequest, int], PromiseResults]] = Hook(Reach.ACTIVE)

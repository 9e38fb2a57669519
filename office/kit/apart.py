"""Runs a function in a child of `make_file`, and brings back its result or its refusal."""

from __future__ import annotations

from typing import TYPE_CHECKING, TypeVar, TypeVarTuple, cast

from msgspec import Raw, msgpack

from hub.meeting.base import Refused
from office.kit.makers import make_file

if TYPE_CHECKING:
    from collections.abc import Callable

Result = TypeVar("Result")
Arguments = TypeVarTuple("Arguments")


def apart(shape: object, function: Callable[[*Arguments], Result], *args: *Arguments) -> Result:
    """Return `function(*args)`, which is of the type `shape`. Nothing is written down."""
    answer = make_file(_answer, function, args)
    reason, values, result = msgpack.decode(answer, type=tuple[str, dict[str, str | int], Raw])
    if reason:
        raise Refused(reason, **values)
    return cast("Result", msgpack.decode(result, type=shape))


def _answer(function: Callable[..., object], args: tuple[object, ...]) -> bytes:
    try:
        return msgpack.encode(("", {}, function(*args)))
    except Refused as refusal:
        return msgpack.encode((refusal.reason, refusal.values, None))

"""The page that asks before an act on an entry which cannot be undone."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.meeting.base import Refused
from office.kit.acts import act_once
from office.kit.rendering import show
from office.kit.tables.cells import tidy

if TYPE_CHECKING:
    from collections.abc import Callable

    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

LONGEST_REASON = 500


def ask_first(
    ask: Ask, act: str, about: str, do: Callable[[Change, str], object], *, why: bool = True
) -> Response:
    """Ask, or `do` it with the typed reason. `act` is the key of its label, and of `_means`."""
    origin, refusal = ask.here.path.rpartition("/")[0], None

    def work(c: Change) -> bool:
        do(c, reason_in(ask) if why else "")
        return True

    try:
        if ask.form:
            act_once(ask, work)
            return ask.go(origin)
    except Refused as refused:
        refusal = refused
    label, means = (text(ask.here.language, key) for key in (act, f"{act}_means"))
    values = {"heading": f"{label}?", "act": label, "means": means, "about": about}
    status = 400 if refusal else 200
    return show(
        ask, "registers/ask.html", status, origin=origin, asks_why=why, refusal=refusal, **values
    )


def reason_in(ask: Ask) -> str:
    if not (reason := remark_in(ask, "reason")):
        raise Refused("outgoing.reason_needed")
    return reason


def remark_in(ask: Ask, field: str) -> str:
    remark = tidy(ask.form.get(field, ""))
    if len(remark) > LONGEST_REASON:
        raise Refused("parts.too_long", count=len(remark), limit=LONGEST_REASON)
    return remark

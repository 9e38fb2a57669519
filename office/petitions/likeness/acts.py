"""What a person says of a pair or of a split, and taking it back."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from sqlalchemy.exc import IntegrityError

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.acts import act_once, changes_of
from office.petitions import records
from office.petitions.evaluation.voters import sum_up
from office.petitions.likeness import lineage
from office.petitions.likeness.rules import Verdict
from office.petitions.likeness.tables import verdicts
from office.petitions.rules import UNCOUNTED, State
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from collections.abc import Callable

    from hub.web.asking import Ask
    from office.kit.changes import Change, Revision

_ON_A_PAIR: dict[str, Callable[[Change, int, int], None]] = {
    Verdict.MERGED: lineage.merge,
    Verdict.REPEAT: lineage.repeat,
    Verdict.RELATED: partial(lineage.remember, verdict=Verdict.RELATED),
    Verdict.APART: partial(lineage.remember, verdict=Verdict.APART),
}
DONE = (*_ON_A_PAIR, "unmerged", "split", "rejoined", "undone")


def judge(c: Change, petition: int, other: int, act: str) -> str:
    rows = [records.read(c.connection, one) for one in (petition, other)]
    if act == "unmerged" and rows[0]["merged_into"] == other:
        lineage.unmerge(c, petition)
        sum_up(c, other, hall_time(c.now).date())
    elif act in _ON_A_PAIR and not any(row["state"] in UNCOUNTED for row in rows):
        _ON_A_PAIR[act](c, petition, other)
    else:
        raise Refused("petitions.moved_on")
    return act


def rejoin(c: Change, petition: int) -> str:
    try:
        lineage.rejoin(c, petition)
    except IntegrityError as named_elsewhere:
        raise Refused("likeness.cannot_rejoin") from named_elsewhere
    return "rejoined"


def undo(ask: Ask) -> None:
    def work(c: Change) -> str:
        made = changes_of(c.connection, ask.form["undo"], ask.session.person)
        if not made:
            raise Refused("data.undone")
        if not any(map(_is_lineage, c.undo(made[0]))):
            raise Refused("doors.no_page")
        return "undone"

    act_once(ask, work)


def _is_lineage(done: Revision) -> bool:
    states = {(values or {}).get("state") for values in (done.before, done.after)}
    kin = done.table == petitions.name and bool(states & {State.SPLIT, State.MERGED})
    return kin or done.table == verdicts.name

"""Applies and undoes a clerk's decisions to merge, link, separate or rejoin petitions."""

from collections.abc import Callable
from functools import partial

from sqlalchemy.exc import IntegrityError

from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.petitions import store
from office.casework.petitions.evaluation.voters import sum_up
from office.casework.petitions.likeness import lineage
from office.casework.petitions.likeness.belongings import hand_over
from office.casework.petitions.likeness.rules import Verdict
from office.casework.petitions.likeness.tables import verdicts
from office.casework.petitions.rules import UNCOUNTED, State
from office.casework.petitions.tables import petitions
from office.kit.acts import run_idempotent, undoable_changes
from office.kit.changes import Change, Revision

_ON_A_PAIR: dict[str, Callable[[Change, int, int], None]] = {
    Verdict.MERGED: lineage.merge,
    Verdict.REPEAT: lineage.repeat,
    Verdict.RELATED: partial(lineage.save_verdict, verdict=Verdict.RELATED),
    Verdict.APART: partial(lineage.save_verdict, verdict=Verdict.APART),
}
DONE = (*_ON_A_PAIR, "unmerged", "split", "rejoined", "undone")


def judge(tx: Change, petition: int, other: int, action: str) -> str:
    rows = [store.load_petition(tx.connection, value) for value in (petition, other)]
    if action == "unmerged" and rows[0].merged_into == other:
        lineage.unmerge(tx, petition)
        sum_up(tx, other, localtime(tx.now).date())
    elif action in _ON_A_PAIR and not any(row.state in UNCOUNTED for row in rows):
        _ON_A_PAIR[action](tx, petition, other)
    else:
        raise UserError("petitions.moved_on")
    return action


def rejoin(tx: Change, petition: int) -> str:
    """Undo a split and return "rejoined". Refuse if another record refers to one of its parts."""
    try:
        lineage.rejoin(tx, petition)
    except IntegrityError as named_elsewhere:
        raise UserError("likeness.cannot_rejoin") from named_elsewhere
    return "rejoined"


def undo(request: PageRequest) -> None:
    """Undo the user's merge, split or decision that the form names."""

    def work(tx: Change) -> str:
        result = undoable_changes(tx.connection, request.form["undo"], request.session.person)
        if not result:
            raise UserError("data.undone")
        undone = tx.undo(result[0])
        if not any(map(_is_lineage, undone)):
            raise NotFound
        for revision in undone:
            _follow_undo(tx, revision)
        return "undone"

    run_idempotent(request, work)


def _follow_undo(tx: Change, undone: Revision) -> None:
    """Hand over what a deleted part has gained since, or tell the body of an undone (un)merge."""
    if undone.table != petitions.name or not undone.after:
        return
    before, after = undone.before, undone.after
    if not before and after["parent"]:
        hand_over(tx, undone.id, after["parent"])
    elif before and bool(before["merged_into"]) != bool(after["merged_into"]):
        head = store.load_petition(tx.connection, before["merged_into"] or after["merged_into"])
        key = "answering.notice_merged" if before["merged_into"] else "answering.notice_unmerged"
        lineage.tell_body(tx, head, key)
        if after["merged_into"]:
            lineage.take_back_pairs(tx.connection, undone.id, head.id)


def _is_lineage(done: Revision) -> bool:
    states = {(values or {}).get("state") for values in (done.before, done.after)}
    kin = done.table == petitions.name and bool(states & {State.SPLIT, State.MERGED})
    return kin or done.table == verdicts.name

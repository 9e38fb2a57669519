"""Decides on proposals, and carries an adopted round over to the supervisions."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.clock import localtime
from hub.errors import UserError
from office.agenda.links import forget_links, item_column
from office.kit.council.workspace_sql import in_workspace
from office.kit.derived_columns import empty_text_values
from office.kit.formats import parse_id
from office.kit.notices import notify
from office.kit.tables.words import normalize_text
from office.kit.unit_merge import reassign_rows
from office.outgoing.operations import active_edition
from office.paperwork.drafts import say
from office.supervision import hooks
from office.supervision import store as supervision_store
from office.supervision.amending import set_bodies
from office.supervision.forms import names_in
from office.supervision.overseers import put_in_charge
from office.supervision.rules import COUNCIL, DELEGATE
from office.supervision.tables import supervisions
from office.supervision.year import store
from office.supervision.year.rules import THEMATIC, Action, Line, State
from office.supervision.year.tables import decisions, proposals

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import date

    from sqlalchemy import Connection, Row

    from office.kit.changes import Change
    from office.supervision.year.store import Programme

MOST_UNDECIDED = 50  # of one person, in one programme


def is_locked(connection: Connection, programme: Programme) -> bool:
    """What is being signed stays as it is. The council may still amend what is submitted to it."""
    subject = programme.subject("programme", programme.round)
    signing = active_edition(connection, subject) is not None
    return signing and not programme.is_for_council(programme.round)


def check_unlocked(connection: Connection, programme: Programme) -> None:
    if is_locked(connection, programme):
        raise UserError("year.locked")


def propose(tx: Change, programme: Programme, **values: Any) -> int:
    if sum(row["owner"] == tx.by.actor for row in programme.undecided) >= MOST_UNDECIDED:
        raise UserError("year.too_many", count=MOST_UNDECIDED)
    usual = {
        "year": programme.year,
        "programme": programme.body.key,
        "action": Action.ADD,
        "activity": THEMATIC,
        "state": State.PROPOSED,
        "owner": tx.by.actor,
        "received_on": localtime(tx.now).date(),
    }
    return int(tx.insert(proposals, **empty_text_values(proposals) | usual | values))


def change_line(tx: Change, programme: Programme, line: Line, **values: Any) -> int:
    """Move or drop a line with the next paper. This replaces a change that waits for it."""
    check_unlocked(tx.connection, programme)
    if not programme.round:
        raise UserError("year.adopt_first")
    for earlier in programme.pending:
        if earlier["target"] == line.proposal["id"]:
            tx.delete(proposals, earlier["id"])
    same = {"target": line.proposal["id"], "first_day": line.first_day, "last_day": line.last_day}
    return propose(tx, programme, **same | values, state=State.ACCEPTED, round=programme.round)


def accept(tx: Change, programme: Programme, row: Mapping[Any, Any]) -> None:
    check_unlocked(tx.connection, programme)
    tx.update(proposals, row["id"], state=State.ACCEPTED, round=programme.round, remark="")
    if programme.body.kind == DELEGATE:
        _follow(tx, Line(row, row["first_day"], row["last_day"]), tx.by.actor)


def set_aside(
    tx: Change, programme: Programme, row: Mapping[Any, Any], state: State, remark: str = ""
) -> None:
    if row["state"] == State.ACCEPTED:
        check_unlocked(tx.connection, programme)
    tx.update(proposals, row["id"], state=state, round=None, remark=remark)
    if row["owner"] != tx.by.actor and row["action"] == Action.ADD:
        link = store.OWN if row["person"] == row["owner"] else programme.path
        words = {"title": row["title"], "reason": remark}
        notify(tx.connection, row["owner"], "year.notice_declined", tx.now, link=link, **words)
    # Its paper may have been annulled after it had taken effect.
    if row["supervision"]:
        _close(tx, row["supervision"], remark or say("year.state_withdrawn"))


def set_decision(tx: Change, programme: Programme, number: int, **values: Any) -> None:
    if row := programme.decisions.get(number):
        tx.update(decisions, row.id, **values)
    else:
        own = {"year": programme.year, "programme": programme.body.key, "round": number}
        tx.insert(decisions, **{"notation": ""} | values, **own)


def adopt(
    tx: Change, programme: Programme, number: int, notation: str, day: date, paper: Row[Any] | None
) -> None:
    set_decision(tx, programme, number, notation=notation, day=day, outgoing=paper and paper.id)
    lines = store.load_programmes(tx.connection, programme.year)[programme.body.key].lines
    for row in programme.in_round(number):
        if line := lines.get(row["target"] or row["id"]):
            _follow(tx, line, paper.owner if paper else tx.by.actor)


def take_back(tx: Change, decision: Row[Any]) -> None:
    """Undo a change in its supervisions too.

    Those of the programme itself stay, since its paper is usually annulled to be issued again.
    """
    tx.update(decisions, decision.id, notation="", day=None, outgoing=None)
    if not decision.round:
        return
    programme = store.load_programmes(tx.connection, decision.year)[decision.programme]
    forget_links(tx.connection, programme.agenda_subject(decision.round))  # it is reported anew
    for row in programme.in_round(decision.round):
        if row["supervision"]:
            _close(tx, row["supervision"], say("year.why_annulled", number=decision.notation))
        elif line := programme.lines.get(row["target"]):
            _follow(tx, line, tx.by.actor)


def _follow(tx: Change, line: Line, owner: str) -> None:
    """Make a line's supervision agree with it."""
    row = line.proposal
    if row["activity"] != THEMATIC:
        return
    id = row["supervision"] or _entered_already(tx.connection, row) or _open(tx, row, owner)
    if id != row["supervision"]:
        tx.update(proposals, row["id"], supervision=id)
    if line.dropped:
        _close(tx, id, line.dropped)
        return
    current = supervision_store.read(tx.connection, id)
    if current["closed_on"]:
        if not current["remark"].startswith(say("year.why_dropped", reason="")):
            return
        tx.update(supervisions, id, closed_on=None, remark="")
        hooks.ask_again(tx, id, current["remark"])
    values = {"first_day": line.first_day, "last_day": line.last_day}
    if current["report_due"] and not line.first_day <= current["report_due"] <= line.last_day:
        values["report_due"] = line.last_day
    tx.update(supervisions, id, **values)


def _entered_already(connection: Connection, row: Mapping[Any, Any]) -> int | None:
    """Find the same body's supervision of that subject and year, if no line has it yet."""
    taken = select(proposals.c.supervision).where(proposals.c.supervision.is_not(None))
    query = select(supervisions).filter_by(kind=row["kind"], overseer=row["overseer"])
    for found in connection.execute(
        query.where(in_workspace(supervisions), supervisions.c.id.not_in(taken))
    ):
        same = normalize_text(found.title) == normalize_text(row["title"])
        if same and found.first_day.year == row["year"]:
            return int(found.id)
    return None


def _open(tx: Change, row: Mapping[Any, Any], owner: str) -> int:
    copied = ("title", "scope", "kind", "overseer", "unit", "first_day", "last_day")
    values = {name: row[name] for name in copied}
    id = int(tx.insert(supervisions, **values, owner=owner, basis="", remark=""))
    set_bodies(tx, id, names_in(row["bodies"]))
    if row["kind"] == DELEGATE:
        put_in_charge(tx, id, row["person"], row["overseer"])
    return id


def correct_supervision(tx: Change, row: Mapping[Any, Any], values: Mapping[str, Any]) -> None:
    """Correct the supervision that an annulled paper opened, unless it has papers by now."""
    id = row["supervision"]
    begun = (supervision_store.papers_of, supervision_store.written_kinds)
    if id and not any(find(tx.connection, id) for find in begun):
        copied = ("title", "scope", "kind", "overseer", "unit")
        tx.update(supervisions, id, **{name: values[name] for name in copied})
        set_bodies(tx, id, names_in(values["bodies"]))


def _close(tx: Change, id: int, reason: str) -> None:
    if not supervision_store.read(tx.connection, id)["closed_on"]:
        remark = say("year.why_dropped", reason=reason)
        tx.update(supervisions, id, closed_on=localtime(tx.now).date(), remark=remark)
        hooks.release(tx, id, remark)


def names_programme(title: str, year: int) -> bool:
    """Whether a title is that of the council's resolution on a year's programme."""
    words = normalize_text(title)
    named = re.search(rf"chuong trinh (hoat dong )?giam sat\b.*\b{year}\b", words)
    return bool(named) and not re.search("to trinh|bao cao|dieu chinh", words)


def issued(tx: Change, paper: Row[Any]) -> None:
    prefix, _, key = paper.subject.partition(":")
    if prefix == "programme" and (found := store.find_round(tx.connection, key)):
        if not found[0].is_for_council(found[1]):
            adopt(tx, *found, paper.notation, paper.day, paper)
    elif prefix == "resolution":
        waiting = select(decisions).where(decisions.c.filed.is_not(None)).filter_by(day=None)
        session, _, item = key.partition(":")
        for row in tx.connection.execute(waiting).all():
            programme = store.load_programmes(tx.connection, row.year)[COUNCIL]
            subject = programme.agenda_subject(0)
            own = tx.connection.scalar(select(item_column(subject, parse_id(session))))
            # The vote may have had an item of its own.
            if own and (own == item or names_programme(paper.title, row.year)):
                adopt(tx, programme, 0, paper.notation, paper.day, paper)


def annulled(tx: Change, paper: Row[Any]) -> None:
    for row in tx.connection.execute(select(decisions).filter_by(outgoing=paper.id)).all():
        take_back(tx, row)


def merged(tx: Change, old: Row[Any], heir: Row[Any]) -> dict[str, int]:
    """The heir takes what is still only proposed. An adopted programme keeps its body's name."""
    lead = {"unit": heir.id, "overseer": heir.name}
    unopened = proposals.c.unit == old.id, proposals.c.supervision.is_(None)
    count = reassign_rows(tx, proposals, lead, *unopened)
    adopted = select(decisions.c.id).where(
        decisions.c.day.is_not(None),
        *(decisions.c[name] == proposals.c[name] for name in ("year", "programme", "round")),
    )
    waiting = proposals.c.programme == str(old.id), proposals.c.action == Action.ADD
    undecided = proposals.c.state.in_((State.PROPOSED, State.ACCEPTED)), ~adopted.exists()
    again = {"programme": str(heir.id), "state": State.PROPOSED, "round": None}
    reassign_rows(tx, proposals, again, *waiting, *undecided)
    return {"year.moved_proposals": count}

"""Tying, untying and giving back, each by a person, and taking that back."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.acts import act_key, act_once, changes_of
from office.kit.changes import revisions
from office.kit.rights import actor_of, require
from office.kit.written import id_in
from office.ledger import hearing
from office.ledger.linking import Link, judge
from office.ledger.tables import links, words
from office.ledger.thread import lone_threads
from office.petitions import records
from office.petitions.evaluation.flow import give_back
from office.petitions.evaluation.places import places_of
from office.petitions.evaluation.undoing import undo_verdict
from office.petitions.rights import EVALUATE, KEEP
from office.petitions.rules import Confirmation
from office.petitions.tables import petitions
from office.tasks.rights import DECIDE
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from hub.web.asking import Ask
    from office.kit.changes import Change

DONE = ("tied", "untied", "returned", "heard", "reopened", "undone")
_OF_TASKS = {"heard": hearing.write_down, "reopened": hearing.reopen}
_UNDONE_BY = {links.name: KEEP, words.name: hearing.HEAR, tasks.name: DECIDE}
_NUMBER = re.compile(r"\D{0,10}?0*(\d{1,9})\.?", re.ASCII)  # `KN-0012`, `Điều 2` or the figure


def act(ask: Ask) -> dict[str, str]:
    """Do what the form asks, and return what the next page needs to tell of it."""
    wish = "undone" if "undo" in ask.form else ask.form.get("act", "")
    if wish not in DONE:
        raise Refused("doors.no_page")
    if wish in ("tied", "untied") and not ask.here.may(KEEP.allowed):
        raise Refused("doors.not_allowed")

    def work(c: Change) -> str:
        if wish == "returned":
            _give_back(c, ask)
        elif wish in _OF_TASKS:
            _OF_TASKS[wish](c, ask)
        elif wish == "undone":
            _undo(c, ask)
        else:
            judge(c, _link(c, ask), agreed=wish == "tied")
        return wish

    act_once(ask, work)
    return {"did": wish, "done": "" if wish == "undone" else act_key(ask)}


def _link(c: Change, ask: Ask) -> Link:
    form = {name: value.replace("\0", "").strip() for name, value in ask.form.items()}
    spoken = form.get("spoken", "")
    if "code" not in form:
        return Link(spoken, None, form.get("resolution", ""), _number(form.get("article", "")))
    numbered = select(petitions.c.id).filter_by(number=id_in(_number(form["code"])))
    if not (petition := c.connection.scalar(numbered)):
        raise Refused("ledger.no_petition", typed=form["code"][:40])
    return Link(spoken, petition)


def _number(typed: str) -> str:
    found = _NUMBER.fullmatch(typed)
    return found[1] if found else typed


def _give_back(c: Change, ask: Ask) -> None:
    petition = id_in(ask.form.get("petition", ""))
    own = require(actor_of(ask), EVALUATE, records.read(c.connection, petition))
    thread = next(iter(lone_threads(c.connection, [petition])), None)
    if not (thread and thread.disputed):
        raise Refused("petitions.moved_on")
    places = ", ".join(dict.fromkeys(row.place for row in thread.saying(Confirmation.NOT_DONE)))
    reason = " ".join(text("vi", "ledger.voters_deny", places=places).split())
    today = hall_time(ask.now).date()
    denying = (it for it in places_of(c.connection, own, today) if it.word == Confirmation.NOT_DONE)
    quoted = (f"“{it.remark}”" for it in denying if it.remark)
    give_back(c, petition, " ".join((reason, *quoted)), today)


def _undo(c: Change, ask: Ask) -> None:
    made = changes_of(c.connection, ask.form["undo"], ask.session.person)
    if not made:
        raise Refused("data.undone")
    done = revisions(c.connection, made[0])
    if any(one.table not in _UNDONE_BY for one in done):
        undo_verdict(c, made[0])
        return
    for one in done:
        require(actor_of(ask), _UNDONE_BY[one.table], one.after or one.before)
    c.undo(made[0])
    for task in {one.id for one in done if one.table == tasks.name}:
        hearing.tell_undone(c, task)

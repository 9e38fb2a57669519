"""Handles the ledger's forms: linking, unlinking, feedback, returning an answer, and undoing.

A link ties a question to a petition, or a promise to a resolution's article: "tied" accepts one and
"untied" refuses it. "heard" saves what voters say about a task. If they deny that work is done,
"returned" sends a petition's answer back to its agency, and "reopened" a task.
"""

import re

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.petitions import store
from office.casework.petitions.evaluation.operations import give_back
from office.casework.petitions.evaluation.places import places_of
from office.casework.petitions.evaluation.undo import undo_verdict
from office.casework.petitions.permissions import EVALUATE, KEEP
from office.casework.petitions.rules import Confirmation
from office.casework.petitions.store import OWN
from office.casework.petitions.tables import Petition, petitions
from office.casework.tasks.permissions import DECIDE, decides
from office.casework.tasks.tables import tasks
from office.kit.acts import run_idempotent, submission_key, undoable_changes
from office.kit.changes import Change, revisions
from office.kit.formats import parse_id
from office.kit.rights import actor_of, require
from office.oversight.ledger import voter_feedback
from office.oversight.ledger.suggestions import Link, judge
from office.oversight.ledger.tables import links, words
from office.oversight.ledger.thread import lone_threads

DONE = ("tied", "untied", "returned", "heard", "reopened", "undone")
_OF_TASKS = {"heard": voter_feedback.save_feedback, "reopened": voter_feedback.reopen}
_UNDONE_BY = {links.name: KEEP, words.name: voter_feedback.HEAR, tasks.name: DECIDE}
_NUMBER = re.compile(r"\D{0,10}?0*(\d{1,9})\.?", re.ASCII)  # `KN-0012`, `Điều 2` or the figure


def act(request: PageRequest) -> dict[str, str]:
    """Do what the form asks, and return the query parameters that report it on the next page."""
    action = "undone" if "undo" in request.form else request.form.get("act", "")
    if action not in DONE:
        raise NotFound
    if action in ("tied", "untied") and not request.user.may(KEEP.allowed):
        raise UserError("doors.not_allowed")

    def work(tx: Change) -> str:
        if action == "returned":
            _give_back(tx, request)
        elif action in _OF_TASKS:
            _OF_TASKS[action](tx, request)
        elif action == "undone":
            _undo(tx, request)
        else:
            judge(tx, _link(tx, request), agreed=action == "tied")
        return action

    run_idempotent(request, work)
    return {"did": action, "done": "" if action == "undone" else submission_key(request)}


def _link(tx: Change, request: PageRequest) -> Link:
    """Read a link from the form: to a petition by its code, or else to a resolution's article."""
    form = {name: value.replace("\0", "").strip() for name, value in request.form.items()}
    spoken = form.get("spoken", "")
    if "code" not in form:
        return Link(spoken, None, form.get("resolution", ""), _number(form.get("article", "")))
    numbered = select(petitions.c.id).where(OWN).filter_by(number=parse_id(_number(form["code"])))
    if not (petition := tx.connection.scalar(numbered)):
        raise UserError("ledger.no_petition", typed=form["code"][:40])
    return Link(spoken, petition)


def _number(raw_value: str) -> str:
    """Return the number in `KN-0012` or `Điều 2`, or else the text unchanged."""
    match = _NUMBER.fullmatch(raw_value)
    return match[1] if match else raw_value


def _give_back(tx: Change, request: PageRequest) -> None:
    """Return a disputed petition's answer to its body, quoting what the voters say."""
    petition = parse_id(request.form.get("petition", ""))
    row = require(actor_of(request), EVALUATE, store.load_petition(tx.connection, petition))
    thread = next(iter(lone_threads(tx.connection, [petition])), None)
    if not (thread and thread.disputed):
        raise UserError("petitions.moved_on")
    places = ", ".join(dict.fromkeys(row.place for row in thread.saying(Confirmation.NOT_DONE)))
    reason = " ".join(text("vi", "ledger.voters_deny", places=places).split())
    today = localtime(request.now).date()
    denying = (
        place
        for place in places_of(tx.connection, row, today)
        if place.word == Confirmation.NOT_DONE
    )
    quoted = (f"“{place.remark}”" for place in denying if place.remark)
    give_back(tx, petition, " ".join((reason, *quoted)), today)


def _undo(tx: Change, request: PageRequest) -> None:
    """Undo the user's action, after checking their right to each row that it changed."""
    result = undoable_changes(tx.connection, request.form["undo"], request.session.person)
    if not result:
        raise UserError("data.undone")
    done = revisions(tx.connection, result[0])
    if any(entry.table not in _UNDONE_BY for entry in done):
        undo_verdict(tx, result[0])
        return
    for revision in done:
        actor, row = actor_of(request), revision.after or revision.before or {}
        if revision.table != tasks.name:
            require(actor, _UNDONE_BY[revision.table], row)
        elif not decides(tx.connection, actor, row, request.today):
            raise NotFound
    tx.undo(result[0])
    for task in {entry.id for entry in done if entry.table == tasks.name}:
        voter_feedback.notify_undone(tx, task, done[0].at)


def follow_rejoined(tx: Change, part: int, original: Petition) -> None:
    """Link the questions that were linked to a rejoined part to its original."""
    for link in tx.connection.execute(select(links).filter_by(petition=part)).all():
        same = select(links.c.id).filter_by(spoken=link.spoken, petition=original.id)
        if tx.connection.scalar(same):
            tx.delete(links, link.id)
        else:
            tx.update(links, link.id, petition=original.id)

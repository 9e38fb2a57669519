"""Asks voters to clarify a petition, through the delegates who met them. It stays in the queue."""

from functools import partial

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.auth.posts import DELEGATION_POSTS
from hub.clock import localtime
from hub.errors import NotFound
from hub.web.requests import PageRequest
from office.casework.petitions import store
from office.casework.petitions.directory import Directory
from office.casework.petitions.likeness.lineage import is_free
from office.casework.petitions.permissions import KEEP
from office.casework.petitions.tables import Petition, meetings
from office.casework.petitions.triage import queue
from office.casework.petitions.triage.forms import QuestionForm, ReplyForm
from office.casework.petitions.triage.tables import Clarification, questions
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.database.records import fetch_first
from office.kit.formats import parse_id
from office.kit.notices import notify
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.kit.rights.actors import post_is_staffed
from office.kit.rights.departures import owner_or_clerks
from office.kit.rights.groups import GROUPS
from office.kit.rights.tables import Unit, post, unit

REPLYING = KEEP.allowed | GROUPS | DELEGATION_POSTS


def question_of(connection: Connection, petition: int) -> Clarification | None:
    return fetch_first(connection, Clarification, select(questions).filter_by(petition=petition))


def question(request: PageRequest) -> Response:
    """Show or save the office's question about a petition. A new one replaces the last."""
    form = QuestionForm(request.user.language, request.form or None)
    if request.form and form.accepted():
        petition = run_idempotent(request, partial(_save_question, request, form.data["question"]))
        return request.redirect(f"{queue.PILE}?after={petition}")
    row = queue.get_unsent_petition(request.db, request)
    group, asked = _group_of(request.db, request, row), question_of(request.db, row.id)
    reached = _members(request.db, request, group)
    values = {"form": form, "row": row, "asked": asked, "group": group if reached else None}
    return render(request, "triage/question.html", what="ask", **values)


def _save_question(request: PageRequest, words: str, tx: Change) -> int:
    petition = queue.get_unsent_petition(tx.connection, request)
    values = {"owner": tx.by.actor, "day": localtime(tx.now).date(), "question": words, "reply": ""}
    tx.connection.execute(questions.delete().filter_by(petition=petition.id))
    tx.connection.execute(questions.insert().values(petition=petition.id, **values))
    group, link = _group_of(tx.connection, request, petition), f"{store.PATH}/{petition.id}/reply"
    for person in _members(tx.connection, request, group):
        notify(tx.connection, person, "triage.notice_asked", tx.now, link=link, code=petition.code)
    return petition.id


def reply(request: PageRequest) -> Response:
    """Show or save the reply to the office's question."""
    petition, asked = _get_petition(request.db, request)
    language = request.user.language
    form = (
        ReplyForm(language, request.form)
        if request.form
        else ReplyForm(language, None, asked.as_dict())
    )
    if request.form and form.accepted():
        run_idempotent(request, partial(_save_reply, request, form.data["reply"]))
        back = "/triage" if may(actor_of(request), KEEP, petition) and is_free(petition) else ""
        return request.redirect(f"{store.PATH}/{petition.id}{back}")
    return render(
        request, "triage/question.html", what="reply", form=form, row=petition, asked=asked
    )


def _save_reply(request: PageRequest, words: str, tx: Change) -> int:
    petition, asked = _get_petition(tx.connection, request)
    tx.connection.execute(questions.update().filter_by(petition=petition.id).values(reply=words))
    if asked.owner != tx.by.actor:
        link = f"{store.PATH}/{petition.id}{'/triage' if is_free(petition) else '/reply'}"
        for person in owner_or_clerks(tx, asked.owner):
            notify(
                tx.connection, person, "triage.notice_reply", tx.now, link=link, code=petition.code
            )
    return petition.id


def _get_petition(connection: Connection, request: PageRequest) -> tuple[Petition, Clarification]:
    """Return the petition and its question, if the user is of the office or the asked group."""
    petition, actor = (
        store.load_petition(connection, parse_id(request.path["id"])),
        actor_of(request),
    )
    group, asked = _group_of(connection, request, petition), question_of(connection, petition.id)
    is_in_group = group and any(entry.unit == group.id for entry in actor.posts)
    if asked is None or not (is_in_group or may(actor, KEEP, petition)):
        raise NotFound
    return petition, asked


def _group_of(connection: Connection, request: PageRequest, petition: Petition) -> Unit | None:
    """Return the group that held the meeting, or else the commune's."""
    directory = Directory(connection)
    group = connection.scalar(select(meetings.c.unit).filter_by(id=petition.meeting))
    if not group and (commune := directory.places.by_id.get(petition.commune or 0)):
        name = directory.places.on(commune, localtime(request.now).date()).group_name
        group = directory.body(name)["unit"]
    return directory.units.get(group) if group else None


def _members(connection: Connection, request: PageRequest, group: Unit | None) -> list[str]:
    query = select(post.c.person).join(unit).where(post_is_staffed(localtime(request.now).date()))
    return list(connection.scalars(query.where(unit.c.id == group.id).distinct())) if group else []

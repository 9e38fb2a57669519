"""Asks the voters back, through the delegates who met them. The petition stays in the pile."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.auth.posts import DELEGATION_POSTS
from hub.clock import localtime
from hub.errors import NotFound
from office.kit.acts import run_idempotent
from office.kit.formats import parse_id
from office.kit.notices import notify
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.kit.rights.actors import post_is_staffed
from office.kit.rights.departures import owner_or_clerks
from office.kit.rights.groups import GROUPS
from office.kit.rights.tables import post, unit
from office.petitions import store
from office.petitions.directory import Directory
from office.petitions.likeness.lineage import is_free
from office.petitions.permissions import KEEP
from office.petitions.tables import meetings
from office.petitions.triage import queue
from office.petitions.triage.forms import QuestionForm, ReplyForm
from office.petitions.triage.tables import questions

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row, RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change

REPLYING = KEEP.allowed | GROUPS | DELEGATION_POSTS


def question_of(connection: Connection, petition: int) -> Row[Any] | None:
    return connection.execute(select(questions).filter_by(petition=petition)).first()


def question(request: PageRequest) -> Response:
    """A new question takes the place of the last."""
    form = QuestionForm(request.user.language, request.form or None)
    if request.form and form.accepted():
        petition = run_idempotent(request, partial(_put, request, form.data["question"]))
        return request.redirect(f"{queue.PILE}?after={petition}")
    with request.site.office.connect() as connection:
        row = queue.open_row(connection, request)
        group, asked = _group_of(connection, request, row), question_of(connection, row["id"])
        reached = _members(connection, request, group)
    values = {"form": form, "row": row, "asked": asked, "group": group if reached else None}
    return render(request, "triage/question.html", what="ask", **values)


def _put(request: PageRequest, words: str, tx: Change) -> int:
    row = queue.open_row(tx.connection, request)
    said = {"owner": tx.by.actor, "day": localtime(tx.now).date(), "question": words, "reply": ""}
    tx.connection.execute(questions.delete().filter_by(petition=row["id"]))
    tx.connection.execute(questions.insert().values(petition=row["id"], **said))
    group, link = _group_of(tx.connection, request, row), f"{store.PATH}/{row['id']}/reply"
    for person in _members(tx.connection, request, group):
        notify(tx.connection, person, "triage.notice_asked", tx.now, link=link, code=row["code"])
    return int(row["id"])


def reply(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        row, asked = _get_petition(connection, request)
    language = request.user.language
    form = (
        ReplyForm(language, request.form)
        if request.form
        else ReplyForm(language, None, asked._asdict())
    )
    if request.form and form.accepted():
        run_idempotent(request, partial(_note, request, form.data["reply"]))
        back = "/triage" if may(actor_of(request), KEEP, row) and is_free(row) else ""
        return request.redirect(f"{store.PATH}/{row['id']}{back}")
    return render(request, "triage/question.html", what="reply", form=form, row=row, asked=asked)


def _note(request: PageRequest, words: str, tx: Change) -> int:
    row, asked = _get_petition(tx.connection, request)
    tx.connection.execute(questions.update().filter_by(petition=row["id"]).values(reply=words))
    if asked.owner != tx.by.actor:
        link = f"{store.PATH}/{row['id']}{'/triage' if is_free(row) else '/reply'}"
        for person in owner_or_clerks(tx, asked.owner):
            notify(
                tx.connection, person, "triage.notice_reply", tx.now, link=link, code=row["code"]
            )
    return int(row["id"])


def _get_petition(connection: Connection, request: PageRequest) -> tuple[RowMapping, Row[Any]]:
    """The office may note a reply, and so may the group that was asked."""
    row, actor = store.read(connection, parse_id(request.path["id"])), actor_of(request)
    group, asked = _group_of(connection, request, row), question_of(connection, row["id"])
    theirs = group and any(entry.unit == group.id for entry in actor.posts)
    if asked is None or not (theirs or may(actor, KEEP, row)):
        raise NotFound
    return row, asked


def _group_of(connection: Connection, request: PageRequest, row: RowMapping) -> Row[Any] | None:
    """Return the group that held the meeting, or else the commune's."""
    directory = Directory(connection)
    group = connection.scalar(select(meetings.c.unit).filter_by(id=row["meeting"]))
    if not group and (commune := directory.places.by_id.get(row["commune"])):
        name = directory.places.on(commune, localtime(request.now).date()).group_name
        group = directory.body(name)["unit"]
    return directory.units.get(group)


def _members(connection: Connection, request: PageRequest, group: Row[Any] | None) -> list[str]:
    query = select(post.c.person).join(unit).where(post_is_staffed(localtime(request.now).date()))
    return list(connection.scalars(query.where(unit.c.id == group.id).distinct())) if group else []

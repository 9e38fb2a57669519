"""Asks the voters back, through the delegates who met them. The petition stays in the pile."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.acts import act_once
from office.kit.notices import notify
from office.kit.rendering import show
from office.kit.rights import actor_of, may
from office.kit.rights.actors import post_in_force
from office.kit.rights.tables import post, unit
from office.kit.written import id_in
from office.petitions import records
from office.petitions.directory import Directory
from office.petitions.likeness.lineage import is_free
from office.petitions.rights import GROUPS, KEEP
from office.petitions.tables import meetings
from office.petitions.triage import pile
from office.petitions.triage.forms import QuestionForm, ReplyForm
from office.petitions.triage.tables import questions

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

REPLYING = KEEP.allowed | GROUPS


def question_of(connection: Connection, petition: int) -> Row[Any] | None:
    return connection.execute(select(questions).filter_by(petition=petition)).first()


def question(ask: Ask) -> Response:
    """A new question takes the place of the last."""
    form = QuestionForm(ask.here.language, ask.form or None)
    if ask.form and form.accepted():
        petition = act_once(ask, partial(_put, ask, form.data["question"]))
        return ask.go(f"{pile.PILE}?after={petition}")
    with ask.site.office.connect() as connection:
        row = pile.open_row(connection, ask)
        group, asked = _group_of(connection, ask, row), question_of(connection, row["id"])
        reached = _members(connection, ask, group)
    values = {"form": form, "row": row, "asked": asked, "group": group if reached else None}
    status = 400 if form.errors and "check" not in ask.form else 200
    return show(ask, "triage/question.html", status, what="ask", **values)


def _put(ask: Ask, words: str, c: Change) -> int:
    row = pile.open_row(c.connection, ask)
    said = {"owner": c.by.actor, "day": hall_time(c.now).date(), "question": words, "reply": ""}
    c.connection.execute(questions.delete().filter_by(petition=row["id"]))
    c.connection.execute(questions.insert().values(petition=row["id"], **said))
    group, link = _group_of(c.connection, ask, row), f"{records.PATH}/{row['id']}/reply"
    for person in _members(c.connection, ask, group):
        notify(c.connection, person, "triage.notice_asked", c.now, link=link, code=row["code"])
    return int(row["id"])


def reply(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        row, asked = _asked(connection, ask)
    language = ask.here.language
    form = ReplyForm(language, ask.form) if ask.form else ReplyForm(language, None, asked._asdict())
    if ask.form and form.accepted():
        act_once(ask, partial(_note, ask, form.data["reply"]))
        back = "/triage" if may(actor_of(ask), KEEP, row) and is_free(row) else ""
        return ask.go(f"{records.PATH}/{row['id']}{back}")
    status = 400 if form.errors and "check" not in ask.form else 200
    return show(ask, "triage/question.html", status, what="reply", form=form, row=row, asked=asked)


def _note(ask: Ask, words: str, c: Change) -> int:
    row, asked = _asked(c.connection, ask)
    c.connection.execute(questions.update().filter_by(petition=row["id"]).values(reply=words))
    if asked.owner != c.by.actor:
        link = f"{records.PATH}/{row['id']}/triage"
        notify(c.connection, asked.owner, "triage.notice_reply", c.now, link=link, code=row["code"])
    return int(row["id"])


def _asked(connection: Connection, ask: Ask) -> tuple[RowMapping, Row[Any]]:
    """The office may note a reply, and so may the group that was asked."""
    row, actor = records.read(connection, id_in(ask.path["id"])), actor_of(ask)
    group, asked = _group_of(connection, ask, row), question_of(connection, row["id"])
    theirs = group and any(it.unit == group.id for it in actor.posts)
    if asked is None or not (theirs or may(actor, KEEP, row)):
        raise Refused("doors.no_page")
    return row, asked


def _group_of(connection: Connection, ask: Ask, row: RowMapping) -> Row[Any] | None:
    """Return the group that held the meeting, or else the commune's."""
    directory = Directory(connection)
    group = connection.scalar(select(meetings.c.unit).filter_by(id=row["meeting"]))
    if not group and (commune := directory.places.by_id.get(row["commune"])):
        name = directory.places.on(commune, hall_time(ask.now).date()).group_name
        group = directory.body(name)["unit"]
    return directory.units.get(group)


def _members(connection: Connection, ask: Ask, group: Row[Any] | None) -> list[str]:
    held = select(post.c.person).join(unit).where(post_in_force(hall_time(ask.now).date()))
    return list(connection.scalars(held.where(unit.c.id == group.id).distinct())) if group else []

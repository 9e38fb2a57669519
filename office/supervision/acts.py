"""Closes and reopens a supervision, reminds those who lead it, and undoes a change."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.base import Refused
from office.kit.acts import Done, act_key, act_once, changes_of
from office.kit.notices import notify
from office.kit.rights import actor_of
from office.kit.tables.cells import written
from office.registers.asking import ask_first
from office.supervision import issuing, records
from office.supervision.rights import PATH, asked, delegation_of, holds, kept_by
from office.supervision.rules import Kind
from office.supervision.tables import bodies, members, papers, supervisions

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change, Revision

OWN_TABLES = {it.name for it in (supervisions, members, bodies, papers)}


def done_in(connection: Connection, ask: Ask) -> Done | None:
    act = ask.query.get("done", "")
    return Done(act, "changed", 1) if changes_of(connection, act, ask.session.person) else None


def close(ask: Ask) -> Response:
    """Closing with anything undone takes a reason. The conclusion's tasks go on."""
    with ask.site.office.connect() as connection:
        row = asked(connection, ask, kept_by(actor_of(ask)))
        ended = records.standing_of(connection, ask.today, row["id"]).all_ended

    def do(c: Change, why: str) -> None:
        if not records.read(c.connection, row["id"])["closed_on"]:
            c.update(supervisions, row["id"], closed_on=ask.today, remark=why)
            issuing.release(c, row["id"], why)

    return ask_first(ask, "supervision.close", row["title"], do, why=not ended)


def reopen(ask: Ask) -> Response:
    """No undo takes back that bodies were told."""

    def do(c: Change) -> str:
        row = asked(c.connection, ask, kept_by(actor_of(ask)))
        c.update(supervisions, row["id"], closed_on=None, remark="")
        told = row["closed_on"] and issuing.ask_again(c, row["id"], row["remark"])
        return f"{PATH}/{row['id']}" + ("" if told else f"?done={act_key(ask)}")

    return ask.go(str(act_once(ask, do)))


def remind(ask: Ask) -> Response:
    def do(c: Change) -> int:
        row = asked(c.connection, ask, kept_by(actor_of(ask)))
        owed = records.standing_of(c.connection, ask.today, row["id"]).owed
        if owed is None:
            raise Refused("supervision.nothing_owed")
        leading = {
            it["person"] for it in delegation_of(c.connection, row["id"]) if it["rank"] != "member"
        }
        told = {"link": f"{PATH}/{row['id']}", "title": row["title"], "day": written(owed[1])}
        for person in sorted(leading or {row["owner"]}):
            notify(
                c.connection,
                person,
                f"supervision.notice_late_{owed[0]}",
                c.now,
                due=owed[1],
                **told,
            )
        return int(row["id"])

    return ask.go(f"{PATH}/{act_once(ask, do)}?reminded")


def undo(ask: Ask) -> Response:
    def take_back(c: Change) -> str:
        id = asked(c.connection, ask, kept_by(actor_of(ask)))["id"]
        noticed = records.is_locked(records.papers_of(c.connection, id).get(Kind.NOTICE))
        for made in changes_of(c.connection, ask.form.get("undo", ""), ask.session.person):
            for one in c.undo(made):
                _check_undone(one, id, noticed=noticed)
        return f"{PATH}/{id}" if holds(c.connection, id, supervisions.c.id == id) else PATH

    return ask.go(str(act_once(ask, take_back)))


def _check_undone(one: Revision, id: int, *, noticed: bool) -> None:
    before, after = one.before or {}, one.after or {}
    if one.table not in OWN_TABLES or (after or before).get("supervision", one.id) != id:
        raise Refused("data.not_yours")
    named = one.table == bodies.name or before.get("answers_due") != after.get("answers_due")
    if noticed and named:
        raise Refused("supervision.locked")

"""Fetches the axis's list of bodies, and lets the clerk compare the directory with it.

The list is not copied into the directory: with every province's "Sở Tài chính" in it, that name
would mean none of them.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from db.engine import write
from hub.catalogue import LANGUAGES
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.exchange.edxml.messages import ORGAN_ID
from office.exchange.organs.form import OrganForm
from office.exchange.organs.slice import ORGANS
from office.exchange.organs.tables import organs
from office.exchange.overview import SHOWN, link_of
from office.exchange.queueing import note_link
from office.exchange.tables import listed
from office.kit.acts import act_key, act_once
from office.kit.jobs import JobKind, Outcome, enqueue
from office.kit.jobs.telling import recent_jobs
from office.kit.rendering import show
from office.kit.rights import actor_of
from office.kit.tables.cells import tidy
from office.kit.tables.words import plain
from office.registers.books import count_of

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.exchange.ends.port import Agency
    from office.kit.changes import Change
    from office.kit.jobs import Job

LONGEST_NAME, LONGEST_PHONE, MOST_WORDS = 200, 30, 12
_OURS = organs.alias()
NEW = listed.c.code.not_in(select(_OURS.c.code).union(select(_OURS.c.former_code)))


def _fetch(job: Job) -> Outcome:
    from office.exchange.ends.opening import open_end

    if (end := open_end(job.settings)) is None:
        raise Refused("exchange.not_set_up")
    rows = {it["code"]: it for it in map(_row, end.agencies()) if ORGAN_ID.match(it["code"])}
    if not rows:
        raise Refused("exchange.list_empty")
    with write(job.office) as connection:
        connection.execute(listed.delete())
        connection.execute(listed.insert(), list(rows.values()))
        note_link(connection, listed_at=job.now)
    return Outcome("exchange.list_fetched", {"count": len(rows)}, job.args.get("back", ""))


def _row(agency: Agency) -> dict[str, str]:
    code = agency.code.strip().upper()
    name = tidy(agency.name)[:LONGEST_NAME] or code
    phone = tidy(agency.mobile)[:LONGEST_PHONE]
    return {"code": code, "name": name, "phone": phone, "words": f" {plain(f'{name} {code}')}"}


def page(ask: Ask, refusal: Refused | None = None) -> Response:
    asked = ask.query.get("q", "")[:LONGEST_NAME]
    words = plain(asked).split()[:MOST_WORDS]
    found = NEW, *(listed.c.words.contains(f" {it}", autoescape=True) for it in words)
    with ask.site.office.connect() as connection:
        new = select(listed).where(*found).order_by(listed.c.code).limit(SHOWN)
        values: dict[str, Any] = {
            "jobs": recent_jobs(connection, ask, [FETCH]),  # first: it may end meanwhile
            "link": link_of(connection),
            "new": connection.execute(new).all(),
            "count": count_of(connection, listed, *found),
            "unknown": _unknown(connection, ask),
        }
    values |= {"asked": asked, "set_up": ask.site.doors.settings.exchanges, "refusal": refusal}
    return show(ask, "exchange/bodies.html", 400 if refusal else 200, **values)


def _unknown(connection: Connection, ask: Ask) -> Sequence[Row[Any]]:
    """Return the bodies in force that the axis lacks, each with an identifier it may have now."""
    today = hall_time(ask.now).date()
    days = (func.coalesce(it, today) for it in organs.c["first_day", "last_day"])
    namesake = select(func.min(listed.c.code)).where(NEW, listed.c.name == organs.c.name)
    only = namesake.having(func.count() == 1).scalar_subquery()
    lacking = select(organs, only.label("likely")).where(next(days) <= today, next(days) >= today)
    lacking = lacking.where(organs.c.code.not_in(select(listed.c.code)))
    return connection.execute(lacking.order_by(organs.c.name_order).limit(SHOWN)).all()


def act(ask: Ask) -> Response:
    try:
        act_once(ask, lambda c: _act(c, ask))
    except Refused as refusal:
        return page(ask, refusal)
    return ask.go(_back(ask))


def _back(ask: Ask) -> str:
    """The page loads itself anew once a job's result leads to its own address."""
    return f"{ask.here.path}?done={act_key(ask)}"


def _act(c: Change, ask: Ask) -> bool:
    if ask.form.get("act") == "add":
        _add(c, ask)
    elif "adopt" in ask.form:
        _adopt(c, ask)
    else:
        enqueue(c.connection, FETCH, {"back": _back(ask)}, owner=c.by.actor)
    return True


def _add(c: Change, ask: Ask) -> None:
    ticked = select(listed).where(NEW, listed.c.code.in_(ask.ticked.get("code", ())))
    if not (rows := c.connection.execute(ticked).all()):
        raise Refused("exchange.list_tick")
    for one in rows:
        form = OrganForm(LANGUAGES[0], {"name": one.name, "code": one.code})
        ORGANS.add(c, actor_of(ask), form.data)


def _adopt(c: Change, ask: Ask) -> None:
    """Give a body the identifier that the clerk was shown; ours becomes its old one."""
    offered = {f"{it.id} {it.likely}": it for it in _unknown(c.connection, ask) if it.likely}
    if (body := offered.get(ask.form["adopt"])) is None:
        raise Refused("outgoing.moved_on")
    ORGANS.update(c, body._mapping, {"code": body.likely, "former_code": body.code})


FETCH = JobKind("exchange.list_fetch", _fetch, attempts=1, quiet=True)

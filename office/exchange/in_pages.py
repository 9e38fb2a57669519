"""The page of a package that has arrived, and the clerk's acts on it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.exchange import deciding
from office.exchange.edxml.statuses import StatusCode
from office.exchange.erasing import erase_package
from office.exchange.findings import GROUNDS, findings_on
from office.exchange.overview import WAITING, link_of
from office.exchange.queueing import mark, tell, wake
from office.exchange.tables import State, enclosures, inbox
from office.incoming import book
from office.incoming.tables import incoming
from office.kit.acts import act_once
from office.kit.download import download, make_file
from office.kit.files.content import read_kept, send_file
from office.kit.rendering import show
from office.kit.rights import actor
from office.kit.rights.tables import unit
from office.kit.written import id_in
from office.outgoing.tables import outgoing
from office.registers.asking import ask_first, remark_in
from office.signing.viewing import any_page
from office.tasks.assigning import Body

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change


def page(ask: Ask, refusal: Refused | None = None, template: str = "exchange/in.html") -> Response:
    today = hall_time(ask.now).date()
    with ask.site.office.connect() as connection:
        package = _asked(connection, ask)
        own = select(enclosures).filter_by(package=package.id).order_by(enclosures.c.id)
        files = connection.execute(own).all()
        values = _proposal(connection, package, ask.now) | {
            "findings": findings_on(connection, package, files, ask.here.language),
            "queue": connection.scalars(WAITING.with_only_columns(inbox.c.id)).all(),
            "superseded": deciding.superseded(connection, package, today),
            "entered": connection.scalar(select(incoming.c.serial).filter_by(id=package.incoming)),
            "serial": book.next_serial(connection, today.year),
            "doubt": book.clock_doubt(connection, today),
            "link": link_of(connection),
        }
    values |= {"it": package, "files": files, "today": today, "grounds": GROUNDS, "typed": ask.form}
    return show(ask, template, 400 if refusal else 200, refusal=refusal, **values)


def _proposal(connection: Connection, package: Row[Any], now: int) -> dict[str, Any]:
    """A reply goes to the unit that wrote our paper, a question to the office."""
    units = _units(connection, now)
    answered = connection.execute(select(outgoing).filter_by(id=package.answers)).first()
    authors = [it.unit for it in actor(connection, answered.owner, now).posts] if answered else []
    proposed = next((it for it in (*authors, *(units if package.due else ())) if it in units), None)
    return {"units": units, "proposed": proposed, "answered": answered}


def _units(connection: Connection, now: int) -> dict[int, str]:
    today = hall_time(now).date()
    inside = select(unit).where(unit.c.kind.in_(("office", "committee")))
    inside = inside.where(func.coalesce(unit.c.last_day, today) >= today)
    rows = connection.execute(inside.order_by(unit.c.kind.desc(), unit.c.name_order))
    return {it.id: it.name for it in rows}


def act(ask: Ask) -> Response:
    try:
        act_once(ask, lambda c: _act(c, ask))
    except Refused as refusal:
        return page(ask, refusal)
    return ask.go(ask.here.path)


def _act(c: Change, ask: Ask) -> bool:
    package = _asked(c.connection, ask)
    match ask.form.get("act"), package.state:
        case "accept", State.WAITING:
            units, id = _units(c.connection, c.now), id_in(ask.form.get("unit") or "0")
            deciding.accept(c, package, Body(units[id], id) if id in units else None)
        case "give_back", _ if package.recall == StatusCode.RECALL_ASKED:
            deciding.give_back(c, package)
        case "aside", State.UNREADABLE:
            mark(c.connection, package.id, state=State.ASIDE, decided_by=c.by.actor)
        case "reread", State.UNREADABLE | State.ASIDE if package.raw:
            mark(c.connection, package.id, state=State.UNREAD, readings=0, fault=None)
            wake(c.connection)
        case _:
            raise Refused("outgoing.moved_on")
    return True


def refuse(ask: Ask) -> Response:
    def work(c: Change) -> bool:
        ground = ask.form.get("ground")
        named = text("vi", f"exchange.ground_{ground}") if ground in GROUNDS[:-1] else ""
        if not (why := ". ".join(filter(None, (named, remark_in(ask, "reason"))))):
            raise Refused("outgoing.reason_needed")
        deciding.refuse(c, _asked(c.connection, ask, state=State.WAITING), why)
        return True

    if not ask.form:
        return page(ask, None, "exchange/refuse.html")
    try:
        act_once(ask, work)
    except Refused as refusal:
        return page(ask, refusal, "exchange/refuse.html")
    return ask.go(ask.here.path.rpartition("/")[0])


def keep(ask: Ask) -> Response:
    def do(c: Change, why: str) -> None:
        package = _asked(c.connection, ask, recall=StatusCode.RECALL_ASKED)
        tell(c, package, StatusCode.RECALL_REFUSED, why)

    return ask_first(ask, "exchange.keep", _read(ask).subject, do)


def erase(ask: Ask) -> Response:
    def do(c: Change, _: str) -> None:
        package = _asked(c.connection, ask, incoming=None)
        if package.state == State.UNREAD:
            raise Refused("outgoing.moved_on")
        (deciding.refuse_secret if package.state == State.WAITING else erase_package)(c, package)

    return ask_first(ask, "exchange.erase", _read(ask).subject, do, why=False)


def raw(ask: Ask) -> Response:
    package = _read(ask)
    if not package.raw or package.state == State.UNREAD:  # nobody knows yet whether it is secret
        raise Refused("doors.no_page")
    return send_file(ask, package.raw, f"{package.id}.edxml")


def file(ask: Ask) -> Response:
    """Hand out an enclosure, or with `?page=` the picture of one of its pages."""
    own = {"package": id_in(ask.path["id"]), "id": id_in(ask.path["file"])}
    with ask.site.office.connect() as connection:
        one = connection.execute(select(enclosures).filter_by(**own)).first()
    if one and "page" not in ask.query:
        return send_file(ask, one.file, one.name)
    if not (one and one.report and 0 < (number := id_in(ask.query["page"])) <= one.report["pages"]):
        raise Refused("doors.no_page")
    picture = make_file(any_page, read_kept(ask.site.doors.settings, one.file), number - 1)
    return download(ask, picture, f"{number}.png", inline=True)


def _read(ask: Ask) -> Row[Any]:
    with ask.site.office.connect() as connection:
        return _asked(connection, ask)


def _asked(connection: Connection, ask: Ask, **still: object) -> Row[Any]:
    found = select(inbox).filter_by(id=id_in(ask.path["id"]), **still)
    if package := connection.execute(found).first():
        return package
    raise Refused("outgoing.moved_on" if still else "doors.no_page")

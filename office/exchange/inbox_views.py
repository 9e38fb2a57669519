"""The page of a package that has arrived, and the clerk's acts on it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import NotFound, UserError
from office.exchange import decisions
from office.exchange.edxml.statuses import StatusCode
from office.exchange.erasure import erase_package
from office.exchange.findings import GROUNDS, findings_on
from office.exchange.outbox import mark, send_status, wake
from office.exchange.overview import WAITING, link_of
from office.exchange.tables import State, enclosures, inbox
from office.incoming import book
from office.incoming.tables import incoming
from office.kit.acts import run_idempotent
from office.kit.confirm import confirm_action, read_remark
from office.kit.download import download, make_file
from office.kit.files import viruses
from office.kit.files.content import read_stored_file, send_file
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.rights import actor
from office.kit.rights.bodies import Body
from office.kit.rights.tables import unit
from office.outgoing.tables import outgoing
from office.signing.preview import any_page

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change


def page(
    request: PageRequest, refusal: UserError | None = None, template: str = "exchange/in.html"
) -> Response:
    today = localtime(request.now).date()
    with request.site.office.connect() as connection:
        package = _get_package(connection, request)
        query = select(enclosures).filter_by(package=package.id).order_by(enclosures.c.id)
        files = connection.execute(query).all()
        values = _proposal(connection, package, request.now) | {
            "findings": findings_on(connection, package, files, request.user.language),
            "queue": connection.scalars(WAITING.with_only_columns(inbox.c.id)).all(),
            "superseded": decisions.superseded(connection, package, today),
            "entered": connection.scalar(select(incoming.c.serial).filter_by(id=package.incoming)),
            "serial": book.next_serial(connection, today.year),
            "doubt": book.clock_doubt(connection, today),
            "link": link_of(connection),
        }
    closing = list(values["superseded"]) if package.state == State.WAITING else []
    if package.recall == StatusCode.RECALL_ASKED:
        closing.append(package)
    values |= {
        "subjects": [f"document:{row.incoming}" for row in closing if row.incoming],
        "it": package,
        "files": files,
        "today": today,
        "grounds": GROUNDS,
        "typed": request.form,
    }
    return render(request, template, refusal=refusal, **values)


def _proposal(connection: Connection, package: Row[Any], now: int) -> dict[str, Any]:
    """A reply goes to the unit that wrote our paper, a question to the office."""
    units = _units(connection, now)
    answered = connection.execute(select(outgoing).filter_by(id=package.answers)).first()
    authors = (
        [post.unit for post in actor(connection, answered.owner, now).posts] if answered else []
    )
    proposed = next(
        (entry for entry in (*authors, *(units if package.due else ())) if entry in units), None
    )
    return {"units": units, "proposed": proposed, "answered": answered}


def _units(connection: Connection, now: int) -> dict[int, str]:
    today = localtime(now).date()
    inside = select(unit).where(unit.c.kind.in_(("standing", "office", "committee")))
    inside = inside.where(func.coalesce(unit.c.last_day, today) >= today)
    rows = connection.execute(inside.order_by(unit.c.kind != "office", unit.c.name_order))
    return {row.id: row.name for row in rows}


def act(request: PageRequest) -> Response:
    try:
        run_idempotent(request, lambda tx: _act(tx, request))
    except UserError as error:
        return page(request, error)
    return request.redirect(request.user.path)


def _act(tx: Change, request: PageRequest) -> bool:
    package = _get_package(tx.connection, request)
    match request.form.get("act"), package.state:
        case "accept", State.WAITING:
            units, id = _units(tx.connection, tx.now), parse_id(request.form.get("unit") or "0")
            decisions.accept(tx, package, Body(units[id], id) if id in units else None)
        case "give_back", _ if package.recall == StatusCode.RECALL_ASKED:
            decisions.give_back(tx, package)
        case "aside", State.UNREADABLE:
            mark(tx.connection, package.id, state=State.ASIDE, decided_by=tx.by.actor)
        case "reread", State.UNREADABLE | State.ASIDE if package.raw:
            mark(tx.connection, package.id, state=State.UNREAD, readings=0, fault=None)
            wake(tx.connection)
        case _:
            raise UserError("outgoing.moved_on")
    return True


def refuse(request: PageRequest) -> Response:
    def work(tx: Change) -> bool:
        ground = request.form.get("ground")
        named = text("vi", f"exchange.ground_{ground}") if ground in GROUNDS[:-1] else ""
        if not (reason := ". ".join(filter(None, (named, read_remark(request, "reason"))))):
            raise UserError("outgoing.reason_needed")
        decisions.refuse(tx, _get_package(tx.connection, request, state=State.WAITING), reason)
        return True

    if not request.form:
        return page(request, None, "exchange/refuse.html")
    try:
        run_idempotent(request, work)
    except UserError as error:
        return page(request, error, "exchange/refuse.html")
    return request.redirect(request.user.path.rpartition("/")[0])


def keep(request: PageRequest) -> Response:
    def do(tx: Change, why: str) -> None:
        package = _get_package(tx.connection, request, recall=StatusCode.RECALL_ASKED)
        send_status(tx, package, StatusCode.RECALL_REFUSED, why)

    return confirm_action(request, "exchange.keep", _read(request).subject, do)


def erase(request: PageRequest) -> Response:
    def do(tx: Change, _: str) -> None:
        package = _get_package(tx.connection, request, incoming=None)
        if package.state == State.UNREAD:
            raise UserError("outgoing.moved_on")
        (decisions.refuse_secret if package.state == State.WAITING else erase_package)(tx, package)

    return confirm_action(request, "exchange.erase", _read(request).subject, do, needs_reason=False)


def raw(request: PageRequest) -> Response:
    package = _read(request)
    if not package.raw or package.state == State.UNREAD:  # nobody knows yet whether it is secret
        raise NotFound
    if package.fault and package.fault["key"] == viruses.INFECTED:
        raise UserError(viruses.INFECTED, **package.fault["facts"])
    return send_file(request, package.raw, f"{package.id}.edxml")


def file(request: PageRequest) -> Response:
    """Hand out an enclosure, or with `?page=` the picture of one of its pages."""
    own = {"package": parse_id(request.path["id"]), "id": parse_id(request.path["file"])}
    with request.site.office.connect() as connection:
        row = connection.execute(select(enclosures).filter_by(**own)).first()
    if row and "page" not in request.query:
        return send_file(request, row.file, row.name)
    if not (
        row
        and row.report
        and 0 < (number := parse_id(request.query["page"])) <= row.report["pages"]
    ):
        raise NotFound
    picture = make_file(
        any_page, read_stored_file(request.site.auth.settings, row.file), number - 1
    )
    return download(request, picture, f"{number}.png", inline=True)


def _read(request: PageRequest) -> Row[Any]:
    with request.site.office.connect() as connection:
        return _get_package(connection, request)


def _get_package(connection: Connection, request: PageRequest, **still: object) -> Row[Any]:
    query = select(inbox).filter_by(id=parse_id(request.path["id"]), **still)
    if package := connection.execute(query).first():
        return package
    raise UserError("outgoing.moved_on") if still else NotFound()


def package_of_entry(request: PageRequest, subject: str) -> Row[Any] | None:
    """Return the package in which an entry of the incoming register arrived."""
    entry = int(subject.removeprefix("document:"))
    with request.site.office.connect() as connection:
        return connection.execute(select(inbox).filter_by(incoming=entry)).first()

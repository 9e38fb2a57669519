"""The page of a package that has arrived, and the clerk's actions on it."""

from typing import Any

from sqlalchemy import Connection, func, select
from starlette.responses import Response

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.confirm import confirm_action, read_remark
from office.kit.database.records import fetch_first
from office.kit.download import download, make_file
from office.kit.files import viruses
from office.kit.files.content import read_stored_file, send_file
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.rights import actor
from office.kit.rights.bodies import Body
from office.kit.rights.tables import unit
from office.kit.subjects import Subject
from office.papers.exchange import decisions
from office.papers.exchange.edxml.statuses import StatusCode
from office.papers.exchange.erasure import erase_package
from office.papers.exchange.findings import GROUNDS, findings_on
from office.papers.exchange.outbox import send_status, update_package, wake
from office.papers.exchange.overview import WAITING, link_of
from office.papers.exchange.store import find_incoming, list_enclosures
from office.papers.exchange.tables import Enclosure, InboxMessage, State, enclosures, inbox
from office.papers.incoming import book
from office.papers.incoming.tables import incoming
from office.papers.outgoing.store import find_paper
from office.papers.signing.preview import any_page


def page(
    request: PageRequest, refusal: UserError | None = None, template: str = "exchange/in.html"
) -> Response:
    today = localtime(request.now).date()
    package = _get_package(request.db, request)
    files = list_enclosures(request.db, package.id)
    values: dict[str, Any] = _proposal(request.db, package, request.now) | {
        "findings": findings_on(request.db, package, files, request.user.language),
        "queue": request.db.scalars(WAITING.with_only_columns(inbox.c.id)).all(),
        "superseded": decisions.superseded(request.db, package, today),
        "entered": request.db.scalar(select(incoming.c.serial).filter_by(id=package.incoming)),
        "serial": book.next_serial(request.db, today.year),
        "doubt": book.clock_doubt(request.db, today),
        "link": link_of(request.db),
    }
    closing = list(values["superseded"]) if package.state == State.WAITING else []
    if package.recall == StatusCode.RECALL_ASKED:
        closing.append(package)
    values |= {
        "subjects": [f"document:{closed.incoming}" for closed in closing if closed.incoming],
        "package": package,
        "files": files,
        "today": today,
        "grounds": GROUNDS,
        "typed": request.form,
    }
    return render(request, template, refusal=refusal, **values)


def _proposal(connection: Connection, package: InboxMessage, now: int) -> dict[str, Any]:
    """Return the template values that propose a unit to handle a document.

    A reply goes to the unit that wrote our paper. Another document with a deadline goes to the
    office.
    """
    units = _units(connection, now)
    answered = find_paper(connection, package.answers) if package.answers else None
    authors = (
        [post.unit for post in actor(connection, answered.owner, now).posts] if answered else []
    )
    candidates = (*authors, *(units if package.due else ()))
    proposed = next((id for id in candidates if id in units), None)
    return {"units": units, "proposed": proposed, "answered": answered}


def _units(connection: Connection, now: int) -> dict[int, str]:
    """Return the names, by id, of the units that can handle a document, the office first."""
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
            decisions.agree_to_recall(tx, package)
        case "aside", State.UNREADABLE:
            update_package(tx.connection, package.id, state=State.ASIDE, decided_by=tx.by.actor)
        case "reread", State.UNREADABLE | State.ASIDE if package.raw:
            update_package(tx.connection, package.id, state=State.UNREAD, readings=0, fault=None)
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


def decline_recall(request: PageRequest) -> Response:
    def decline(tx: Change, reason: str) -> None:
        package = _get_package(tx.connection, request, recall=StatusCode.RECALL_ASKED)
        send_status(tx, package, StatusCode.RECALL_REFUSED, reason)

    return confirm_action(request, "exchange.keep", _load_package(request).subject, decline)


def erase(request: PageRequest) -> Response:
    """Ask for confirmation, then erase a package that is not in the register as a state secret."""

    def erase_secret(tx: Change, _: str) -> None:
        package = _get_package(tx.connection, request, incoming=None)
        if package.state == State.UNREAD:
            raise UserError("outgoing.moved_on")
        (decisions.refuse_secret if package.state == State.WAITING else erase_package)(tx, package)

    return confirm_action(
        request, "exchange.erase", _load_package(request).subject, erase_secret, needs_reason=False
    )


def download_package(request: PageRequest) -> Response:
    """Respond with the package's own bytes, unless it is unread, erased or infected."""
    package = _load_package(request)
    if not package.raw or package.state == State.UNREAD:  # nobody knows yet whether it is secret
        raise NotFound
    if package.fault and package.fault["key"] == viruses.INFECTED:
        raise UserError(viruses.INFECTED, **package.fault["facts"])
    return send_file(request, package.raw, f"{package.id}.edxml")


def file(request: PageRequest) -> Response:
    """Respond with an enclosure, or with `?page=` a picture of one of its pages."""
    ids = {"package": parse_id(request.path["id"]), "id": parse_id(request.path["file"])}
    enclosure = fetch_first(request.db, Enclosure, select(enclosures).filter_by(**ids))
    if enclosure and "page" not in request.query:
        return send_file(request, enclosure.file, enclosure.name)
    if not (enclosure and enclosure.report):
        raise NotFound
    if not 0 < (number := parse_id(request.query["page"])) <= enclosure.report["pages"]:
        raise NotFound
    picture = make_file(
        any_page, read_stored_file(request.site.auth.settings, enclosure.file), number - 1
    )
    return download(request, picture, f"{number}.png", inline=True)


def _load_package(request: PageRequest) -> InboxMessage:
    return _get_package(request.db, request)


def _get_package(connection: Connection, request: PageRequest, **expected: object) -> InboxMessage:
    """Return the path's package. Refuse if its columns no longer have the `expected` values."""
    if package := find_incoming(connection, id=parse_id(request.path["id"]), **expected):
        return package
    raise UserError("outgoing.moved_on") if expected else NotFound()


def package_of_entry(request: PageRequest, subject: str) -> InboxMessage | None:
    return find_incoming(request.db, incoming=Subject.parse(subject).id)

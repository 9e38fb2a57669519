"""The page where a clerk picks bodies from the axis's list, for the directory or for a paper.

The list is not copied into the directory: with every province's "Sở Tài chính" in it, that name
would mean none of them.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.catalogue import LANGUAGES
from hub.clock import localtime
from hub.errors import UserError
from office.exchange.axis_list import FETCH, LONGEST_NAME, NEW, FetchArgs, search
from office.exchange.levels import ALL_COMMUNES
from office.exchange.operations import hindrance
from office.exchange.organs.directory import Directory
from office.exchange.organs.forms import OrganForm
from office.exchange.organs.slice import ORGANS
from office.exchange.organs.tables import organs
from office.exchange.overview import SHOWN, link_of
from office.exchange.tables import listed
from office.kit.acts import run_idempotent, submission_key
from office.kit.formats import parse_id
from office.kit.jobs import enqueue
from office.kit.jobs.display import recent_jobs
from office.kit.rendering import render
from office.kit.rights import actor_of
from office.kit.shortcuts import or_404
from office.kit.tables.cells import tidy
from office.outgoing.queries import hidden
from office.outgoing.recipients import add_recipients, deliveries_of
from office.outgoing.tables import outgoing

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change


def page(request: PageRequest, refusal: UserError | None = None) -> Response:
    asked = tidy(request.query.get("q", "")[:LONGEST_NAME])
    with request.site.office.connect() as connection:
        paper = _paper(connection, request)
        values: dict[str, Any] = {
            "jobs": recent_jobs(connection, request, [FETCH]),  # first: it may end meanwhile
            "link": link_of(connection),
            "unknown": [] if paper else _unknown(connection, request),
        }
        known = Directory(connection, request.today).search(asked) if paper else []
        new, count = search(connection, asked, SHOWN)
    found = [{"superior": "", **row._asdict()} for row in [*known, *new][:SHOWN]]
    values |= {"paper": paper, "new": found, "count": len(known) + count}
    values |= {"asked": asked, "set_up": request.site.auth.settings.exchanges, "refusal": refusal}
    return render(request, "exchange/bodies.html", **values)


def _paper(connection: Connection, request: PageRequest) -> Row[Any] | None:
    """Return the paper for which recipients are picked, if any."""
    if "paper" not in request.query:
        return None
    query = select(outgoing).filter_by(id=parse_id(request.query["paper"]))
    paper = or_404(connection.execute(query.where(~hidden(request))).first())
    if hindered := hindrance(connection, paper):
        raise hindered
    return paper


def _unknown(connection: Connection, request: PageRequest) -> Sequence[Row[Any]]:
    """Return the bodies in force that the axis lacks, each with an identifier it may have now."""
    today = localtime(request.now).date()
    days = (func.coalesce(column, today) for column in organs.c["first_day", "last_day"])
    only = select(func.min(listed.c.code)).where(NEW).having(func.count() == 1)
    likely = func.coalesce(
        only.where(listed.c.former_code == organs.c.code).scalar_subquery(),
        only.where(listed.c.name == organs.c.name).scalar_subquery(),
    )
    lacking = select(organs, likely.label("likely")).where(next(days) <= today, next(days) >= today)
    lacking = lacking.where(~select(listed).where(listed.c.code == organs.c.code).exists())
    return connection.execute(lacking.order_by(organs.c.name_order).limit(SHOWN)).all()


def act(request: PageRequest) -> Response:
    try:
        run_idempotent(request, lambda tx: _act(tx, request))
    except UserError as error:
        return page(request, error)
    if "paper" in request.query and request.form.get("act") in ("add", "communes"):
        return request.redirect(f"/office/outgoing/{parse_id(request.query['paper'])}")
    return request.redirect(_back(request))


def _back(request: PageRequest) -> str:
    """The page loads itself anew once a job's result leads to its own address."""
    paper = f"paper={parse_id(request.query['paper'])}&" if "paper" in request.query else ""
    return f"{request.user.path}?{paper}done={submission_key(request)}"


def _act(tx: Change, request: PageRequest) -> bool:
    if request.form.get("act") == "add":
        _add(tx, request)
    elif request.form.get("act") == "communes":
        add_recipients(tx, or_404(_paper(tx.connection, request)).id, [ALL_COMMUNES])
    elif "adopt" in request.form:
        _adopt(tx, request)
    else:
        enqueue(tx.connection, FETCH, FetchArgs(_back(request)), owner=tx.by.actor)
    return True


def _add(tx: Change, request: PageRequest) -> None:
    codes = request.form_lists.get("code", ())
    paper = _paper(tx.connection, request)
    ticked = select(listed).where(NEW, listed.c.code.in_(codes)).order_by(listed.c.code)
    rows = tx.connection.execute(ticked).all()
    if not (rows or (paper and codes)):
        raise UserError("exchange.list_tick")
    for row in rows:
        form = OrganForm(LANGUAGES[0], _entry(Directory(tx.connection, request.today), row))
        ORGANS.add(tx, actor_of(request), form.data)
    if paper:
        _address(tx, paper.id, Directory(tx.connection, request.today), codes)


def _entry(directory: Directory, body: Row[Any]) -> dict[str, str]:
    """A new body takes neither a name nor an identifier from one in the directory."""
    name = body.name
    for detail in filter(None, (body.superior, body.code)):
        if directory.meant_by(name) or len(name) > LONGEST_NAME:
            name = f"{body.name[: LONGEST_NAME - len(body.code) - 3]} ({detail})"
    former_code = "" if directory.name_of(body.former_code) else body.former_code
    return {"name": name, "code": body.code, "former_code": former_code}


def _address(tx: Change, paper: int, directory: Directory, codes: Sequence[str]) -> None:
    """Add the bodies that none of the paper's recipients means yet."""
    if not all(map(directory.name_of, codes)):
        raise UserError("outgoing.moved_on")
    lines = deliveries_of(tx.connection, [paper])[paper]
    meant = {code for line in lines for code in directory.meant_by(line.name)}
    add_recipients(tx, paper, map(directory.line_for, sorted(set(codes) - meant)))


def _adopt(tx: Change, request: PageRequest) -> None:
    """Give a body the identifier that the clerk was shown; ours becomes its old one."""
    offered = {
        f"{row.id} {row.likely}": row for row in _unknown(tx.connection, request) if row.likely
    }
    if (body := offered.get(request.form["adopt"])) is None:
        raise UserError("outgoing.moved_on")
    ORGANS.update(tx, body._mapping, {"code": body.likely, "former_code": body.code})

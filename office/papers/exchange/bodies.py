"""The page where a clerk picks bodies from the axis's list, for the directory or for a paper.

The list is not copied into the directory: with every province's "Sở Tài chính" in it, that name
would mean none of them.
"""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import Connection, func, select
from starlette.responses import Response

from hub.catalogue import LANGUAGES
from hub.clock import localtime
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent, submission_key
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.formats import parse_id
from office.kit.jobs import enqueue
from office.kit.jobs.display import recent_jobs
from office.kit.rendering import render
from office.kit.rights import actor_of
from office.kit.shortcuts import or_404
from office.kit.tabular.cells import tidy
from office.papers.exchange.axis_list import (
    FETCH,
    LONGEST_NAME,
    NOT_IN_DIRECTORY,
    FetchArgs,
    search,
)
from office.papers.exchange.levels import ALL_COMMUNES
from office.papers.exchange.operations import why_not_sendable
from office.papers.exchange.organs.directory import Directory
from office.papers.exchange.organs.forms import OrganForm
from office.papers.exchange.organs.slice import ORGANS
from office.papers.exchange.organs.tables import DirectoryEntry, organs
from office.papers.exchange.overview import SHOWN, link_of
from office.papers.exchange.tables import ListedBody, listed
from office.papers.outgoing.queries import hidden
from office.papers.outgoing.recipients import add_recipients, recipients_of
from office.papers.outgoing.store import find_paper
from office.papers.outgoing.tables import OutgoingPaper


class _UnlistedBody(DirectoryEntry, frozen=True):
    likely: str | None  # the identifier under which the axis probably lists it now


def page(request: PageRequest, refusal: UserError | None = None) -> Response:
    asked = tidy(request.query.get("q", "")[:LONGEST_NAME])
    paper = _chosen_paper(request.db, request)
    values: dict[str, Any] = {
        "jobs": recent_jobs(request.db, request, [FETCH]),  # first: it may end meanwhile
        "link": link_of(request.db),
        "unknown": [] if paper else _unlisted_bodies(request.db, request),
    }
    known = Directory(request.db, request.today).search(asked) if paper else []
    new, count = search(request.db, asked, SHOWN)
    found = [{"superior": "", **body.as_dict()} for body in [*known, *new][:SHOWN]]
    values |= {"paper": paper, "new": found, "count": len(known) + count}
    values |= {"asked": asked, "set_up": request.site.auth.settings.exchanges, "refusal": refusal}
    return render(request, "exchange/bodies.html", **values)


def _chosen_paper(connection: Connection, request: PageRequest) -> OutgoingPaper | None:
    if "paper" not in request.query:
        return None
    paper = or_404(find_paper(connection, parse_id(request.query["paper"]), ~hidden(request)))
    if hindered := why_not_sendable(connection, paper):
        raise hindered
    return paper


def _unlisted_bodies(connection: Connection, request: PageRequest) -> list[_UnlistedBody]:
    """Return the bodies in force that the axis lacks, each with an identifier it may have now."""
    today = localtime(request.now).date()
    first, last = (func.coalesce(day, today) for day in organs.c["first_day", "last_day"])
    only = select(func.min(listed.c.code)).where(NOT_IN_DIRECTORY).having(func.count() == 1)
    likely = func.coalesce(
        only.where(listed.c.former_code == organs.c.code).scalar_subquery(),
        only.where(listed.c.name == organs.c.name).scalar_subquery(),
    )
    lacking = select(organs, likely.label("likely")).where(first <= today, last >= today)
    lacking = lacking.where(~select(listed).where(listed.c.code == organs.c.code).exists())
    return fetch_all(connection, _UnlistedBody, lacking.order_by(organs.c.name_order).limit(SHOWN))


def act(request: PageRequest) -> Response:
    try:
        run_idempotent(request, lambda tx: _act(tx, request))
    except UserError as error:
        return page(request, error)
    if "paper" in request.query and request.form.get("act") in ("add", "communes"):
        return request.redirect(f"/office/outgoing/{parse_id(request.query['paper'])}")
    return request.redirect(_return_path(request))


def _return_path(request: PageRequest) -> str:
    """Return this page's address after an action. It reloads when a job's result leads there."""
    paper = f"paper={parse_id(request.query['paper'])}&" if "paper" in request.query else ""
    return f"{request.user.path}?{paper}done={submission_key(request)}"


def _act(tx: Change, request: PageRequest) -> bool:
    if request.form.get("act") == "add":
        _add(tx, request)
    elif request.form.get("act") == "communes":
        add_recipients(tx, or_404(_chosen_paper(tx.connection, request)).id, [ALL_COMMUNES])
    elif "adopt" in request.form:
        _adopt(tx, request)
    else:
        enqueue(tx.connection, FETCH, FetchArgs(_return_path(request)), owner=tx.by.actor)
    return True


def _add(tx: Change, request: PageRequest) -> None:
    """Add the ticked bodies to the directory, and to the paper's recipients if there is one."""
    codes = request.form_lists.get("code", ())
    paper = _chosen_paper(tx.connection, request)
    ticked = (
        select(listed).where(NOT_IN_DIRECTORY, listed.c.code.in_(codes)).order_by(listed.c.code)
    )
    bodies = fetch_all(tx.connection, ListedBody, ticked)
    if not (bodies or (paper and codes)):
        raise UserError("exchange.list_tick")
    for body in bodies:
        form = OrganForm(
            LANGUAGES[0], _directory_values(Directory(tx.connection, request.today), body)
        )
        ORGANS.add(tx, actor_of(request), form.data)
    if paper:
        _add_to_paper(tx, paper.id, Directory(tx.connection, request.today), codes)


def _directory_values(directory: Directory, body: ListedBody) -> dict[str, str]:
    """Return the form values with which a listed body enters the directory.

    It takes no name or identifier from a body that is already there: its name gets its superior or
    its code in brackets instead.
    """
    name = body.name
    for detail in filter(None, (body.superior, body.code)):
        if directory.meant_by(name) or len(name) > LONGEST_NAME:
            name = f"{body.name[: LONGEST_NAME - len(body.code) - 3]} ({detail})"
    former_code = "" if directory.name_of(body.former_code) else body.former_code
    return {"name": name, "code": body.code, "former_code": former_code}


def _add_to_paper(tx: Change, paper: int, directory: Directory, codes: Sequence[str]) -> None:
    """Add these bodies to a paper's recipients, unless one of its lines means them already."""
    if not all(map(directory.name_of, codes)):
        raise UserError("outgoing.moved_on")
    lines = recipients_of(tx.connection, paper)
    meant = {code for line in lines for code in directory.meant_by(line.name)}
    add_recipients(tx, paper, map(directory.line_for, sorted(set(codes) - meant)))


def _adopt(tx: Change, request: PageRequest) -> None:
    """Give a directory entry the identifier under which the axis probably lists it now.

    Its present one is kept as the former. The form's `adopt` is "<entry id> <identifier>"; it is
    refused unless the page would still suggest that pair.
    """
    offered = {
        f"{entry.id} {entry.likely}": entry
        for entry in _unlisted_bodies(tx.connection, request)
        if entry.likely
    }
    if (body := offered.get(request.form["adopt"])) is None:
        raise UserError("outgoing.moved_on")
    row = tx.connection.execute(select(organs).filter_by(id=body.id)).mappings().one()
    ORGANS.update(tx, row, {"code": body.likely, "former_code": body.code})

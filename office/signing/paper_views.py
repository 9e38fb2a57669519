"""A paper's addresses. They lead to the page on which it was drafted, or else show it alone."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from msgspec.structs import asdict

from hub.errors import UserError
from hub.web.rendering import may_see
from hub.web.requests import error_status
from office.kit.council.workspace import call_in_workspace
from office.kit.formats import parse_id
from office.kit.registry import active_slices
from office.kit.rendering import render
from office.kit.shortcuts import or_404
from office.outgoing.operations import STANDING, State
from office.outgoing.paper import run_step
from office.outgoing.queries import get_paper
from office.outgoing.series import workspace_of
from office.registers.books import OUT
from office.signing.issuing import RefusedRequest, load_issuing
from office.signing.papers import paper_of

if TYPE_CHECKING:
    from sqlalchemy import Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest


def for_signer(request: PageRequest) -> Response:
    return _show(request, paper_of(request, request.path["id"]).row)


def from_register(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        row = get_paper(connection, request)
    return _show(request, row)


def act(request: PageRequest) -> Response:
    try:
        run_step(request)
    except UserError as error:
        return from_register(RefusedRequest(**asdict(request), refusal=error, typed=request.form))
    return request.redirect(f"{OUT}/{parse_id(request.path['id'])}")


def _show(request: PageRequest, row: Row[Any]) -> Response:
    if path := _drafting_page(request, row):
        if not isinstance(request, RefusedRequest):
            return request.redirect(path)
        with suppress(UserError):  # that page's own trouble must not hide the refusal
            response = or_404(request.site.pages.serve)(request, path)
            if response.status_code == 200:
                response.status_code = error_status(request.refusal)
                return response
    issuing = or_404(load_issuing(request, row.id))
    values = {"issuing": issuing, "source_link": _source_link(request, row)}
    return render(request, "signing/paper.html", refusal=issuing.refusal, **values)


def _source_link(request: PageRequest, row: Row[Any]) -> str:
    """Return the paper's link to its matter, unless the module says that the user has lost it."""
    rule = request.site.pages.rule_for(urlsplit(row.link).path)
    if rule is None or not may_see(request.site, request.user, row.link):
        return ""
    for entry in active_slices():
        if entry.paper_page and any(page.path == rule.path for page in entry.pages):
            path = call_in_workspace(workspace_of(row.series), entry.paper_page, request, row)
            return str(row.link) if path else ""
    return str(row.link)


def _drafting_page(request: PageRequest, row: Row[Any]) -> str | None:
    if row.state not in (State.ENTERED, *STANDING):  # that page has gone on to the next edition
        return None
    hooks = (entry.paper_page for entry in active_slices() if entry.paper_page)
    paths = (call_in_workspace(workspace_of(row.series), hook, request, row) for hook in hooks)
    return next(
        (path for path in paths if path and may_see(request.site, request.user, path)), None
    )

"""Opens a paper: on the page where it was drafted if there is one, or else on its own.

Its drafting page belongs to the module (slice) whose matter it is about.
"""

from contextlib import suppress
from urllib.parse import urlsplit

from msgspec.structs import asdict
from starlette.responses import Response

from hub.errors import UserError
from hub.web.rendering import may_see
from hub.web.requests import PageRequest, error_status
from office.kit.council.workspace import call_in_workspace
from office.kit.formats import parse_id
from office.kit.registry import active_slices, implementations_of
from office.kit.rendering import render
from office.kit.shortcuts import or_404
from office.papers.outgoing.hooks import PAPER_PAGE
from office.papers.outgoing.operations import STANDING, State
from office.papers.outgoing.paper import run_step
from office.papers.outgoing.queries import get_paper
from office.papers.outgoing.series import workspace_of
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.registers.books import OUT
from office.papers.signing.issuing import RefusedRequest, load_issuing
from office.papers.signing.papers import paper_of


def for_signer(request: PageRequest) -> Response:
    return _show(request, paper_of(request, request.path["id"]).row)


def from_register(request: PageRequest) -> Response:
    paper = get_paper(request.db, request)
    return _show(request, paper)


def act(request: PageRequest) -> Response:
    """Run one of the register's steps. If it is refused, show the paper again with the reason."""
    try:
        run_step(request)
    except UserError as error:
        return from_register(RefusedRequest(**asdict(request), refusal=error, typed=request.form))
    return request.redirect(f"{OUT}/{parse_id(request.path['id'])}")


def _show(request: PageRequest, paper: OutgoingPaper) -> Response:
    """Redirect to the paper's drafting page, or show the paper alone.

    A refusal is shown on the drafting page directly, without a redirect.
    """
    if path := _drafting_page(request, paper):
        if not isinstance(request, RefusedRequest):
            return request.redirect(path)
        with suppress(UserError):  # that page's own trouble must not hide the refusal
            response = or_404(request.site.pages.serve)(request, path)
            if response.status_code == 200:
                response.status_code = error_status(request.refusal)
                return response
    issuing = or_404(load_issuing(request, paper.id))
    values = {"issuing": issuing, "source_link": _source_link(request, paper)}
    return render(request, "signing/paper.html", refusal=issuing.refusal, **values)


def _source_link(request: PageRequest, paper: OutgoingPaper) -> str:
    """Return the link to the paper's matter, or "" if the user may not open that any more."""
    rule = request.site.pages.rule_for(urlsplit(paper.link).path)
    if rule is None or not may_see(request.site, request.user, paper.link):
        return ""
    owners = (it for it in active_slices() if any(page.path == rule.path for page in it.pages))
    for hook in implementations_of(PAPER_PAGE, owners):
        path = call_in_workspace(workspace_of(paper.series), hook, request, paper)
        return paper.link if path else ""
    return paper.link


def _drafting_page(request: PageRequest, paper: OutgoingPaper) -> str | None:
    """Return the address of the slice's page that shows this paper to the user, or None."""
    if paper.state not in (State.ENTERED, *STANDING):  # that page has gone on to the next edition
        return None
    hooks = implementations_of(PAPER_PAGE)
    paths = (call_in_workspace(workspace_of(paper.series), hook, request, paper) for hook in hooks)
    return next(
        (path for path in paths if path and may_see(request.site, request.user, path)), None
    )

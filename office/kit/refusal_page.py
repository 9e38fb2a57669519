"""Show a `UserError` that no handler has caught, with a link back to the user's work."""

from pathlib import PurePosixPath

from starlette.responses import Response

from hub.auth.rights import grants_posts
from hub.errors import UserError
from hub.web.own_pages import find_own_page
from hub.web.rendering import may_see
from hub.web.requests import PageRequest, error_status
from office.kit.notices.inbox import NOTICE_CLOSED, has_notice
from office.kit.registry import pages
from office.kit.slice import Handler

# The reasons for which an import's preview is gone, each with its parameter in the path.
PREVIEW_GONE = {"office.upload_gone": "upload", "parts.draft_gone": "draft"}


def explain_lost_page(handler: Handler, request: PageRequest) -> Response:
    """Run a handler, and say why if an import's preview or a notice's page is gone."""
    try:
        return handler(request)
    except UserError as error:
        if error.reason in PREVIEW_GONE:
            return render_refusal(request, error)
        if error_status(error) in (403, 404) and (target := _page_instead(request)):
            return request.redirect(target)
        raise


def _page_instead(request: PageRequest) -> str | None:
    """Return where to redirect a user who was refused a page, or None.

    Somebody with a PIN goes to their own page for the matter. Somebody who has a notice that leads
    here is told that its page is gone.
    """
    # A meeting's leader passes the guard with a PIN, but reads only that meeting's rows.
    if request.user.session and not grants_posts(request.session):
        return find_own_page(request.site, request.user)
    return NOTICE_CLOSED if _was_notified_of(request) else None


def _was_notified_of(request: PageRequest) -> bool:
    user = request.user
    if not user.path.startswith("/office/") or not may_see(request.site, user, NOTICE_CLOSED):
        return False
    return has_notice(request.db, request.session.person, user.path)


def render_refusal(request: PageRequest, error: UserError, origin: str = "") -> Response:
    """Show an error on a page of its own, with a link back to `origin` or a page above it."""
    if preview := request.path.get(PREVIEW_GONE.get(error.reason, "")):
        origin = request.user.path.rpartition(f"/{preview}")[0]
    way_back = nearest_page(request, origin)
    return request.render("refused.html", error_status(error), refusal=error, way_back=way_back)


def nearest_page(request: PageRequest, url: str) -> str:
    """Return the URL, or its closest parent that a link can open. Some paths take only a POST."""
    readable = {page.path for page in pages() if page.get}
    for candidate in (url, *map(str, PurePosixPath(url.partition("?")[0]).parents)):
        rule = request.site.pages.rule_for(candidate.partition("?")[0])
        if rule and rule.path in readable and may_see(request.site, request.user, candidate):
            return candidate
    return "/"

"""Render templates in the user's language, and attach pending cookies to responses."""

import re
import sys
from collections.abc import Callable
from functools import cache, partial
from html import unescape
from pathlib import Path
from typing import NamedTuple
from urllib.parse import urlsplit

from jinja2 import BaseLoader, Environment, PackageLoader, StrictUndefined
from markupsafe import Markup, escape
from msgspec.structs import replace
from starlette.responses import HTMLResponse, Response

from hub.auth.posts import DELEGATION_POSTS
from hub.auth.service import Door
from hub.catalogue import LANGUAGES, catalogue, text
from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.rules.grounds import BEHIND
from hub.meeting.rules.rule_table import cited
from hub.meeting.sitting.namesakes import with_apart
from hub.meeting.state.meeting import Meeting
from hub.web.access import SESSION_PAGES, SITTING_PATHS, STAFF_DOOR
from hub.web.page_owner import Owner, owner_of
from hub.web.static_files import content_hash
from hub.web.user_agents import browser_name
from hub.web.users import Site, User, csrf_token, opens_for_leader, page_exists
from hub.web.whitespace import ExplicitWhitespace

_OWN_LINK = re.compile(r'<a\b[^>]*? href="(?P<path>/(?!/)[^"]*)"[^>]*>(?P<text>.*?)</a>', re.DOTALL)


class RuleCitation(NamedTuple):
    """The rule behind a refusal: its text key, and the council's citation or the key of ours."""

    rule: str
    own: str
    citation: str
    since: str


STATIC = Path(__file__).parent / "static"
STYLE = Path(__file__).parent.parent / "client" / "style"


def render_page(
    site: Site, user: User, /, template: str, status: int = 200, **values: object
) -> Response:
    """Render one of the hub's own templates as a response."""
    html = render_to_string(templates(), f"doors/{template}", site, user, **values)
    return with_cookies(site, user, HTMLResponse(html, status))


def render_to_string(
    environment: Environment, template: str, site: Site, user: User, /, **values: object
) -> str:
    """Render a template with the context that every page has."""
    return environment.get_template(template).render(
        values,
        site=site,
        current_user=user,
        t=partial(text, user.language),
        for_record=partial(text, LANGUAGES[0]),  # a suggested value that is stored
        token=csrf_token(site, user),
        file=static_url,
        owner_script=lambda: owner_script(owner_of(site, user)),
        moment=format_timestamp,
        may_see=partial(may_see, site),
        may_open=partial(may_see, site, user),
        distinct_name=lambda person, name: with_apart(site.council_session(), person, name),
        named=partial(translate_name, user.language),
        detail=partial(format_audit_detail, user.language),
        reason=partial(error_message, user.language),
        behind=partial(rule_behind, site),
        council=site.council(),
        unreal=site.mark(),
    )


def owner_script(owner: Owner) -> Markup:
    """Return the element for `page-owner.ts`, which must be a page's first deferred script."""
    element = '<script src="{}" data-owner="{}" data-door="{}" data-sign-in="{}" defer></script>'
    return Markup(element).format(static_url("bundle/page-owner.js"), *owner)


def error_message(language: str, error: UserError) -> str:
    """Translate an error. A reason without a prefix belongs to the `refusals` catalogue."""
    key = error.reason if "." in error.reason else f"refusals.{error.reason}"
    return text(language, key, **error.values)


def rule_behind(
    site: Site, error: UserError, meeting: Meeting | None = None
) -> RuleCitation | None:
    """Return the rule behind a refusal and its citation, if there is one."""
    ground = BEHIND.get(error.reason)
    if ground is None:
        return None
    line = cited(meeting or site.at_hand(), ground)
    since = "/".join(reversed(line.effective_from.split("-")))
    return RuleCitation(
        f"rules.why.{ground}", line.own.text if line.own else "", line.citation, since
    )


def may_see(site: Site, user: User, path: str) -> bool:
    """Return whether to show the user a link, given as a URL or a path pattern."""
    rule = site.pages.rules.get(path) or site.pages.rule_for(urlsplit(path).path)
    if rule is None or rule.path in site.pages.routes_off():
        return False
    session = rule.session_in(urlsplit(path).path) if "{session" in rule.path else 0
    if "{session}" in path and (current_rule := site.pages.rule_for(user.path)):
        # Fill the pattern with the current page's session.
        session = current_rule.session_in(user.path)
    if session and session in site.sessions.schedule().deleted:
        return False
    at_seat = user.session is not None and user.session.door is Door.SEAT
    if at_seat and rule.doors == STAFF_DOOR and not opens_for_leader(site, user, rule, session):
        return False
    if session and rule.path.startswith(SESSION_PAGES):
        user = replace(user, roles=frozenset())  # only the roles in that session count
    elif user.unlisted_roles and (session or rule.path.startswith(SITTING_PATHS)):
        user = replace(user, roles=user.roles - user.unlisted_roles)
    allowed = rule.allowed
    if isinstance(allowed, frozenset) and _opens_for_council(user, path):
        allowed = type(allowed)(allowed - DELEGATION_POSTS)  # they count for the delegation's rows
    return user.may(allowed, session) and page_exists(site, user, rule, session)


def _opens_for_council(user: User, path: str) -> bool:
    """Return whether a link can open only in the council's workspace.

    That is so if its query names the council. On a page in the council's workspace, it is also so
    for a link below the page's own row, and for one that adds a row.
    """
    route, _, query = path.partition("?")
    if "workspace=council" in query.split("&"):
        return True
    if user.workspaces[:1] != ("council",):
        return False
    is_below_row = len(user.workspaces) == 1 and route.startswith(f"{user.path}/")
    return is_below_row or adds_row(route)


def adds_row(path: str) -> bool:
    """Return whether a path leads to a form that adds rows, in the workspace that links to it."""
    return path.endswith(("/new", "/import"))


def translate_name(language: str, kind: str, name: str) -> str:
    """Translate the name of a role, a door, an audit action or the like."""
    return text(language, f"doors.{kind}_{name}")


def format_audit_detail(language: str, name: str, value: object) -> str:
    """Translate one detail of an audit entry, falling back to the raw name and value."""
    texts = catalogue(language)
    label = texts.get(f"doors.detail_{name}", name)
    if name.endswith("_at") and isinstance(value, int):
        value = format_timestamp(value)
    translated = (
        texts.get(str(value)) or texts.get(f"doors.detail_{name}_{value}".lower()) or str(value)
    )
    return f"{label}: {translated}"


def with_cookies(site: Site, user: User, response: Response) -> Response:
    """Set the user's pending cookies on a response."""
    for cookie in user.cookies:
        response.set_cookie(
            cookie.name,
            cookie.value,
            max_age=cookie.seconds,
            path="/",
            secure=site.auth.settings.secure,
            httponly=cookie.http_only,
            samesite="strict",
        )
    return response


def format_timestamp(at: int) -> str:
    """Format a timestamp in the hall's time zone."""
    local = localtime(at)
    return f"{local:%H:%M:%S} {local:%d/%m/%Y}"


@cache
def static_url(name: str) -> str:
    """Return a static file's URL with a content hash, so that browsers can cache it."""
    paths = (folder / name for folder in (STATIC, STYLE) if (folder / name).exists())
    return f"/static/doors/{name}?{content_hash(next(paths))}"


@cache
def templates() -> Environment:
    """Return the Jinja environment of the hub's own pages."""
    return create_environment(PackageLoader("hub.web"))


def create_environment(loader: BaseLoader) -> Environment:
    """Create a Jinja environment with autoescaping and strict undefined variables."""
    environment = Environment(
        loader=loader,
        autoescape=True,
        undefined=StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
        extensions=[ExplicitWhitespace],
        auto_reload=sys.flags.dev_mode,  # it looks at twenty files for one page
        cache_size=-1,  # the office has nearly as many templates as Jinja would keep
    )
    environment.filters["links_only_if"] = links_only_if
    environment.filters["browser_name"] = browser_name
    return environment


def links_only_if(markup: Markup, opens: Callable[[str], bool]) -> Markup:
    """Replace each link to a path that would not open with its text."""

    def checked(link: re.Match[str]) -> str:
        return link[0] if opens(unescape(link["path"])) else link["text"]

    return Markup(_OWN_LINK.sub(checked, escape(markup)))

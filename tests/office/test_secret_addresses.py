"""The security page lists every address that carries a key, and the audit log keeps none."""

import re
from pathlib import Path

import pytest

from hub.auth import sessions
from hub.auth.audit import AuditAction
from hub.auth.service import Door
from hub.web.access import Everyone
from hub.web.denials import audit_denial
from hub.web.users import User
from office.routes import page_table
from portal.application import pages
from tests.hub.auth.hall import HA

PAGE = Path(__file__).parents[2] / "docs/operate/security.md"
PARAMETER = re.compile(r"\{(\w+)[^}]*\}")
# The parameters that are no secret, by an address's first part. Any other belongs on the page.
PUBLIC = {
    "hub": {"static": "path", "help": "page"},
    "portal": {
        **dict.fromkeys(("conclusions", "delegates", "meetings", "petitions"), "key"),
        **dict.fromkeys(("promises", "resolutions", "schedule"), "key"),
        **dict.fromkeys(("news", "pages"), "slug key file"),
        **dict.fromkeys(("evidence", "map"), "digest"),
        "api": "work id other",
        "broadcast": "seat run mode name",
        "data": "session vote sitting key",
        "drafts": "id part",
        "feedback": "code id commune",
        "feeds": "words key place",
        "open311": "format code other",
        "sessions": "session document speech vote",
        "static": "part file",
    },
}


def open_routes(server: str) -> set[str]:
    """Return the routes with a parameter that answer without an account."""
    if server == "portal":
        paths = [page.path for page in pages()]
    else:
        rules = page_table().rules.values()
        paths = [rule.path for rule in rules if isinstance(rule.allowed, Everyone)]
    return set(filter(PARAMETER.search, paths))


def listed(server: str) -> set[str]:
    table = PAGE.read_text().partition(f"| Address on the {server} |")[2].partition("\n\n")[0]
    return set(re.findall(r"^\| `([^`?]+)", table, re.MULTILINE))


def is_below(route: str, address: str) -> bool:
    return f"{PARAMETER.sub('…', route)}/".startswith(f"{address}/")


def is_public(server: str, route: str) -> bool:
    return set(PARAMETER.findall(route)) <= set(PUBLIC[server].get(route.split("/")[1], "").split())


@pytest.mark.parametrize("server", PUBLIC)
def test_the_page_lists_exactly_the_addresses_that_carry_a_key(server):
    routes, addresses = open_routes(server), listed(server)
    unlisted = {route for route in routes if not any(is_below(route, it) for it in addresses)}
    assert {route for route in unlisted if not is_public(server, route)} == set()
    assert {it for it in addresses if not any(is_below(route, it) for route in routes)} == set()


def test_a_refused_address_is_logged_without_its_key(backoffice):
    keyed = {route for route in open_routes("hub") if not is_public("hub", route)}
    keyed |= {"/box/{session}/ballots/{election}", "/office/signing/plugin/{key}"}  # the same keys
    backoffice.signed_in(HA, Door.DESK)
    session = sessions.of_person(backoffice.doors, HA, backoffice.now)[0]
    browser = {"device": "", "address": "", "agent": "", "language": "vi", "theme": ""}
    for route in keyed:
        user = User(path=PARAMETER.sub("SECRET", route), session=session, **browser)
        audit_denial(backoffice.app.state.site, user)
    assert {entry.subject for entry in backoffice.audited(AuditAction.NOT_ALLOWED)} == keyed

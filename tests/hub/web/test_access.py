"""Every page against every role: what the table does not give, nobody gets."""

from collections import defaultdict
from functools import cache

import pytest
from starlette.routing import Route

from hub.auth import audit, pairing
from hub.auth.audit import AuditAction
from hub.auth.posts import Post, PostRole
from hub.auth.rights import ATTENDING, STAFF
from hub.auth.service import Door
from hub.meeting.people import Role
from hub.web import access as web_access
from hub.web.access import ANYBODY, FILES
from office.council.accounts.slice import SLICE as ACCOUNTS
from tests.hub.auth.hall import HA
from tests.hub.web.guests import PAGES, PEOPLE, PLAIN, ROUTES, TABLE, House, every_path, with_x
from tests.office import access
from tests.support.failures import expects_error

pytestmark = pytest.mark.no_cover  # slow when traced, and other tests pass the same lines

SOMEBODY = tuple(role for role in Role if role is not Role.HUB)
# What each role reaches beyond the pages of everybody; written out by hand, against the table.
CREDENTIALS = {"/account/password", "/account/phone"}
OWN = {"/account", "/account/session", "/account/others", "/sign-out"} | CREDENTIALS
WATCH = {"/metrics", "/watch", "/watch/now"}
BOX = {"/box/x/ballots/x", "/box/x/envelopes/x"}
MEETINGS = {"/meetings", "/meetings/x", "/call/x", "/call/x/link"}
OF_THE_HUB: dict[Role, set[str]] = {
    Role.ADMINISTRATOR: WATCH,
    Role.PRESIDING: {"/desk"},
    Role.GROUP_SECRETARY: {"/desk"},
    Role.PRESIDIUM: {"/desk"},
    Role.SECRETARY: {"/desk", "/card"},
    Role.CLERK: {"/desk", "/card"},
    Role.TECHNICIAN: {"/desk", "/display", *WATCH},
    Role.DELEGATE: {"/tablet", *BOX},
    Role.INVITEE: {"/tablet"},
    Role.BEHALF: {"/tablet"},
    Role.ROOM_OPERATOR: {"/card", "/tablet"},
    Role.OBSERVER: {"/tablet"},
}
REACHES = {
    role: OWN
    | paths
    | (MEETINGS if paths & {"/desk", "/tablet"} else set())
    | ({"/desk/enrol"} if "/desk" in paths else set())
    | set(map(with_x, access.reached_by(role)))
    for role, paths in OF_THE_HUB.items()
}


def let_in(app: House, role: Role | PostRole, door: Door) -> set[str]:
    """Return the pages a person with this one role sees through this door."""
    app.roles[HA] = frozenset({role} if isinstance(role, Role) else ())
    app.posts[HA] = (Post(role, 1, HA),) if isinstance(role, PostRole) else ()
    guest = app.signed_in(HA, door)
    seen = set()
    for paths in same_rule():
        method = "GET" if answers_get(paths[0]) else "POST"
        if _sees(guest.browser.request(method, paths[0]), paths[0]):
            seen.update(paths)
    return seen


@cache
def same_rule() -> list[list[str]]:
    """Group the office's pages that name the same roles and doors, which is all the guard reads.

    One request then answers for a group. tests/office/test_routes.py asks each of the real pages.
    """
    groups = defaultdict(list)
    for path in closed():
        rule = TABLE.rule_for(path)
        is_stand_in = path.startswith("/office/") and rule.path in PLAIN
        groups[(rule.allowed, rule.doors) if is_stand_in else path].append(path)
    return list(groups.values())


def _sees(response, path: str) -> bool:
    """A page behind the guard answers by itself: found, refused (400), or no such row (404)."""
    status = response.status_code
    if status == 404 and (path in BOX or "{" in TABLE.rule_for(path).path):
        return True
    assert status in (200, 303, 400, 403), (path, status)
    return status in (200, 400)


@cache
def closed() -> list[str]:
    return [path for path in every_path() if not everybodys(path)]


def everybodys(path: str) -> bool:
    rule = TABLE.rule_for(path)
    assert rule is not None
    return rule.allowed in (ANYBODY, FILES)


@cache
def answers_get(path: str) -> bool:
    if any(with_x(page.path) == path and not page.get for page in (*ACCOUNTS.pages, *PEOPLE)):
        return False
    found = [route.methods or set() for route in ROUTES if route.path_regex.match(path)]
    return found == [] or any("GET" in methods for methods in found)


@pytest.mark.parametrize("role", REACHES)
def test_staffs_door_gives_each_role_its_pages(house: House, role: Role) -> None:
    assert let_in(house, role, Door.DESK) == REACHES[role]


@pytest.mark.parametrize("role", REACHES)
def test_seats_door_gives_no_staff_page_whatever_the_role(house: House, role: Role) -> None:
    wanted = {path for path in REACHES[role] if role in ATTENDING and path[:7] != "/office"}
    assert let_in(house, role, Door.SEAT) == wanted - CREDENTIALS


@pytest.mark.parametrize("role", PostRole)
def test_each_post_gives_its_pages(house: House, role: PostRole) -> None:
    assert let_in(house, role, Door.DESK) == OWN | set(map(with_x, access.reached_by(role)))


def test_a_post_gives_nothing_through_a_seats_door(house: House) -> None:
    assert let_in(house, PostRole.OFFICE_HEAD, Door.SEAT) == set()


def test_display_sees_only_the_display_and_what_is_presented(house: House) -> None:
    wall = pairing.make_display(house.doors, "Màn 1", "hall", house.now)
    guest = house.guest()
    guest.open(f"/in/{house.link_for(wall.id, door=Door.WALL)}")
    guest.send("/in")
    seen = {path for path in closed() if guest.browser.get(path).status_code == 200}
    # Behind the guard, the centre's own pages refuse a display that nobody has allowed.
    centre = {"/display/centre", "/display/centre/changes", "/display/centre/list"}
    assert seen == {"/display", "/shelf/presented/x/x", "/shelf/presented/x/x/words", *centre}


def test_nobody_sees_only_what_is_for_everybody(house: House) -> None:
    browser = house.guest().browser
    answers = {path: browser.get(path).status_code for path in closed()}
    assert set(answers.values()) == {303}


@pytest.mark.usefixtures("bundled")
def test_verifying_needs_no_sign_in(house: House) -> None:
    browser = house.guest().browser
    assert {browser.get(path).status_code for path in ("/verify", "/check", "/verify.mjs")} == {200}
    assert browser.get("/box/x/record/x").json() == {"reason": "box_no_record"}


def test_what_is_not_in_the_table_does_not_exist(house: House) -> None:
    house.app.router.routes.append(Route("/forgotten", lambda _: None))
    guest = house.signed_in(HA, Door.DESK)
    for path in ("/forgotten", "/office/people/x/x/x", "/desk/", "/static"):
        assert guest.browser.get(path).status_code == 404, path


@expects_error("ZeroDivisionError")
def test_the_test_server_logs_a_traceback_before_it_answers_500(house: House, caplog) -> None:
    house.app.router.routes.insert(0, Route("/sign-in", lambda _: 1 / 0))
    assert house.guest().open("/sign-in").status_code == 500
    assert "GET /sign-in\nTraceback" in caplog.text
    assert "ZeroDivisionError" in caplog.text


def test_every_page_of_the_doors_is_in_the_table() -> None:
    missing = [route.path for route in ROUTES if route.path not in PAGES]
    assert missing == []


def test_every_role_has_its_pages() -> None:
    assert set(REACHES) | {Role.DISPLAY} == set(SOMEBODY)
    assert set(REACHES) == STAFF | ATTENDING
    assert not web_access.is_allowed(frozenset({Role.HUB}), web_access.HUMANS)


def test_rights_are_asked_anew_for_each_page(house: House) -> None:
    guest = house.signed_in(HA, Door.DESK)
    assert guest.open("/desk").status_code == 200
    house.roles[HA] = frozenset({Role.DELEGATE})
    assert guest.open("/desk").status_code == 403
    assert [entry.subject for entry in house.audited(AuditAction.NOT_ALLOWED)] == ["/desk"]
    house.roles[HA] = frozenset({Role.PRESIDING})
    assert guest.open("/desk").status_code == 200
    assert len(audit.entries(house.doors)) > 0

"""A cookie, link, key or socket of one council opens nothing in another, on any route."""

import re
from contextlib import ExitStack

import pytest
from websockets.exceptions import InvalidStatus

from hub.auth import links
from hub.auth.audit import ActingUser
from hub.auth.keys import load_key
from hub.auth.service import Door
from hub.clock import machine_time
from hub.web.access import Everyone
from nghitruong.province.council_tasks import open_databases
from office.administration.profile.operations import switch_modules
from office.administration.profile.rules import NEEDS
from office.kit.changes import change
from office.oversight.centre.api_keys import keys
from office.routes import page_table
from portal.application import pages
from portal.data_api.part import OPERATIONS, PATH
from tests.hub.meeting.sentences import ADMIN, CHAIR, CLERK, plan
from tests.nghitruong.province.served import a_province
from tests.support.machine import require

pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(600),
    pytest.mark.usefixtures("bundled"),
]
SOMEBODY = ActingUser(ADMIN, "")
SIGN_IN = ("/sign-in", "/sign-in/staff", "/pair")


def address_of(path):
    return re.sub(r"\{[^}]*\}", "1", path)


def fill(province, council):
    """Give both councils the same people and session numbers, so that only the secrets differ."""
    record = province.record_of(council)
    record.prepare(plan())
    key = keys.new_secret()
    with ExitStack() as stack:
        _, office = open_databases(council.load_settings(), stack)
        with change(office, SOMEBODY, machine_time()) as tx:
            switch_modules(tx, on=NEEDS)
            keys.add(tx, key, "test", keys.Purpose.DATA)
    return record, key


async def test_nothing_of_one_council_opens_another(tmp_path):
    require("nginx")
    with a_province(tmp_path / "province") as province:
        _, first, second = province.prepare(["Tân Phú", "Lộc Khê"])
        (ours, our_key), (theirs, their_key) = fill(province, first), fill(province, second)
        assert len({load_key(one.data / "keys").fingerprint for one in (first, second)}) == 2
        province.start()
        check_cookies(province, ours)
        check_links(province, ours)
        check_keys(province, our_key, their_key)
        await check_sockets(province, ours, theirs)


def check_cookies(province, ours):
    cookies = ours.cookies(CLERK, Door.DESK) | ours.cookies("A1") | ours.cookies("W1", Door.WALL)
    home, abroad = (province.http(host, cookies) for host in ("hop-tan-phu", "hop-loc-khe"))
    for path in ("/office", "/tablet", "/display", "/account"):
        assert home.get(path).status_code == 200
    guarded = [
        rule.path for rule in page_table().rules.values() if not isinstance(rule.allowed, Everyone)
    ]
    assert len(guarded) > 300
    answers = {
        (method, path): abroad.request(method, address_of(path))
        for path in guarded
        for method in ("GET", "POST")
    }
    opened = [asked for asked, one in answers.items() if one.headers.get("location") not in SIGN_IN]
    assert opened == []
    technician = province.http("quan-tri", cookies)
    assert {technician.get(path).status_code for path in ("/", "/links.csv")} == {403}


def check_links(province, ours):
    for purpose, path in ((links.Purpose.DESK, "/in"), (links.Purpose.SET_UP, "/set-up")):
        token = links.issue(ours.doors, ADMIN, purpose, SOMEBODY, machine_time())
        assert province.http("hop-tan-phu").get(f"{path}/{token}").status_code == 200
        assert province.http("hop-loc-khe").get(f"{path}/{token}").status_code == 400
        assert province.http("quan-tri").get(f"/in/{token}").status_code == 403
    technician = province.client.sign_in_link().rpartition("/")[2]
    assert province.http("hop-loc-khe").get(f"/in/{technician}").status_code == 400


def check_keys(province, our_key, their_key):
    portal = province.http("loc-khe")
    for operation in OPERATIONS:
        path = address_of(PATH + operation.path)
        assert portal.get(path, headers={"x-api-key": our_key}).status_code == 401
        assert portal.get(path, headers={"x-api-key": their_key}).status_code != 401
    shown = [portal.get(address_of(page.path)).text for page in pages() if not page.streams]
    assert any("Lộc Khê" in text for text in shown)
    assert not any("Tân Phú" in text for text in shown)


async def check_sockets(province, ours, theirs):
    for person, door, kind in (
        ("A1", Door.SEAT, "tablet"),
        (CHAIR, Door.DESK, "desk"),
        ("W1", Door.WALL, "hall"),
    ):
        async with province.screen("hop-loc-khe", theirs.cookies(person, door), kind) as screen:
            assert screen.parts
        async with province.screen("hop-loc-khe", ours.cookies(person, door), kind) as screen:
            assert screen.parts == {}
    # Browsers count the two as one site, and would send their cookie from our page.
    with pytest.raises(InvalidStatus):
        async with province.screen("hop-loc-khe", theirs.cookies("A1"), origin_host="hop-tan-phu"):
            pass
    from_our_page = {"origin": province.settings.origin("tan-phu")}
    clerk = province.http("hop-loc-khe", theirs.cookies(CLERK, Door.DESK))
    assert clerk.post("/sign-out", headers=from_our_page).status_code == 421
    # Names that are no council's must not lead to the server's own sockets.
    for host in ("_control", "_workers"):
        assert province.http(host).post("/link").status_code in (400, 404)

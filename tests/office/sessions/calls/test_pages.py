"""Starting a call and following its guest link, at a real hub."""

import asyncio

import pytest
from websockets.asyncio.client import connect
from websockets.exceptions import ConnectionClosed

from hub.auth.service import Door
from hub.meeting.media.call import AnswerGuest, EndCall, JoinCall, RenewGuestLink
from office.sessions.calls.views import MAX_RUNNING, PATH
from tests.hub.meeting.sentences import ADMIN, CLERK
from tests.office.secretariat import Secretariat, Visitor
from tests.office.sessions.meetings.council import BUDGET, LEGAL, Council
from tests.support.pace import PATIENCE

pytestmark = pytest.mark.slow


async def assert_no_socket(office: Secretariat, guest: Visitor, link: str) -> None:
    *_, number, token = link.split("/")
    url = f"ws://127.0.0.1:{office.hub.port}/live?screen=guest&session={number}&link={token}"
    headers = {"Cookie": f"nt-device={guest.browser.cookies['nt-device']}"}
    async with connect(url, additional_headers=headers, proxy=None) as socket:
        with pytest.raises(ConnectionClosed, match="not_allowed"):
            await asyncio.wait_for(socket.recv(), PATIENCE)


async def test_a_link_opens_one_call_until_it_ends(office: Secretariat) -> None:
    council = Council(office)
    council.running(LEGAL, online=True)
    council.running(BUDGET, online=True)
    hub = office.hub
    hub.start()
    link = office.visitor("A10").browser.get("/call/2/link").text
    link = link[link.index("/join") :]
    other_link = office.visitor("A20").browser.get("/call/3/link").text
    member = office.visitor("A12", Door.SEAT).browser
    assert member.get(link).headers["location"] == "/call/2"
    paths = ("/call/2", "/call/2/link", "/call/3", "/call/99", "/call/1")
    assert [member.get(path).status_code for path in paths] == [200, 404, 404, 404, 404]

    assert "/call/2" in office.visitor("A10").browser.get("/office/meetings/2").text

    guest = office.stranger()
    for wrong in (f"{link}0", link.replace("/2/", "/3/"), "/join/x/é"):
        assert guest.browser.get(wrong).status_code == 404
    guest.open(link)
    assert guest.fill_in(link, name=" ").status_code == 400
    guest.open(link)
    guest.fill_in(link, name="Lê Hà")
    assert guest.browser.get(f"{link}?state").text == "waiting"
    assert "Pháp chế" not in guest.page + guest.browser.get(link).text
    await assert_no_socket(office, guest, link)

    (person,) = office.meeting(2).call.guests
    async with hub.screen("A10", "desk", session="2") as desk:
        await desk.ask(AnswerGuest(guest=person, admit=True))
        await desk.ask(RenewGuestLink())
        assert office.stranger().browser.get(link).status_code == 404
        await assert_no_socket(office, guest, other_link)
        cookies = dict(guest.browser.cookies)
        async with hub.screen_with(cookies, "guest", session="2", link=link[8:]) as screen:
            await screen.ask(JoinCall())
            assert [name for name, part in screen.parts.items() if part] == ["call"]
            await desk.ask(EndCall())
            await asyncio.wait_for(screen.closed.wait(), PATIENCE)
    assert guest.browser.get(link).status_code == 404
    await assert_no_socket(office, guest, link)


def test_a_head_calls_only_their_own_body(office: Secretariat) -> None:
    Council(office)
    office.hub.environment["NGHITRUONG_MEDIA"] = "apart"
    office.hub.start()
    head = office.visitor("A10")
    statuses = []
    for body in (BUDGET, *[LEGAL] * (MAX_RUNNING + 1)):
        head.open(PATH)
        statuses.append(head.fill_in(PATH, body=body, name="Hội ý").status_code)
    assert statuses == [400, *[303] * MAX_RUNNING, 400]
    for person, knows in {"A12": True, "A21": False, CLERK: False, ADMIN: False}.items():
        browser = office.visitor(person).browser
        assert ["/call/2" in browser.get(path).text for path in (PATH, "/office")] == [knows] * 2

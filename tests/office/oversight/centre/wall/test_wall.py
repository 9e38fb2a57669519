"""The wall for staff and for a display."""

import re
from html import unescape

import pytest
from starlette.testclient import TestClient
from starlette.websockets import WebSocketDisconnect

from hub.auth import links, pairing
from hub.auth.service import Door
from hub.meeting.base import HALL, SECOND
from office.casework.feedback import store
from tests.hub.auth.hall import ADMIN, THE_HUB
from tests.office.council.maps.province import add_communes, collection, square, upload

WALL, ON_DISPLAY, CHOICE = "/office/centre/wall", "/display/centre", "/office/wall-displays"


def link_to(page: str, words: str) -> str:
    return unescape(re.search(rf'href="([^"]+)">(?:<[^>]+>)*{words}', page)[1])


@pytest.mark.both_databases
def test_each_figure_opens_its_list(street) -> None:
    (home,) = add_communes(street, "Ưu Lộc")
    upload(street, "xa.geojson", collection(square("Ưu Lộc", 107)))
    cases = [street.routed(commune=home) for _ in range(9)]
    street.do(store.amend, cases[0], title="Chưa công khai", public=False)
    street.pass_days(70)
    clerk = street.house.signed_in(ADMIN, Door.DESK)
    page = clerk.open(WALL).text
    assert all(
        it in page
        for it in ("9 phản ánh quá hạn ở đâu", "9</b> việc đang quá hạn", "Trường Sa</text>")
    )
    listed = clerk.open(link_to(page, "9</b><span>Ưu Lộc")).text
    assert "9 phản ánh quá hạn, chưa xong</h2>" in listed
    assert "trong 9 phản ánh chưa xong, mọi kỳ · xã Ưu Lộc" in listed
    assert "9 việc quá hạn, chưa xong</h2>" in clerk.open(link_to(page, "Sở Y tế")).text
    assert (listed.count("Ổ gà &lt;i&gt;"), "Chưa công khai" in listed) == (7, False)
    assert clerk.open(link_to(listed, "Trang sau")).text.count("Ổ gà") == 1
    asked = link_to(clerk.open(f"{WALL}?decisions").text, "9 phản ánh quá hạn trên")
    assert "Gọi giải trình" in clerk.open(asked).text
    for work in ("petitions", "letters", "tasks", "incoming", "documents"):
        assert "Không có việc nào" in clerk.open(f"{WALL}/list?work={work}&klass=due&page=x").text
    assert clerk.open(f"{WALL}/list?work=none").status_code == 400


def test_all_walls_share_one_count_and_learn_that_a_change_waits(street) -> None:
    case = street.routed(commune=add_communes(street, "Ưu Lộc")[0])
    street.pass_days(70)
    clerk = street.house.signed_in(ADMIN, Door.DESK)
    clerk.open(WALL)
    street.do(store.amend, case, commune=None)
    assert "chưa rõ xã" not in clerk.open(WALL).text
    assert 'data-wait="0"' not in clerk.page
    street.house.now += 3600 * SECOND
    assert "1</b>chưa rõ xã" in clerk.open(WALL).text
    assert 'data-wait="0"' in clerk.page


def answers(display) -> list[int]:
    paths = ON_DISPLAY, f"{ON_DISPLAY}/list?work=tasks&klass=due"
    return [display.open(it).status_code for it in paths]


def listen(house, display):
    cookies = "; ".join(f"{name}={it}" for name, it in display.browser.cookies.items())
    address = f"{house.origin.replace('http', 'ws')}{ON_DISPLAY}/changes"
    return TestClient(house.app).websocket_connect(address, headers={"cookie": cookies})


def choose(house, **choice: str) -> int:
    admin = house.signed_in(ADMIN, Door.DESK)
    admin.open("/office/devices")
    return admin.fill_in(CHOICE, **choice).status_code


def test_a_display_gets_the_wall_only_while_a_technician_allows_it(street) -> None:
    house, display = street.house, street.house.guest()
    id = pairing.make_display(house.doors, "Phòng điều hành", HALL, house.now).id
    assert display.open(ON_DISPLAY).headers["location"] == "/pair"
    display.open(f"/in/{links.issue(house.doors, id, links.Purpose.WALL, THE_HUB, house.now)}")
    assert display.send("/in").headers["location"] == ON_DISPLAY
    assert answers(display) == [403, 403]
    with pytest.raises(WebSocketDisconnect), listen(house, display):
        pass
    assert (choose(house, allow="nobody"), choose(house, allow=id)) == (404, 303)
    with listen(house, display) as socket:
        assert socket.receive_text() == "changed"
    street.pass_days(30)
    assert answers(display) == [200, 200]
    assert display.open(WALL).status_code == 303
    choose(house, withdraw=id)
    assert answers(display) == [403, 403]


def test_the_sum_of_the_other_communes_opens_no_list_of_other_cases(street) -> None:
    for commune in add_communes(street, *(f"Lộc {letter}" for letter in "ABCDEGHIKL")):
        street.routed(commune=commune)
    street.pass_days(70)
    page = street.house.signed_in(ADMIN, Door.DESK).open(WALL).text
    (others,) = (row for row in re.findall(r"(?s)<li.*?</li>", page) if "xã khác" in row)
    assert "href" not in others


def test_no_report_is_overdue_only_until_time_passes_for_one_without_a_body(street) -> None:
    street.reported(at=None)
    for days, is_clear in ((0, True), (70, False)):
        street.pass_days(days)
        page = street.house.signed_in(ADMIN, Door.DESK).open(WALL).text
        assert ("Không có phản ánh quá hạn" in page) == is_clear

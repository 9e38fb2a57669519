"""The start page and its cards. The tests share one demonstration, and run in any order."""

import re
from types import SimpleNamespace

import httpx
import pytest
from playwright.async_api import expect

from hub.meeting.votes.vote_results import AnnulVote
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from hub.settings import load
from nghitruong.demo.links import DemoLinks, DisplayLink
from nghitruong.demo.web.pages import DemoPages, is_local
from tests.chair_console.page import settled
from tests.hub.served import PatientScreen
from tests.nghitruong.cli.running import running
from tests.nghitruong.demo.start_page_helpers import button, visitor
from tests.support.browsing import faults_on
from tests.support.pace import PATIENCE_MS
from tests.support.ports import free_port
from tests.support.servers import wait_until

pytestmark = [pytest.mark.no_cover, pytest.mark.timeout(120)]

PAGES = [
    (min(route.methods), route.path.format(role="chair", task="answer", screen="desk"))
    for route in DemoPages(
        DemoLinks(url="", people=[], displays=[DisplayLink(name="", url="")], portal=""), None
    ).routes()
]


@pytest.fixture(scope="module")
def demo(tmp_path_factory, bundled):
    """Any address but localhost's own counts as a network, so this one needs the token."""
    data = tmp_path_factory.mktemp("demo") / "data"
    where = "--host", "127.0.0.2", "--port", str(free_port())
    with running("demo", "--data", data, *where, NGHITRUONG_LANGUAGE="vi") as served:
        address = next(line.strip() for line in iter(served.line, "") if "http" in line)
        origin = address.partition("/demo")[0]
        opening = address.replace("/demo?", "/demo/opening/tablet?")
        wait_until(lambda: httpx.get(opening, timeout=60, trust_env=False).is_redirect, 90)
        yield SimpleNamespace(address=address, origin=origin)
        assert served.stop() == (0, "")


@pytest.fixture
def client(demo):
    with httpx.Client(base_url=demo.origin, timeout=60, trust_env=False) as client:
        yield client


def form_of(answer):
    return dict(re.findall(r'type="hidden" name="(\w+)" value="(.*?)"', answer.text))


@pytest.mark.slow
async def test_a_vote_in_three_clicks(demo, browser):
    page = await visitor(browser)
    tablet, desk, display = (
        page.frame_locator(f"#{name} iframe") for name in ("tablet", "desk", "display")
    )
    await page.goto(demo.address)

    await button(page, "Biểu quyết thử").click()
    await page.get_by_text("Bạn là đại biểu: bấm “Tán thành”").wait_for()
    await button(tablet, "Tán thành").click()
    await page.get_by_text("Giờ bạn là chủ tọa").wait_for()
    await settled(page.frame(url="**/desk"), "Công bố kết quả")
    await button(desk, "Công bố kết quả").click()

    await page.get_by_text("trong đó có phiếu của bạn").wait_for()
    for screen in (tablet, desk, display):
        await screen.locator(".vd").get_by_text("THÔNG QUA").first.wait_for()

    await button(page, "English").click()
    await button(page, "Vote again").wait_for()
    await page.get_by_text("The council is deciding whether").wait_for()
    for screen in (tablet, desk, display):
        await screen.locator("html[lang=en] .vd").first.wait_for()

    await tablet.get_by_role("link", name="Demo", exact=True).click()
    await page.wait_for_url("**/demo")


@pytest.mark.slow
async def test_after_a_trial_the_chair_meets_a_running_clock_and_no_warning(demo, browser):
    page = await visitor(browser)
    for card in ("Biểu quyết thử với ba lần bấm", "Chủ tọa"):
        await page.goto(demo.address)
        await page.get_by_text(card, exact=True).click()
    await page.locator(".stage .drum").wait_for()
    time = await page.locator(".stage .drum .dt b").inner_text()
    await expect(page.locator(".stage .drum .dt b")).not_to_have_text(time, timeout=PATIENCE_MS)
    assert await page.locator(".away, .wall-trouble, .audible").count() == 0


@pytest.mark.slow
async def test_the_walls_badge_leads_back_to_the_start_page(demo, browser):
    page = await visitor(browser)
    await page.goto(demo.address)
    await page.locator("[formaction='/demo/roles/display']").click()
    await page.get_by_role("link", name="Dùng thử").last.click()
    await page.wait_for_url("**/demo")


@pytest.mark.slow
async def test_a_closed_tablet_is_lost_until_its_visitor_takes_another_role(demo, browser):
    page = await visitor(browser)

    async def take(role):
        await page.goto(demo.address)
        await page.locator(f"[formaction='/demo/roles/{role}']").click()
        await page.locator(".edge").wait_for()

    lost = page.locator(".legend li", has_text="Mất kết nối máy")
    await take("chair")
    await take("delegate")
    await page.goto(f"{demo.origin}/desk")
    await lost.wait_for()
    await take("chair")
    await page.locator(".hallplan .plan").wait_for()
    time = await page.locator(".stage .drum .dt b").inner_text()
    await expect(page.locator(".stage .drum .dt b")).not_to_have_text(time, timeout=PATIENCE_MS)
    await expect(lost).to_have_count(0, timeout=PATIENCE_MS)


@pytest.mark.slow
async def test_each_task_card_leads_to_a_task_that_can_be_finished(demo, browser):
    page = await visitor(browser)

    async def choose(card):
        await page.goto(demo.address)
        await page.get_by_text(card, exact=True).click()

    await page.goto(demo.address)
    assert await faults_on(page) == []
    assert await page.locator(".roles .card:visible").count() == 6

    await choose("Ký nghị quyết")  # first, since it may still be in the making
    await page.get_by_role("link", name="Ký văn bản").click()
    await page.get_by_role("checkbox", name="Nghị quyết").wait_for()
    await button(page, "Ký văn bản").click()
    await page.get_by_text("Đã ký, chờ văn thư cấp số").first.wait_for()

    await choose("Trả lời kiến nghị")
    await page.locator("textarea[name=text]").fill("Sở đã cấp đủ thuốc cho trạm y tế xã.")
    await page.get_by_text("Giải trình, cung cấp thông tin").click()
    await button(page, "Gửi trả lời").click()
    await page.get_by_text("Đã gửi đến Văn phòng HĐND.").wait_for()

    await choose("Phản ánh ổ gà")
    await page.locator("a[data-input='']").click()
    await page.locator("[name=commune]").select_option(label="xã Ưu Lộc")
    await page.locator("[name=landmark]").fill("Trước cổng chợ")
    await page.locator("#to-what").click()
    await page.locator(".cat label").first.click()
    await button(page, "Gửi phản ánh").click()
    await page.locator("#receipt h1").wait_for()

    await choose("Biểu quyết thử với ba lần bấm")  # left open, it must not cover the document
    await page.locator("#tablet.next").wait_for()
    assert await faults_on(page) == []
    await choose("Đọc tài liệu")
    await page.locator("[data-part=decisions] .br-line").first.click()
    await page.locator(".rd-pages[aria-label*='ven biển'] img").first.wait_for()


@pytest.mark.slow
def test_on_a_network_every_page_needs_the_token(demo, client):
    form = form_of(client.get("/sign-in"))
    for method, path in PAGES:
        for query in ("", "?token=", "?token=sai-mã"):
            assert client.request(method, path + query, data=form).status_code == 403, path
    assert set(client.cookies) == {"nt-device"}
    start = client.get(demo.address)
    assert start.text.count('<img src="data:image/svg') == 3
    assert "frame-ancestors 'self'" in start.headers["content-security-policy"]
    for method, path in PAGES:
        assert client.request(method, path, data=form).status_code in (200, 303), path
        assert method == "GET" or client.post(path).status_code == 400  # no form token
    for path in ("/demo/roles/nobody", "/demo/tasks/nothing"):
        assert client.post(path, data=form).status_code == 404
    assert client.get("/demo/opening/nowhere").status_code == 404


@pytest.mark.parametrize(
    ("given", "local"),
    [
        ({"host": "localhost"}, True),
        ({"host": "::1"}, True),
        ({"host": "0.0.0.0"}, False),
        ({"host": "0.0.0.0", "origins": ("http://localhost:8000",)}, False),
        ({"host": "localhost", "origins": ("http://demo.example",)}, False),
    ],
)
def test_only_loopback_goes_without_the_token(tmp_path, given, local):
    assert is_local(load(tmp_path, {}, tls=False, **given)) is local


def test_serve_has_no_demo_pages_and_allows_no_frames(hub):
    hub.prepare()
    hub.start()
    with httpx.Client(base_url=hub.url, timeout=60, trust_env=False) as client:
        assert {client.request(*page).status_code for page in PAGES} == {404}
        for path in ("/desk", "/tablet", "/display", "/sign-in"):
            policy = client.get(path).headers["content-security-policy"]
            assert "frame-ancestors 'none'" in policy
            assert "frame-src" not in policy


@pytest.mark.slow
def test_each_role_card_leads_to_its_screen(demo, client):
    start, landed = client.get(demo.address), {}
    for role in re.findall(r'formaction="/demo/roles/(\w+)"', start.text):
        answer = client.post(f"/demo/roles/{role}", data=form_of(start), follow_redirects=True)
        landed.setdefault(answer.raise_for_status().url.path, []).append(role)
    assert landed == {
        "/desk": ["chair", "secretary"],
        "/tablet": [
            "delegate",
            "home",
            "counter",
            "chair_tablet",
            "remote",
            "operator",
            "observer",
        ],
        "/display": ["display"],
        "/office": ["clerk", "committee", "official", "commune", "administrator", "technician"],
    }


@pytest.mark.slow
async def test_no_simulated_tablet_keeps_the_ballot_from_a_visitor(demo, client):
    client.post("/demo/roles/secretary", data=form_of(client.get(demo.address)))
    url = f"{demo.origin.replace('http', 'ws')}/live?screen=tablet"
    async with PatientScreen(url, dict(client.cookies), demo.origin) as tablet:
        await tablet.until(lambda parts: "own" in parts)
        assert tablet.welcome["latest"]


@pytest.mark.slow
def test_the_three_screens_come_back_after_another_card(demo, client):
    form = form_of(client.get(demo.address))
    screens = form_of(client.post("/demo/vote", data=form, follow_redirects=True))
    assert client.post("/demo/vote/step", data=screens).json() == "vote"
    client.post("/demo/roles/official", data=form)
    assert client.post("/demo/vote/step", data=screens).json() == "signed_out"
    reloaded = form_of(client.get("/demo/vote"))
    assert client.post("/demo/vote/step", data=reloaded).json() == "vote"
    assert client.get("/desk").status_code == 200


@pytest.mark.slow
def test_today_the_menu_and_the_list_count_the_same_petitions(demo, client):
    form = form_of(client.get(demo.address))
    today = client.post("/demo/roles/clerk", data=form, follow_redirects=True).text
    assert "In thẻ đăng nhập" not in today
    listed = client.get("/office/petitions?state.0=answered").text
    answered = set(re.findall(r">(KN-\d+)", listed))
    assert answered - {"KN-0019"} == {"KN-0013", "KN-0014", "KN-0015"}  # a card answers that one
    assert f"Đánh giá {len(answered)} trả lời" in today
    assert client.get("/office/counts").json()["/office/petitions/evaluation"] == len(answered)


@pytest.mark.slow
def test_the_office_gives_the_chair_his_title(demo, client):
    client.post("/demo/roles/chair", data=form_of(client.get(demo.address)))
    page = client.get("/office").text
    assert "Chủ tịch HĐND tỉnh, Chủ tọa kỳ họp" in page
    assert "Tổ trưởng, " not in page


@pytest.mark.slow
async def test_the_trial_goes_on_over_a_vote_left_open_at_the_desk(demo, client):
    form = form_of(client.get(demo.address))
    for card in ("tasks/read", "roles/chair"):  # reading ends a guided vote that was left open
        client.post(f"/demo/{card}", data=form)
    socket = demo.origin.replace("http", "ws") + "/live?screen=desk"
    async with PatientScreen(socket, dict(client.cookies), demo.origin) as desk:
        await desk.ask(PrepareVote(title="Việc khác"))
        await desk.until(lambda _: desk.parts.get("vote", {}).get("stage") == "prepared")
        await desk.ask(OpenVote(vote=(vote := desk.parts["vote"]["id"])))
        assert client.post("/demo/vote", data=form).status_code == 303
        await desk.until(lambda _: desk.parts["vote"]["id"] != vote)
        await desk.until(lambda _: desk.parts["vote"]["stage"] == "open")
        await desk.ask(AnnulVote(vote=desk.parts["vote"]["id"], reason="Thử"))

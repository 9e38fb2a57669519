"""A real browser signs through the simulated plug-in, over TLS as with the real one."""

import json
import socket
import ssl

import pytest
from sqlalchemy import select

from office.kit.connections.tables import connection_status
from tests.office.papers.signing.authority import Authority
from tests.office.papers.signing.bureau import CHAIR, ISSUE, SECRETARY, SIGN, Bureau
from tests.office.papers.signing.in_browser_helpers import look_at
from tests.office.papers.signing.papers import unsigned
from tests.office.papers.signing.plugin import assert_valid, plugin_of
from tests.office.papers.signing.plugin_helpers import with_content
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.timeout(240), pytest.mark.parametrize("office_url", [""])]
DIGEST = "plugin"
FILE = "plugin_file"


class Pc:
    """A browser and a plug-in, at which anybody may sit down with their token."""

    def __init__(self, bureau, page, plugin) -> None:
        self.bureau = bureau
        self.page = page
        self.plugin = plugin

    def open(self, visitor, token: str, path: str) -> None:
        self.plugin.token = plugin_of(self.bureau.authority, token).token
        url = self.bureau.house.origin
        cookies = visitor.browser.cookies.items()
        self.page.context.add_cookies([{"name": n, "value": v, "url": url} for n, v in cookies])
        self.page.goto(url + path)

    def press(self, way: str = "") -> None:
        if way:
            self.page.check(f"[name=way][value={way}]")
        self.page.click("button[form=act]")

    def sign(self, way: str) -> None:
        with self.page.expect_navigation():
            self.press(way)

    def refusal(self, way: str = "") -> str:
        self.press(way)
        return self.page.locator("#token-told:visible").inner_text()

    def status(self):
        with self.bureau.office.connect() as connection:
            return connection.execute(select(connection_status)).one()


@pytest.fixture(scope="module")
def tokens(tmp_path_factory, bundled):
    folder = tmp_path_factory.mktemp("tokens")
    with Authority(folder, rsa_keys=("chair", "secretary")).serving() as authority:
        yield authority


@pytest.fixture
def pc(backoffice, tokens, chromium, tmp_path):
    bureau = Bureau(backoffice, tokens)
    plugin = plugin_of(tokens, "chair")
    (tmp_path / "tls.pem").write_text(ssl.DER_cert_to_PEM_cert(tokens.certificate("homemade")))
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(tmp_path / "tls.pem", tokens.roots.parent / "homemade")
    with plugin.running(tls) as url, chromium.new_context(ignore_https_errors=True) as context:
        context.set_default_timeout(PATIENCE_MS)
        bureau.set(signing_plugin=True, signing_plugin_url=f" {url}/ ")
        yield Pc(bureau, context.new_page(), plugin)


@pytest.mark.parametrize(
    "ways",
    [
        pytest.param((FILE, DIGEST, FILE), marks=pytest.mark.slow),
        pytest.param((DIGEST, FILE, DIGEST), marks=pytest.mark.long),
        pytest.param((DIGEST, DIGEST, DIGEST), marks=pytest.mark.long),
        pytest.param((FILE, FILE, FILE), marks=pytest.mark.long),
    ],
)
def test_two_people_sign_and_the_clerk_issues(pc, ways, tmp_path):
    bureau = pc.bureau
    paper = bureau.submit(SECRETARY, CHAIR)
    steps = [
        (bureau.secretary, "secretary", SIGN),
        (bureau.chair, "chair", SIGN),
        (bureau.clerk, "seal", ISSUE),
    ]
    for step, way in zip(steps, ways, strict=True):
        pc.open(*step)
        if ISSUE in step:
            pc.page.get_by_label("Số cuối đã cấp").fill("6")
        pc.sign(way)
    pc.page.get_by_text("Số 07/BB-HĐND", exact=True).wait_for()
    assert_valid(bureau, paper, 5, tmp_path)
    assert pc.status().success_at


@pytest.mark.long
def test_the_page_says_why_nothing_was_signed(pc, monkeypatch):
    paper = pc.bureau.submit(CHAIR)
    pc.open(pc.bureau.chair, "secretary", SIGN)
    for way in (DIGEST, FILE):
        assert "Văn bản cần chứng thư số của" in pc.refusal(way)
    pc.open(pc.bureau.chair, "chair", SIGN)
    sign = pc.plugin.sign_file
    cancelled = json.dumps({"Status": 5, "Error": "Người dùng <b>hủy</b>"})
    for ways, method, fault, words in (
        ([FILE], "sign_file", lambda *_: sign(unsigned(SECRETARY)), "không phải văn bản đang chờ"),
        ([FILE], "sign_file", lambda pdf, *_: sign(with_content(pdf)), "thay đổi ngoài chữ ký"),
        ([FILE], "upload", lambda *_: {}, "chưa nhận được tệp"),
        ([DIGEST], "_sign_digest", lambda _: bytes(256), "không khớp"),
        ([DIGEST, FILE], "answer", lambda *_: cancelled, "Người dùng <b>hủy</b>"),
        ([DIGEST, FILE], "answer", lambda *_: "", "Không đọc được"),
        ([DIGEST, FILE], "answer", lambda *_: "<html>", "Không đọc được"),
    ):
        with monkeypatch.context() as patch:
            patch.setattr(pc.plugin, method, fault)
            assert all(words in pc.refusal(way) for way in ways), words
    assert pc.bureau.pdf(paper) == unsigned(CHAIR)
    pc.sign(FILE)
    assert pc.bureau.row(paper).state == "signed"


@pytest.mark.long
def test_a_plugin_that_is_not_running_is_explained(pc):
    pc.bureau.submit(CHAIR)
    pc.open(pc.bureau.chair, "expired", "/office/signing/plugin")
    assert pc.refusal()
    assert pc.status().error["reason"] == "signing.out_of_date"
    pc.open(pc.bureau.chair, "chair", "/office/signing/plugin")
    pc.press()
    pc.page.get_by_text(f"Chứng thư số của {CHAIR.name} dùng được").wait_for()
    look_at(pc.page, "plugin-test")
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        pc.bureau.set(signing_plugin_url=f"wss://127.0.0.1:{closed.getsockname()[1]}")
        pc.open(pc.bureau.chair, "chair", SIGN)
        for way in (DIGEST, FILE):
            assert "chưa chạy" in pc.refusal(way)
            assert pc.page.get_by_text("từ menu Start").is_visible()
    look_at(pc.page, "plugin-away")
    assert pc.status().error["reason"] == "signing.plugin_away"


@pytest.mark.long
def test_a_silent_plugin_times_out(pc):
    pc.bureau.submit(CHAIR)
    pc.page.clock.install()
    pc.page.route_web_socket(
        "**/SignApproved",
        lambda route: route.on_message(lambda _: pc.page.clock.fast_forward("06:00")),
    )
    pc.open(pc.bureau.chair, "chair", SIGN)
    assert "không trả lời" in pc.refusal(FILE)


@pytest.mark.long
def test_a_batch_outlasts_a_returned_paper_lost_answers_and_repeats(pc, tmp_path):
    bureau = pc.bureau
    returned, *others = (bureau.submit() for _ in range(3))
    pc.open(bureau.clerk, "seal", ISSUE)
    bureau.clerk.open(f"/office/signing/{returned}/return")
    bureau.clerk.fill_in(f"/office/signing/{returned}/return", reason="Sai ngày")
    answer = pc.plugin.answer

    def sign_twice_and_say_nothing(*request):
        answer(*request)
        answer(*request)
        return ""

    def lose_the_answer(route):
        route.fetch()
        route.fulfill(status=200, content_type="text/html", body="<html>Proxy</html>")

    pc.plugin.answer = sign_twice_and_say_nothing
    pc.page.route("**/office/signing/plugin/*", lose_the_answer, times=1)
    assert bureau.row(returned).title in pc.refusal(FILE)
    assert pc.page.locator("[name=paper]").count() == 1
    assert [bureau.row(paper).number for paper in others] == [1, 2]
    assert_valid(bureau, others[1], 3, tmp_path)

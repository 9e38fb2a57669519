"""/verify and /check on a phone on which nobody is signed in."""

import json

import pytest
import pytest_asyncio
from playwright.async_api import expect

from hub.catalogue import text
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.verifiable.hashes import box_digest, grouped
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from hub.meeting.votes.vote_start import OpenVote
from tests.hub.meeting.sentences import CHAIR
from tests.hub.verifiable.council import MEMBERS, Council
from tests.hub.verifiable.room import a_room
from tests.hub.verifier.votes import RATING, SOME, an_election, drop, spoiled
from tests.support.browsing import ROOT, faults_on, pictured
from tests.support.pace import PATIENCE

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.asyncio(loop_scope="session")]


@pytest_asyncio.fixture(loop_scope="session")
async def phone(browser, hub):
    page = await browser.new_page(base_url=hub.url, viewport={"width": 390, "height": 844})
    page.set_default_timeout(PATIENCE * 1000)
    yield page


@pytest.fixture
def council(hub):
    return Council(hub, sheet_invalid_scope="line").sealed().enrolled()


def address(council):
    return f"/verify#{council.number}.{council.vote.box.election}"


async def says(phone, *words, where="main"):
    for said in words:
        await expect(phone.locator(where)).to_contain_text(said, timeout=PATIENCE * 1000)


async def looks_right(phone, name):
    await says(phone, text(await phone.get_attribute("html", "lang"), "words.unreviewed"))
    assert await faults_on(phone) == []
    assert await phone.evaluate("document.documentElement.scrollWidth <= innerWidth")
    await pictured(phone, ROOT / f"artefacts/verifier/{name}.png", full_page=True)


async def choose(phone, content):
    file = {"name": "hồ sơ.json", "mimeType": "application/json", "buffer": content}
    await phone.get_by_label("Chọn tệp hồ sơ").set_input_files(file)


async def test_a_scan_recounts_and_finds_ones_ballot(hub, council, phone):
    council.opened().cast(people=SOME).closed().counted().declared()
    hub.start()
    tracker, box = council.vote.box.trackers[0], grouped(council.part["vote"]["code"])
    await phone.goto(f"{address(council)}.{tracker}")
    await says(phone, "Hồ sơ hợp lệ", "Phiếu này có trong hòm", "Tán thành6", box)
    await phone.get_by_label("Tìm mã phiếu").fill(f"U{tracker[1:]}")
    await says(phone, "chỉ gần giống", where="#finding")
    await looks_right(phone, "valid")
    async with phone.expect_download() as saving:
        await phone.get_by_role("link", name="Tải hồ sơ kiểm chứng").click()
    assert (await (await saving.value).path()).read_bytes() == council.record
    await phone.goto(f"{address(council)}.{'Z' * 20}")
    await says(phone, "Phiếu này không có trong hòm")
    assert "hợp lệ" not in await phone.get_by_role("status").inner_text()
    await phone.goto(address(council)[:-1])
    await says(phone, "Địa chỉ bị thiếu hoặc sai")


async def test_a_spoiled_ballot_is_shown_once_and_leaves_no_address(hub, council, phone):
    scanned, tracker, _ = spoiled(council.opened(), "010")
    hub.start()
    await phone.goto(scanned)
    fingerprint = grouped(council.part["sealing"]["fingerprint"])
    await says(phone, "Không tán thành", tracker, fingerprint, "Đại biểu vẫn phải bỏ phiếu")
    await looks_right(phone, "check")
    await phone.goto(f"{scanned[:-1]}4")  # a tablet that encrypted one choice and claims another
    await says(phone, "Tán thành", where=".choice")
    assert tracker not in await phone.inner_text("main")
    history = await phone.evaluate("navigation.entries().map((entry) => entry.url)")
    assert set(history) == {f"{hub.url}/check"}
    await phone.reload()
    await says(phone, "Không có phiếu nào đang mở", "vẫn phải bỏ phiếu")


@pytest.mark.long
async def test_the_page_follows_a_vote_and_fetches_only_what_is_new(hub, council, phone):
    vote, answers = council.prepared().vote_id, []
    phone.on("response", lambda it: "/box/" in it.url and answers.append(it.status))
    async with a_room(council, hub=hub.start()) as room:
        await room.desk.ask(OpenVote(vote=vote))
        await room.cast()
        await phone.goto(f"/verify#{council.number}.{(await room.box('open'))['election']}")
        await says(phone, "Chưa công bố kết quả")
        await room.desk.ask(CloseVote(vote=vote))
        await phone.wait_for_function("() => document.querySelector('progress')?.value > 0")
        await looks_right(phone, "working")
        await says(phone, "Tất cả mã phiếu (80)")
        await room.turn(MEMBERS[:2])
        await room.box("closed")
        await phone.wait_for_event("response", lambda it: it.status == 204)
        await looks_right(phone, "undeclared")
        await room.desk.ask(DeclareResult(vote=vote))
        await says(phone, "Hồ sơ hợp lệ", "Tán thành60")
        assert answers.count(200) == 3
        await room.desk.ask(AnnulVote(vote=vote, reason="Nhầm nội dung"))
        await says(phone, "Cuộc bỏ phiếu đã bị hủy")
        assert "Tán thành" not in await phone.inner_text("main")


@pytest.mark.long
async def test_files_are_judged_in_both_languages_and_themes(hub, council, phone):
    council.opened(an_election(council)).cast(["yxyyx", "xyxyy", "invalid"], SOME)
    record = council.closed().counted().declared().record
    await phone.goto(f"{hub.start().url}/verify")
    await looks_right(phone, "begin")
    await choose(phone, record[:-9])
    await says(phone, "Không đọc được hồ sơ", "cắt dở")
    await choose(phone, record.replace(b'"counts":[2', b'"counts":[1'))
    await says(phone, "Hồ sơ không hợp lệ", "khác kết quả đếm lại")
    await looks_right(phone, "invalid")
    await choose(phone, record.decode().encode("utf-16"))
    await phone.get_by_role("button", name="Tối").click()
    await phone.get_by_role("button", name="English").click()
    await phone.set_viewport_size({"width": 320, "height": 640})
    await says(phone, "The record is valid", "4. Hồ Đức Nam6", "Invalid ballots2")
    await phone.get_by_text("All trackers").click()
    await looks_right(phone, "election-dark")


@pytest.mark.long
async def test_it_goes_on_once_there_is_a_network_and_a_sign_in(hub, council, phone):
    council.ask(CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự")).opened(RATING)
    scanned, tracker, _ = spoiled(council, "0 0010 0001")
    await phone.goto(f"{hub.start().url}/check")
    await phone.context.set_offline(True)
    await phone.goto(scanned)
    await says(phone, "Không kết nối được")
    await phone.context.set_offline(False)
    await says(phone, "cần đăng nhập", "không đăng nhập trên máy thứ hai")
    await looks_right(phone, "sign-in")
    cookies = hub.cookies(SOME[4]).items()
    await phone.context.add_cookies([{"name": k, "value": v, "url": hub.url} for k, v in cookies])
    await says(phone, "1. Lê Thị HoaTín nhiệm thấp", "2. Trần Văn BìnhKhông tính", tracker)
    await phone.get_by_role("button", name="Xóa khỏi màn hình này").click()
    await says(phone, "Không có phiếu nào đang mở")


@pytest.mark.long
async def test_checked_sheets_after_the_close(hub, council, phone):
    council.opened(an_election(council)).cast(["yxyyx"], SOME)
    cast_anyway, _, ballot = spoiled(council, "0 100 1100", MEMBERS[0])
    council.ask(MEMBERS[0], drop(council, ballot)).closed()
    hub.start()
    await phone.emulate_media(color_scheme="dark")
    await phone.goto(spoiled(council, "0 001 1010")[0])
    await says(phone, "Trưởng banKhông tính", "MaiĐồng ý", "NamKhông đồng ý", "đã kết thúc")
    await looks_right(phone, "check-sheet")
    await phone.goto(spoiled(council, "1 000 0000")[0])
    await says(phone, "Phiếu không hợp lệ", where=".choice")
    await phone.goto(spoiled(council, "0 110 1000")[0])
    await says(phone, "không chứa phiếu nào đúng mẫu")
    await phone.goto(cast_anyway)
    await says(phone, "lại có trong hòm")


@pytest.mark.long
async def test_a_hub_that_sends_another_box_or_vote_is_found_out(hub, council, phone):
    record = json.loads(council.opened().cast(people=SOME).closed().record)
    digest = box_digest(bytes.fromhex(council.vote.box.election), ()).hex()
    emptied = record | {"ballots": [], "trackers": [], "digest": digest}
    await phone.goto(hub.start().url + address(council))
    await says(phone, "Tất cả mã phiếu (8)")
    await phone.route("**/box/**", lambda route: route.fulfill(json=emptied))
    await says(phone, "Hồ sơ không hợp lệ", "Hòm phiếu đã thay đổi")
    await phone.goto(f"/verify#{council.number}.{'0' * 64}")
    await says(phone, "không thuộc cuộc bỏ phiếu ghi trong địa chỉ")

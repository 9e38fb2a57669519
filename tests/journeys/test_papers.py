"""The registers, signing, exchange, and the first page with its search."""

import asyncio
from datetime import date

import pytest

from office.papers.exchange.tables import inbox
from office.papers.incoming.tables import incoming
from office.papers.outgoing.tables import deliveries, outgoing
from office.papers.signing.verification import check_pdf
from tests.office.papers.exchange.councils import rounds, two_councils
from tests.office.papers.registers.desk import IN, OUT, arrive, enter, issue
from tests.office.papers.signing.authority import PASSWORD
from tests.office.papers.signing.bureau import CHAIR
from tests.office.papers.signing.conftest import authority, bureau, running_authority
from tests.office.secretariat import read_pdf

__all__ = ["authority", "bureau", "running_authority"]


@pytest.mark.slow
async def test_incoming_a_paper_is_numbered_and_assigned(backoffice, user):
    await user.open(backoffice.clerk, f"{IN}/new")
    await user.fill("Tác giả", "Sở Tài chính")
    await user.fill("Tên loại và trích yếu", "Báo cáo thu ngân sách")
    await user.follow("Vào sổ")
    await user.sees("Số đến 1", "Sở Tài chính", "Báo cáo thu ngân sách")
    await user.follow("Giao xử lý")
    await user.select("Người xử lý", "Lê Thị Thu")
    await user.fill("Hạn xử lý", "4/12/2026")
    await user.follow("Giao xử lý")
    assert backoffice.rows(incoming, "handler", "due") == [("Lê Thị Thu", date(2026, 12, 4))]


async def test_outgoing_a_paper_is_numbered_and_sent(backoffice, user):
    paper = enter(backoffice.clerk, "kết quả giám sát", recipients="Sở Y tế\nSở Xây dựng")
    await user.open(backoffice.clerk, f"{OUT}/{paper}")
    await user.follow("Cấp số và ban hành")
    await user.sees("2 nơi chưa gửi")
    await user.follow("Ghi đã gửi")
    assert backoffice.rows(outgoing, "notation", "state") == [("01/BC-HĐND", "issued")]
    assert backoffice.rows(deliveries, "state", "sent_on") == [("sent", date(2026, 11, 30))] * 2


@pytest.mark.slow
async def test_registers_the_book_is_printed(backoffice, user):
    issue(backoffice.clerk, "giám sát")
    await user.open(backoffice.clerk, OUT)
    await user.follow("In sổ")
    backoffice.work()
    printed = read_pdf(await user.download("Tải tệp về"))
    assert "SỔ VĂN BẢN ĐI NĂM" in printed
    assert "01/BC-HĐND" in printed


async def test_today_lists_waiting_work_and_the_search_finds_a_paper(backoffice, user):
    arrive(backoffice.clerk, "Báo cáo thu ngân sách")
    enter(backoffice.clerk, "kết quả giám sát")
    await user.open(backoffice.clerk, "/office")
    await user.sees("Thứ Hai, 30 tháng 11 năm 2026", "Cấp số cho 1 văn bản đi")
    await user.page.keyboard.press("/")
    await user.page.keyboard.insert_text("thu ngan sach")
    async with user.page.expect_navigation():
        await user.page.keyboard.press("Enter")
    await user.sees("Báo cáo thu ngân sách", within="main")
    assert "kết quả giám sát" not in await user.page.inner_text("main")


@pytest.mark.slow
async def test_signing_the_chair_signs_with_a_certificate_file(bureau, authority, user):
    paper = bureau.submit(CHAIR)
    await user.open(bureau.chair, f"/office/signing/sign?paper={paper}")
    await user.upload("Tệp .p12", "key.p12", authority.file("chair"), "application/x-pkcs12")
    await user.fill("Mật khẩu của tệp", PASSWORD)
    await user.follow("Ký văn bản")
    assert bureau.row(paper).state == "signed"
    checked = await asyncio.to_thread(check_pdf, bureau.pdf(paper), bureau.settings)
    assert checked.verdict == "valid"


@pytest.fixture
def councils(tmp_path, office_db, bundled):
    (folder := tmp_path / "exchange").mkdir()
    with two_councils(tmp_path, office_db, exchange_folder=str(folder)) as both:
        yield both


@pytest.mark.slow
async def test_exchange_a_paper_is_sent_and_enters_the_other_councils_register(councils, user):
    sender, receiver = councils
    await user.open(sender.clerk, f"{OUT}/{sender.issue('về đê điều')}")
    await user.follow("Gửi 1 nơi qua Trục")
    rounds(sender, receiver)
    await user.open(receiver.clerk, receiver.page_of("về đê điều"))
    await user.follow("Tiếp nhận, vào sổ")
    await user.page.locator("a[href='/office/incoming/1']").last.wait_for()
    assert receiver.rows(inbox, "state") == [("accepted",)]
    assert receiver.rows(incoming, "serial", "notation") == [("1", "01/NQ-HĐND")]

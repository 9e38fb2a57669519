"""A paper that is signed in ink takes three steps: print, number and upload the scan."""

from datetime import date

import pytest

from office.papers.outgoing.series import MINUTES
from office.papers.outgoing.tables import deliveries, outgoing
from tests.office.papers.outgoing.papers import CHAIR, on, submitted
from tests.office.papers.registers.desk import OUT, pdf_of


async def choose(user, backoffice, label, *files):
    """Upload files, and run their jobs."""
    async with user.page.expect_file_chooser() as dialog:
        await user.press(label)
    await (await dialog.value).set_files(
        [{"name": name, "mimeType": "application/pdf", "buffer": pdf_of(name)} for name in files]
    )
    await user.page.locator("[data-live] [data-busy]").nth(len(files) - 1).wait_for()
    backoffice.work()


@pytest.mark.slow
async def test_outgoing_one_scan_issues_a_paper_but_several_files_do_not(backoffice, user):
    with on(backoffice.office, date(2026, 11, 30)) as tx:
        paper = submitted(tx, "paper", MINUTES, signers=(CHAIR,), title="Biên bản kỳ họp thứ 5")
    await user.open(backoffice.clerk, f"{OUT}/{paper}")
    await user.follow("Cấp số cho bản giấy")
    await choose(user, backoffice, "Tải bản quét lên", "trang-1.pdf", "trang-2.pdf")
    await user.sees("Ban hành với tệp trang-2.pdf")
    assert backoffice.rows(outgoing, "state") == [("numbered",)]
    await user.page.wait_for_load_state()
    await choose(user, backoffice, "Tải bản quét lên", "cả-hai.pdf")
    await user.sees("Đã ban hành", "Thay bản quét")
    await user.page.get_by_text("Thay bản quét").click()
    await choose(user, backoffice, "Chọn bản quét đúng", "đúng.pdf")
    await user.sees("1 tệp đã gỡ")
    assert backoffice.rows(outgoing, "state") == [("issued",)]


@pytest.mark.slow
async def test_outgoing_a_tick_beside_the_scan_records_the_sending(backoffice, user):
    with on(backoffice.office, date(2026, 11, 30)) as tx:
        paper = submitted(tx, "paper", signers=(CHAIR,), recipients=("Chính phủ", "Sở Y tế"))
    await user.open(backoffice.clerk, f"{OUT}/{paper}")
    await user.follow("Cấp số cho bản giấy")
    await user.page.get_by_label("Đã gửi hôm nay").check()
    await choose(user, backoffice, "Tải bản quét lên", "quét.pdf")
    await user.sees("Đã ban hành")
    assert backoffice.rows(deliveries, "state") == [("sent",), ("sent",)]

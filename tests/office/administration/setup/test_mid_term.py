"""A council moves its open work into an empty installation, in a browser."""

from contextlib import AsyncExitStack

import pytest

from tests.office.administration.setup.journey import open_device, set_up
from tests.office.casework.letters.importing_helpers import DENOUNCER
from tests.office.casework.petitions.importing.files import as_xlsx
from tests.support.days import day_ahead


def _ago(days: int) -> str:
    return day_ahead(-days)


@pytest.mark.long
@pytest.mark.timeout(400)
async def test_open_letters_and_tasks_become_one_line(bundled, office, set_up_path, browser):
    letters = (
        ("Ngày nhận", "Họ và tên", "Loại đơn", "Nội dung", "Cơ quan giải quyết", "Ngày chuyển"),
        (_ago(120), "Lê Thị Thu", "Khiếu nại", "Giá bồi thường đất", "UBND tỉnh", _ago(115)),
        (_ago(3), DENOUNCER.name, "Tố cáo", "Thu phí sai quy định", "", ""),
    )
    tasks = (
        ("Nội dung công việc", "Đơn vị chủ trì", "Ngày giao", "Thời hạn", "Tiến độ"),
        ("Sửa đường liên thôn", "Sở Xây dựng", _ago(90), _ago(20), "70%"),
        ("Lắp đèn đường", "Sở Công Thương", _ago(90), _ago(-40), "Đang thực hiện"),
    )
    files = (("letters", "Đơn thư chưa kết thúc", letters), ("tasks", "Nhiệm vụ chưa kết", tasks))
    async with AsyncExitStack() as stack:
        pc = await open_device(browser, stack, office.hub.url + set_up_path)
        await set_up(pc)
        await pc.follow("Khai báo Hội đồng")
        await pc.fill("Tên Hội đồng", "HĐND tỉnh Hương Giang")
        await pc.follow("Lưu")
        for name, title, rows in files:
            await pc.page.goto(f"{office.hub.url}/office/setup")
            await pc.page.locator("#imports").scroll_into_view_if_needed()
            await pc.picture("mid-term-guide")
            async with pc.page.expect_navigation():
                await pc.page.get_by_role("link", name=title).click()
            await pc.upload("Tệp", "so.xlsx", as_xlsx(Sổ=rows))
            await pc.follow("Xem trước")
            assert DENOUNCER.name not in await pc.page.content()
            await pc.picture(f"mid-term-{name}-preview")
            async with pc.page.expect_navigation():
                await pc.page.click(".key.gold")
            await pc.sees("Đã thêm 2")
            await pc.picture(f"mid-term-{name}")
        await pc.page.goto(f"{office.hub.url}/office")
        await pc.picture("mid-term-today")
        await pc.sees("Việc tồn đã quá hạn", "1 đơn thư quá hạn", "1 nhiệm vụ quá hạn")
        pc.assert_no_faults()

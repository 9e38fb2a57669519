"""What `test_sheet.py` shares with other tests."""

from hub.meeting.personnel.sheets import SheetLine
from tests.delegate_ui.conftest import RESTED, Tablet
from tests.delegate_ui.sitting import name_of

TITLE = (
    "Lấy phiếu tín nhiệm đối với người giữ chức vụ do Hội đồng nhân dân tỉnh Nghệ\u00a0An khóa "
    "XVIII, nhiệm kỳ 2021 - 2026 bầu"
)
POSTS = (
    "Phó Chủ tịch Hội đồng nhân dân tỉnh",
    "Ủy viên Ủy ban nhân dân tỉnh, Giám đốc Sở Nông nghiệp và Môi trường",
    "Trưởng Ban Văn hóa - Xã hội Hội đồng nhân dân tỉnh",
)
KEPT = "sessionStorage.getItem('nghitruong.sheet')"


def persons(count: int = 30) -> tuple[SheetLine, ...]:
    """Return so many office-holders with invented names."""
    return tuple(SheetLine(name=name_of(n), posts=POSTS[n % 3]) for n in range(count))


async def mark(tablet: Tablet, row: int, word: str) -> None:
    """Mark one person."""
    await tablet.page.locator(f"#line-{row}").get_by_role("button", name=word, exact=True).click()


async def gold(tablet: Tablet, words: str) -> None:
    """Press the ballot's gold key once it means this, and its rest after that change is over."""
    key = tablet.page.locator(".cover .edge .gold")
    await key.get_by_text(words).wait_for()
    await tablet.page.evaluate(RESTED)
    await key.click()


async def kept(tablet: Tablet) -> str | None:
    """Return what the tablet keeps of the ballot."""
    found: str | None = await tablet.page.evaluate(KEPT)
    return found


async def marked_by_keyboard(tablet: Tablet, persons: int) -> None:
    """Mark everybody with the digits, which go on by themselves."""
    await tablet.says(f"Đã đánh dấu 0/{persons} người")
    await tablet.page.locator("#line-0 button").first.focus()
    for row in range(persons):
        await tablet.page.keyboard.press(str(row % 3 + 1))
    await tablet.says(f"Đã đánh dấu {persons}/{persons} người")

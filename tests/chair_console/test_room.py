"""There is room for everything: the longest titles and names, and 125 delegates."""

import pytest
from msgspec.structs import replace

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.base import Command
from hub.meeting.kinds import AttendanceKind, ItemKind, RequestKind
from hub.meeting.people import Person, Role
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import Plan
from hub.meeting.speaking.floor import EndSpeech, GiveFloorTo
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.speaking.speakers import AskToSpeak
from hub.meeting.state.meeting import Item, Seat, SeatPlan
from hub.meeting.state.vote_state import THE_DRAFT
from hub.meeting.votes.vote_start import PrepareVote
from tests.browsing import grave, looks
from tests.chair_console.chamber import LARGE, OPENED, SMALL, Chamber
from tests.chair_console.page import SCROLLS, says, sound
from tests.delegate_ui.sitting import CHAIR, CLERK, SITTING, council

pytestmark = [pytest.mark.slow, pytest.mark.timeout(90)]
LONGEST_NAME = "Nguyễn Phương Thường Quỳnh"
LONGEST_TITLE = (
    "Nghị quyết quy định nội dung, mức chi từ ngân sách nhà nước bảo đảm cho công tác cải cách "
    "hành chính, chuyển đổi số, tiếp công dân, xử lý đơn khiếu nại, tố cáo, kiến nghị, phản ánh "
    "trên địa bàn thành phố Huế mở rộng giai đoạn từ năm 2026 đến hết 2030"
)
EVERYBODY = tuple(f"E{number:03}" for number in range(1, 126))


def crowd() -> tuple[Person, ...]:
    """Return 125 delegates, each with the longest name; three sit in the presidium."""
    return tuple(
        Person(
            id=who,
            name=LONGEST_NAME,
            mandate=True,
            group=f"G{number % 8 + 1}",
            roles=(Role.DELEGATE, Role.PRESIDIUM) if number < 3 else (Role.DELEGATE,),
            seat=f"S{number}",
        )
        for number, who in enumerate(EVERYBODY)
    )


def places() -> tuple[Seat, ...]:
    """Return a seat for each of them, in rows of fifteen."""
    return tuple(
        Seat(
            id=f"S{number}",
            label=f"{'PABCDEFGH'[number // 15]}{number % 15 + 1:02}",
            x=40 * (number % 15),
            y=40 * (number // 15),
            section="presidium" if number < 3 else "",
        )
        for number in range(125)
    )


def crowded() -> Plan:
    """Return a session of 125 delegates and 60 items, each as long as they come."""
    items = tuple(
        Item(
            id=str(number),
            title=LONGEST_TITLE,
            kind=ItemKind.PLENARY_DISCUSSION,
            minutes=118,
            sitting=SITTING,
        )
        for number in range(1, 61)
    )
    plan = council()
    office = tuple(person for person in plan.people if not person.mandate and not person.represents)
    return replace(
        plan,
        people=(*crowd(), *office),
        items=items,
        presiding=EVERYBODY[0],
        seats=SeatPlan(width=600, height=400, seats=places()),
    )


def begun() -> tuple[tuple[str, Command], ...]:
    """Say that everybody is there, somebody speaks on the last but one item, and thirty wait."""
    chair = EVERYBODY[0]
    here = RecordAttendance(sitting=SITTING, people=EVERYBODY, kind=AttendanceKind.PRESENT)
    return (
        (CLERK, here),
        (chair, replace(OPENED[1])),
        (chair, StartItem(item="59")),
        (chair, OpenRegistration()),
        *((who, AskToSpeak()) for who in EVERYBODY[20:50]),
        (chair, GiveFloorTo(person=EVERYBODY[60], kind=RequestKind.EXPLANATION)),
    )


@pytest.mark.parametrize(
    ("size", "language"),
    looks((SMALL, "en"), seldom=[(LARGE, "vi"), (SMALL, "vi"), (LARGE, "en")]),
)
async def test_the_longest_of_everything_has_room_in_both_languages(
    chamber: Chamber, size: tuple[int, int], language: str
) -> None:
    assert len(LONGEST_TITLE) == 250
    await chamber.open(*begun(), plan=crowded())
    page = await chamber.desk(EVERYBODY[0], size, language=language)
    await page.locator(".stage .drum").wait_for()
    await sound(page, f"crowded-{language}-{size[0]}")
    current = await page.locator(".agenda .now").bounding_box()
    panel = await page.locator(".agenda").bounding_box()
    assert current is not None
    assert panel is not None
    assert panel["y"] < current["y"] < panel["y"] + panel["height"] - current["height"]
    await chamber.ask(EVERYBODY[0], PrepareVote(title=LONGEST_TITLE, item="59", about=THE_DRAFT))
    desk = await chamber.screen(EVERYBODY[0], "desk")
    await chamber.ask(EVERYBODY[0], EndSpeech(speech=desk.parts["floor"]["speech"]["id"]))
    await page.locator(".now.roll").wait_for()
    await sound(page, f"crowded-vote-{language}-{size[0]}")


@pytest.mark.long
async def test_one_rem_is_sixteen_pixels_at_1366_and_nineteen_at_1920(chamber: Chamber) -> None:
    await chamber.open(OPENED)
    for size, rem in ((SMALL, 16), (LARGE, 19)):
        page = await chamber.desk(CHAIR, size, theme="dark")
        await says(page, "Chưa có mục nào đang tiến hành")
        found = await page.evaluate(
            "() => parseFloat(getComputedStyle(document.documentElement).fontSize)"
        )
        assert found == pytest.approx(rem, abs=0.1)
        assert not await page.evaluate(SCROLLS)
        assert await grave(page) == []

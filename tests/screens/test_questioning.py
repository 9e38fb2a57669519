"""A round of questioning as the hall lives through it: desk, secretary, tablet and wall at once."""

import pytest
from playwright.async_api import Page

from hub.meeting.base import HALL
from hub.meeting.questioning.oral_answers import GiveAnswer
from hub.meeting.questioning.promises import LONGEST_PROMISE, RewordPromise, WithdrawPromise
from hub.meeting.questioning.question_requests import RegisterQuestion
from hub.meeting.questioning.question_rounds import CallRound
from hub.meeting.speaking.floor import EndSpeech, GiveFloor
from hub.meeting.speaking.speakers import AskToSpeak
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.hands import ConfirmCount, EnterHands
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote
from tests.chair_console.page import find_other, other, press_gold, sound
from tests.delegate_ui.conftest import LANDSCAPE, PHONE, PORTRAIT, Tablet
from tests.delegate_ui.look_helpers import looked_over
from tests.delegate_ui.sitting import (
    CHAIR,
    CLERK,
    DELEGATES,
    HA,
    INVITEE,
    PHONG,
    SECRETARY,
    SON,
    YEN,
)
from tests.room_display.measuring import readable, unread
from tests.screens.questioning_helpers import ARTEFACTS, PREPARED, Round, hall, plan
from tests.support.browsing import grave, looks, pictured
from tests.support.days import day_ahead
from tests.support.menus import choose

__all__ = ["hall"]

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]


def questions(meeting: Meeting) -> tuple[str, ...]:
    requests = (meeting.requests[key] for key in meeting.rooms[HALL].queue)
    return tuple(one.question for one in requests if one.question)


def first_asked(meeting: Meeting) -> str:
    return next(iter(meeting.questioning.rounds.values())).questions[0]


REGISTERED = (
    *((who, RegisterQuestion()) for who in (SON, PHONG, YEN)),
    (DELEGATES[20], RegisterQuestion(topic="Cải cách thủ tục đất đai")),
)


async def shown(wall: Page, *words: str) -> None:
    """Wait until the wall's scene of questioning says this."""
    scene = wall.locator('.layer:last-child .w-wall[data-scene="questioning"]')
    for word in words:
        await scene.get_by_text(word, exact=False).first.wait_for()


@pytest.mark.long
async def test_a_round_from_registering_to_asking_again(hall: Round) -> None:
    await hall.open(*PREPARED, *REGISTERED[:2], plan=plan())
    tablet, wall = await hall.tablet(), await hall.wall()
    await looked_over_at(tablet, "tablet-registration")
    await registered_with_a_topic(tablet)
    desk = await hall.desk()
    await sound_at(desk, "desk-registered")
    await press_gold(desk, "Mời lượt 1: 3 đại biểu")
    await asked(desk, wall)
    await tablet.says("Đã chất vấn, chờ trả lời")
    for _ in range(2):
        await press_gold(desk, "Ngô Thế Vinh")
    await tablet.says("Đang được trả lời")
    await promised(hall)
    await promise_shown(hall, desk, wall, tablet)
    await press_gold(desk, "Cảm ơn")
    await tablet.says("Chất vấn đã được trả lời")
    await looked_over_at(tablet, "tablet-answered")
    await tablet.key("Chưa rõ, chất vấn lại").click()
    await tablet.says("Vị trí thứ 1")
    await desk.locator(".edge .gold").get_by_text("Nguyễn Minh Kim Hà").wait_for()
    await sound_at(desk, "desk-asks-again")
    await picture(wall, "hall-asks-again")


@pytest.mark.long
async def test_from_undecided_issues_to_an_answer_owed(hall: Round) -> None:
    await hall.open(*PREPARED[:6], *PREPARED[-2:], (SON, AskToSpeak()), plan=plan())
    desk = await hall.desk()
    form = desk.locator("dialog[open]")
    await press_gold(desk, "Quyết định nhóm vấn đề")
    await sound_at(desk, "desk-issues")
    await form.get_by_role("button", name="Chuẩn bị").click()
    chair = await hall.screen(CHAIR, "desk")
    await chair.until(lambda parts: bool(parts.get("vote")))
    vote = chair.parts["vote"]["id"]
    await chair.ask(OpenVote(vote=vote))
    await hall.ask(CLERK, EnterHands(vote=vote, in_favour=50, against=0, abstain=0), "desk")
    await chair.until(lambda parts: "entry" in parts["vote"])
    await chair.ask(ConfirmCount(vote=vote, entry=chair.parts["vote"]["entry"]["id"]))
    await chair.ask(DeclareResult(vote=vote))
    await press_gold(desk, "Ghi nhận nhóm vấn đề")
    await sound_at(desk, "desk-issues-adopted")
    await form.locator("[type=submit]").click()

    tablet = await hall.tablet()
    await tablet.page.get_by_label("Vấn đề sẽ chất vấn").fill("Kè chắn sóng")
    await looked_over_at(tablet, "tablet-topic")
    await tablet.due("Đăng ký chất vấn")
    await press_gold(desk, "Mời lượt 1: 2 đại biểu")
    for name in ("Cao Đình Quốc Sơn", "Nguyễn Minh Kim Hà"):
        await press_gold(desk, name)
    await desk.get_by_text("Kè chắn sóng").first.wait_for()
    await other(desk, "Kết thúc mục này")
    await form.get_by_text("Còn 2 chất vấn chưa được trả lời").wait_for()
    await sound_at(desk, "desk-unanswered")
    await form.get_by_role("button", name="Kết thúc mục này").click()
    await chair.until(
        lambda parts: (
            [one["stage"] for one in parts["questioning"]["questions"].values()]
            == ["in_writing"] * 2
        )
    )
    await sound_at(desk, "desk-finished")


async def registered_with_a_topic(tablet: Tablet) -> None:
    await tablet.key("Phiếu chất vấn").click()
    await tablet.page.get_by_label("Vấn đề sẽ chất vấn").fill("Kè chắn sóng")
    await tablet.due("Đăng ký chất vấn")
    await tablet.says("Vị trí thứ 3")
    await tablet.page.get_by_text("Kè chắn sóng").first.wait_for()
    await tablet.key("Trở lại").click()


async def asked(desk: Page, wall: Page) -> None:
    """Let the three of the round ask, one after another, and the first answer begin."""
    for name in ("Cao Đình Quốc Sơn", "Phạm Hữu Hồng Phong", "Nguyễn Minh Kim Hà"):
        await press_gold(desk, name)
        await shown(wall, name, "Đang chất vấn", "Ngô Thế Vinh")
    await picture(wall, "hall-asking")
    await sound_at(desk, "desk-asking")
    await press_gold(desk, "Ngô Thế Vinh")
    await shown(wall, "Đang trả lời")
    await picture(wall, "hall-answering")


async def promise_shown(hall: Round, desk: Page, wall: Page, tablet: Tablet) -> None:
    """The chair shows the promise; its correction and its withdrawal reach every screen."""
    places = desk.locator(".promised"), wall.locator(".w-promise"), tablet.page.locator(".promises")
    await desk.get_by_role("button", name="Cho hiển thị").click()
    due = "/".join(reversed(day_ahead(100).split("-")))
    for place in places:
        for words in ("trong quý I", "Sở Kế hoạch và Đầu tư", due):
            await place.get_by_text(words).wait_for()
    await wall.wait_for_selector(".layer:only-child .w-promise")
    await readable(wall, ".w-title")
    await picture(wall, "hall-promise")
    await sound_at(desk, "desk-promise-shown")
    await looked_over_at(tablet, "tablet-promise")
    secretary = await hall.screen(SECRETARY, "desk")
    await secretary.until(lambda parts: "questions" in parts)
    [key] = secretary.parts["questions"]["promises"]
    text = ("Giải ngân hết vốn hỗ trợ. " * 100)[:LONGEST_PROMISE]
    await secretary.ask(RewordPromise(promise=key, text=text, body="Sở Y tế", reason="Nghe lại"))
    for place in places:
        await place.get_by_text("Sở Y tế").wait_for()
    await wall.get_by_text("Trang ").wait_for()
    assert await unread(wall) == []
    await picture(wall, "hall-promise-long")
    await sound_at(desk, "desk-promise-long")
    await secretary.ask(WithdrawPromise(promise=key, reason="Ghi nhầm"))
    for place in places:
        await place.wait_for(state="detached")


async def promised(hall: Round) -> None:
    """The secretary puts down what is promised, with two touches and the words."""
    secretary = await hall.desk(SECRETARY)
    await secretary.get_by_role("button", name="Ghi lời hứa").click()
    form = secretary.locator("dialog[open]")
    await form.get_by_label("Nội dung hứa").fill("Giải ngân hết vốn hỗ trợ trong quý I")
    await form.get_by_label("Thời hạn").fill(day_ahead(100))
    await pictured(secretary, ARTEFACTS / "desk-promise.png")
    assert await grave(secretary) == []
    await form.get_by_role("button", name="Ghi", exact=False).last.click()
    await form.wait_for(state="detached")
    await find_other(secretary, "Lời hứa")
    await secretary.get_by_role("menuitem", name="Lời hứa").click()
    await secretary.locator(".notice", has_text="hỗ trợ trong quý I").wait_for()
    await sound_at(secretary, "desk-promises")


async def test_a_form_is_written_on_the_tablet_and_kept_until_it_is_handed_in(hall: Round) -> None:
    await hall.open(*PREPARED, plan=plan())
    tablet = await hall.tablet(SON)
    await tablet.other("Phiếu chất vấn")
    await looked_over_at(tablet, "tablet-questions")
    await tablet.key("Viết phiếu chất vấn").click()
    await tablet.page.get_by_label("Người bị chất vấn").select_option(INVITEE)
    await tablet.page.get_by_label("Vấn đề chất vấn").fill("Hỗ trợ doanh nghiệp")
    await tablet.page.get_by_label("Nội dung chất vấn").fill("Bao giờ hoàn thành?")
    await tablet.page.reload()
    await tablet.page.wait_for_selector(".page:not(.under) .edge")
    await tablet.other("Phiếu chất vấn")
    await tablet.key("Viết phiếu chất vấn").click()
    await looked_over_at(tablet, "tablet-writing")
    await tablet.due("Gửi phiếu chất vấn")
    await tablet.page.get_by_text("Đã gửi phiếu chất vấn").wait_for()
    await tablet.key("Đăng ký hỏi tại phiên họp").click()
    await tablet.says("Vị trí thứ 1")
    await looked_over_at(tablet, "tablet-my-questions")


SPOKEN = (
    (CHAIR, lambda meeting: CallRound(questions=questions(meeting)[:3])),
    (CHAIR, lambda meeting: GiveFloor(request=meeting.rooms[HALL].queue[0])),
    (CHAIR, lambda meeting: EndSpeech(speech=meeting.rooms[HALL].speech.id)),
    (
        CHAIR,
        lambda meeting: GiveAnswer(question=first_asked(meeting)),
    ),
)


@pytest.mark.parametrize(
    ("theme", "language", "size"),
    looks(("light", "en", PHONE), seldom=[("dark", "vi", PORTRAIT), ("dark", "en", LANDSCAPE)]),
)
async def test_questioning_fits_every_screen(
    hall: Round, theme: str, language: str, size: tuple[int, int]
) -> None:
    await hall.open(*PREPARED, *REGISTERED, *SPOKEN, plan=plan())
    name = f"{size[0]}-{theme}-{language}"
    tablet = await hall.tablet(HA, size=size, theme=theme, language=language)
    await looked_over_at(tablet, f"tablet-{name}")
    forms = "Phiếu chất vấn" if language == "vi" else "Question forms"
    await choose(tablet.page, forms)
    await looked_over_at(tablet, f"tablet-questions-{name}")
    desk = await hall.desk(theme=theme, language=language)
    await sound_at(desk, f"desk-{theme}-{language}")
    await desk.locator(".side > .foot .key").first.click()
    await pictured(desk, ARTEFACTS / f"desk-round-{theme}-{language}.png")
    assert await grave(desk) == []


async def looked_over_at(tablet: Tablet, name: str) -> None:
    await looked_over(tablet, f"../questioning/{name}")


async def sound_at(page: Page, name: str) -> None:
    await page.evaluate("document.fonts.ready")
    await sound(page, f"../questioning/{name}")


async def picture(wall: Page, name: str) -> None:
    await wall.evaluate("document.fonts.ready")
    await pictured(wall, ARTEFACTS / f"{name}.png")
    assert await grave(wall) == []

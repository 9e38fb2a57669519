"""In and after a closed time the desk shows the wall as it is, and warns before it tells more."""

import pytest

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.agenda.insertion import InsertItem
from hub.meeting.kinds import SceneKind
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.hall import ShowScene
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.speaking.speakers import AskToSpeak
from tests.chair_console.chamber import OPENED, PRESENT, Chamber, present
from tests.chair_console.page import says, sound, unfold_hall
from tests.delegate_ui.sitting import CHAIR, SITTING, YEN

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]
SECRET = "Xem xét kỷ luật cán bộ"


async def test_the_preview_names_a_private_item_no_sooner_than_the_wall(chamber: Chamber) -> None:
    shut = DecidePrivacy(sitting=SITTING, closed=True, reason="Nhân sự")
    await chamber.open(OPENED, present(*PRESENT), (CHAIR, shut))
    inserted = await chamber.ask(CHAIR, InsertItem(title=SECRET, minutes=10, reason="Có đơn"))
    await chamber.ask(CHAIR, StartItem(item=f"new-{inserted['number']}"))
    await chamber.ask(CHAIR, OpenRegistration())
    await chamber.ask(YEN, AskToSpeak(), "tablet")
    page = await chamber.desk()
    await unfold_hall(page)
    preview = page.locator(".hall .w-preview")
    await preview.get_by_text("Phiên họp kín").wait_for()
    await sound(page, "closed")
    await chamber.ask(CHAIR, DecidePrivacy(sitting=SITTING, closed=False, reason="Đã xong"))
    await preview.get_by_text("Nội dung họp kín").wait_for()
    await says(page, "Nội dung họp kín này sẽ hiện công khai")
    assert SECRET not in " ".join((await preview.inner_text()).split())
    await sound(page, "closed-over")
    await chamber.ask(CHAIR, GiveFloorTo(person=YEN))
    await chamber.ask(CHAIR, ShowScene(kind=SceneKind.ITEM))
    await preview.get_by_text(SECRET).wait_for()

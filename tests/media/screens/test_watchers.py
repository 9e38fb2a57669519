"""A guest's loudspeaker plays the hall: after their own press, and never in a closed sitting."""

from pathlib import Path

import pytest
from msgspec.structs import replace

from hub.auth.service import Door
from hub.meeting.media.admission import Admit, SendOut
from hub.meeting.media.gates import Track
from hub.meeting.people import Party, Person, Role
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.home import HOME, AttendFromHome
from hub.meeting.sitting.membership import ChangePerson
from hub.meeting.speaking.floor import GiveFloorTo
from tests.delegate_ui.sitting import CHAIR, HA, INVITEE, OBSERVER, SECRETARY, SITTING, TECHNICIAN
from tests.media.at_home import opens_microphone, press_due, reaches
from tests.media.devices import Grey, Tone
from tests.media.machines import a_machine, allow_devices
from tests.media.screens.lobby_bell_helpers import looks_right, sitting
from tests.media.through_hub import a_hall, reached

pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(240),
    pytest.mark.usefixtures("bundled"),
]


@pytest.mark.parametrize("who", [pytest.param(INVITEE, marks=pytest.mark.long), OBSERVER])
async def test_the_hall_is_heard_and_seen_on_a_press(tmp_path: Path, who: str) -> None:
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall, a_machine() as machine:
        await sitting(hall)
        chair, feed = await hall.screen(CHAIR, "desk"), await hall.screen(TECHNICIAN, "desk")
        await reached(feed)
        tracks = {Track.VOICE: Tone(440), Track.FULL: Grey(120, 5)}
        await feed.publish(Party(room="hall"), tracks, place=True)
        page = await machine.open(hall, "/tablet", who, Door.SEAT)
        await page.get_by_text("Theo dõi hình và tiếng").click()  # a touch that is not the key
        assert not await machine.card.sounds(seconds=2)
        await page.get_by_role("button", name="Xem và nghe").click()
        assert await machine.card.sounds()
        await page.locator(".film:not(.dark)").first.wait_for()
        await looks_right(page, f"watching-{who}")
        await chair.ask(DecidePrivacy(sitting=SITTING, closed=True, reason="Nhân sự"))
        await page.locator("main.single").wait_for()
        await looks_right(page, f"shut-out-{who}")
        await machine.card.falls_silent()  # the browser's buffer plays out first
        assert not await machine.card.sounds(seconds=2)


@pytest.mark.long
async def test_an_observer_afar_waits_at_the_door_and_can_be_sent_out(tmp_path: Path) -> None:
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall, a_machine() as machine:
        await sitting(hall)
        desk, feed = await hall.screen(SECRETARY, "desk"), await hall.screen(TECHNICIAN, "desk")
        await desk.ask(AttendFromHome(person=HA))
        was = Person(id=OBSERVER, name="Phan Quan Sát", roles=(Role.OBSERVER,))
        await desk.ask(ChangePerson(was=was, person=replace(was, room=HOME)))
        await reached(feed)
        await feed.publish(Party(room="hall"), {Track.VOICE: Tone(440)}, place=True)
        page = await machine.open(hall, "/tablet", OBSERVER, Door.SEAT)
        await page.get_by_role("button", name="Xem và nghe").click()
        await desk.until(
            lambda _: Party(person=OBSERVER).key in desk.told["link"].get("waiting", ())
        )
        await looks_right(page, "observer-waits")
        assert not await machine.card.sounds(seconds=2)
        await desk.ask(Admit(people=(OBSERVER,)))
        assert await machine.card.sounds()
        await desk.ask(SendOut(people=(OBSERVER,), reason="Hết phần công khai"))
        await page.get_by_text("đã mời ra khỏi phòng họp").wait_for()
        await page.get_by_text("Lý do: Hết phần công khai").wait_for()
        await looks_right(page, "observer-sent-out")
        await machine.card.falls_silent()  # the browser's buffer plays out first
        assert not await machine.card.sounds(seconds=2)


@pytest.mark.long
async def test_an_observer_in_a_remote_room_enters_and_leaves_with_it(tmp_path: Path) -> None:
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall, a_machine() as machine:
        await sitting(hall)
        desk, feed = await hall.screen(SECRETARY, "desk"), await hall.screen(TECHNICIAN, "desk")
        was = Person(id=OBSERVER, name="Phan Quan Sát", roles=(Role.OBSERVER,))
        await desk.ask(ChangePerson(was=was, person=replace(was, room="ks")))
        await reached(feed)
        await feed.publish(Party(room="hall"), {Track.VOICE: Tone(440)}, place=True)
        page = await machine.open(hall, "/tablet", OBSERVER, Door.SEAT)
        await page.get_by_role("button", name="Xem và nghe").click()
        assert not await machine.card.sounds(seconds=2)
        await desk.ask(Admit(places=("ks",)))
        assert await machine.card.sounds()
        await desk.ask(SendOut(places=("ks",), reason="Tiếng vọng từ loa"))
        await machine.card.falls_silent()  # the browser's buffer plays out first
        assert not await machine.card.sounds(seconds=2)


@pytest.mark.long
async def test_an_invitee_at_home_joins_like_a_delegate_and_is_called(tmp_path: Path) -> None:
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall, a_machine(camera=True) as home:
        await sitting(hall, INVITEE)
        chair = await hall.screen(CHAIR, "desk")
        page = await home.open(hall, "/tablet", INVITEE, Door.SEAT)
        await press_due(page, "Điểm danh")
        await allow_devices(page)
        await press_due(page, "Tham gia từ xa")
        await press_due(page, "Xin vào phòng họp")
        await reaches(page, "waiting")
        await chair.ask(Admit(people=(INVITEE,)))
        await chair.ask(GiveFloorTo(person=INVITEE))
        await reaches(page, "called")
        await opens_microphone(page)
        await page.get_by_role("button", name="Kết thúc phát biểu").wait_for()

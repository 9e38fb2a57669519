"""The demonstration has people far away who move and speak, whatever the chair does."""

import asyncio
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
from playwright.async_api import Page

from hub.catalogue import text
from hub.meeting.kinds import Form
from hub.meeting.people import Party
from hub.meeting.sitting.demonstration import SwitchSimulation
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import AddSitting, CloseSitting, ResumeSitting, SuspendSitting
from hub.meeting.speaking.floor import EndSpeech, GiveFloor, GiveFloorTo
from hub.meeting.votes.vote_results import AnnulVote
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from nghitruong.demo import cast
from nghitruong.demo.afar.camera import Camera
from nghitruong.demo.afar.reels import reels_of
from nghitruong.demo.afar.screen import MediaScreen
from nghitruong.demo.simulation import stop_recording
from tests.hub.web.guests import Guest
from tests.media.devices import until
from tests.media.machines import Machine, a_machine
from tests.media.screens.afar_helpers import picture
from tests.nghitruong.cli.demo_helpers import demo
from tests.nghitruong.cli.running import running
from tests.nghitruong.demo.afar_helpers import enter, hall_hears, moves
from tests.support.pace import PATIENCE, PATIENCE_MS
from tests.support.ports import free_port

pytestmark = [
    pytest.mark.slow,
    pytest.mark.timeout(240),
    pytest.mark.no_cover,
    pytest.mark.usefixtures("bundled"),
]
HOME, ROOM = f"person/{cast.FIGURE_AT_HOME}", f"room/{cast.FIGURES_ROOM}"
ALL = {HOME, ROOM, "room/hall"}
DELEGATE_IN_ROOM = "HG084"
Links = dict[str, str]


@pytest.fixture
def links(tmp_path: Path) -> Iterator[Links]:
    media = {"MEDIA": "serve", "MEDIA_PORT": str(free_port()), "MEDIA_HOSTS": "127.0.0.1"}
    environment = {f"NGHITRUONG_{name}": value for name, value in media.items()}
    with running(
        *demo(tmp_path / "d", "--json"), **environment, NGHITRUONG_LANGUAGE="vi"
    ) as served:
        ways = served.told()
        people = {one["role"]: one["sign_in"] for one in ways["people"]}
        yield people | {"wall": ways["displays"][0]["url"]}
        assert "Traceback" not in served.stop()[1]


def desk_of(link: str) -> MediaScreen:
    guest = Guest(link.partition("/in/")[0])
    with closing(guest.browser):
        guest.open(link)
        guest.send("/in")
    url = f"{guest.origin.replace('http', 'ws')}/live?screen=desk"
    return MediaScreen(url, {"nt-desk": guest.cookie("nt-desk") or ""}, guest.origin)


async def visit(machine: Machine, link: str, size: tuple[int, int] = (1366, 768)) -> Page:
    page = await machine.browser.new_page(viewport={"width": size[0], "height": size[1]})
    page.set_default_timeout(PATIENCE_MS)
    await page.goto(link)
    return page


async def sending(desk: MediaScreen, parties: set[str]) -> None:
    await until(lambda: set(desk.told.get("link", {}).get("connected", ())) == parties)


async def next_sitting(desk: MediaScreen) -> None:
    hours = {"starts": "2099-01-05T08:00", "ends": "2099-01-05T11:00"}
    await desk.ask(AddSitting(title="Họp thêm", reason="Chưa xong", **hours))
    await desk.ask(CloseSitting(sitting="B5"))
    await desk.until(lambda parts: parts["attendance"]["sitting"] != "B5", PATIENCE)
    await desk.until(lambda parts: parts["attendance"]["quorate"], PATIENCE)
    await desk.until(lambda parts: cast.FIGURE_AT_HOME in parts["attendance"]["people"], PATIENCE)
    await desk.ask(OpenSitting(sitting=desk.parts["attendance"]["sitting"]))


@pytest.mark.long
async def test_the_wall_shows_and_plays_them_at_once_after_a_break_and_in_the_next_sitting(
    links: Links,
) -> None:
    async with a_machine() as machine, desk_of(links["chair"]) as desk:
        await desk.ask(GiveFloorTo(person=cast.FIGURE_AT_HOME))
        wall = await visit(machine, links["wall"], (1920, 1080))
        await wall.wait_for_url("**/display*")
        await moves(wall)
        await wall.mouse.click(9, 9)
        assert await machine.card.sounds()
        await hall_hears(desk, HOME)
        await picture(wall, "demo-wall")
        await desk.ask(SuspendSitting(sitting="B5"))
        await desk.ask(ResumeSitting(sitting="B5"))
        await desk.ask(GiveFloorTo(person=DELEGATE_IN_ROOM))
        await hall_hears(desk, ROOM)
        await next_sitting(desk)
        await desk.ask(GiveFloorTo(person=cast.FIGURE_AT_HOME))
        await hall_hears(desk, HOME)


@pytest.mark.parametrize(
    "role",
    [
        "home",
        pytest.param("operator", marks=pytest.mark.long),
        pytest.param("observer", marks=pytest.mark.soak),
    ],
)
async def test_a_visitor_far_away_sees_and_hears_the_speaker_and_then_the_hall(
    links: Links, role: str
) -> None:
    async with a_machine(camera=True) as machine, desk_of(links["chair"]) as desk:
        await desk.ask(GiveFloorTo(person=cast.FIGURE_AT_HOME))
        page = await visit(machine, links[role])
        await page.click("form[action='/in'] button")
        if role == "observer":
            await page.get_by_role("button", name=text("vi", "tablet.afar.watch")).click()
        else:
            await enter(page)
        await moves(page)
        assert await machine.card.sounds()
        await picture(page, f"demo-{role}")
        await desk.ask(GiveFloor(request=desk.parts["floor"]["order"][0]))
        await page.get_by_text("Hoàng Thị Lệ Hằng").first.wait_for()
        await moves(page)
        assert await machine.card.sounds()
        await picture(page, f"demo-{role}-hall")


@pytest.mark.long
async def test_made_up_cameras_give_way_to_a_real_one_and_to_the_switch(links: Links) -> None:
    reels = reels_of("home")
    async with desk_of(links["technician"]) as desk:
        await sending(desk, ALL)
        real = Camera(desk, Party(room="hall"), reels)
        sends = asyncio.create_task(real.send())
        await until(lambda: real.player)
        await desk.ask(SwitchSimulation(on=False))
        await sending(desk, {"room/hall"})
        await desk.ask(SwitchSimulation(on=True))
        await sending(desk, ALL)
        assert not sends.done()
        sends.cancel()
        await sending(desk, {HOME, ROOM})
        await sending(desk, ALL)
    async with desk_of(links["chair"]) as chair:
        await counts_hands_and_stops_recording(chair)


async def counts_hands_and_stops_recording(chair: MediaScreen) -> None:
    """The made-up room reports, and the recording ends only once the vote is over."""
    await until(lambda: chair.told.get("recording", {}).get("on"))
    await chair.ask(EndSpeech(speech=chair.parts["floor"]["speech"]["id"]))
    vote = str((await chair.ask(PrepareVote(title="Giơ tay", form=Form.HANDS)))["number"])
    await chair.ask(OpenVote(vote=vote))
    await chair.until(lambda parts: cast.FIGURES_ROOM in parts["vote"].get("hands", {}), PATIENCE)
    assert not await stop_recording(chair, "Dùng thử")
    await chair.ask(AnnulVote(vote=vote, reason="Chỉ là thử"))
    assert await stop_recording(chair, "Dùng thử")
    await until(lambda: not chair.told["recording"].get("on"))

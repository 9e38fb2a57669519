"""A delegate's main path in Firefox and in WebKit, the engine of every iPad."""

import asyncio

import pytest

from hub.auth import accounts
from hub.auth.service import Door
from hub.meeting.media.admission import Admit
from hub.meeting.people import Party
from hub.meeting.speaking.floor import EndSpeech, GiveFloorTo
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.delegate_ui.conftest import OTHERS, RESTED, present
from tests.delegate_ui.reading import DRAFT
from tests.delegate_ui.sitting import CHAIR, DISCUSSION, HA, REMOTE
from tests.delegate_ui.wire import Wire
from tests.hub.auth.hall import THE_HUB
from tests.media.from_afar import discussing
from tests.media.servers import reachable
from tests.media.signalling.through_hub_helpers import speaking
from tests.media.through_hub import Hall, reached
from tests.office.sessions.documents.papers import papers_in
from tests.support.engines import firefox, webkit

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(120)]


@pytest.mark.parametrize("engine", [firefox, webkit])
async def test_a_delegate_signs_in_reads_votes_and_reconnects(engine, tmp_path, bundled):
    hosts = ",".join(("127.0.0.1", *reachable()))  # Firefox sends no media over the loopback
    async with (
        Hall(tmp_path / "data", NGHITRUONG_LANGUAGE="vi", NGHITRUONG_MEDIA_HOSTS=hosts) as hall,
        Wire(hall.hub.port) as wire,
        engine(tmp_path) as browser,
    ):
        hub = hall.hub
        hub.environment["NGHITRUONG_ORIGINS"] = f"{wire.url},{hub.url}"
        await discussing(hall)
        clerk, mark = present(*OTHERS, HA)
        await (await hall.screen(clerk, "desk")).ask(mark)
        chair = await hall.screen(CHAIR, "desk")
        pin = accounts.new_pin(hub.doors, HA, THE_HUB, hub.clock.now())
        with papers_in(hub.data) as papers:
            await asyncio.to_thread(papers.add, DRAFT, item=DISCUSSION)

        await browser.goto(f"{wire.url}/sign-in")
        if engine is firefox or await browser.evaluate("'RTCPeerConnection' in window"):
            await sees_a_remote_speaker(browser, hall, chair)
            await browser.goto(f"{wire.url}/sign-in")
        await browser.submit("[name=number]", HA)
        await browser.submit("[name=pin]", pin)

        await browser.click(".rd-rows button")
        await browser.until("document.querySelector('.leaf img').naturalWidth > 0")
        await browser.shows(".leaf [data-word]", "Phạm")
        await browser.keep_picture("reading")

        vote = str((await chair.ask(PrepareVote(title="Mức hỗ trợ", seconds=600)))["number"])
        await chair.ask(OpenVote(vote=vote))
        await browser.shows(".ch.for")
        await browser.evaluate(f"({RESTED})()")
        await browser.click(".ch.for")
        await browser.shows(".cover .bs", "Đã ghi nhận")

        wire.cut()
        await browser.click(".ch.against")
        await browser.shows(".cover .bs", "CHƯA được ghi nhận")
        wire.mend()
        await browser.shows(".cover .bs", "Đã đổi")
        await browser.keep_picture("voted")
        await chair.ask(CloseVote(vote=vote))
        await chair.ask(DeclareResult(vote=vote))
        await chair.until(lambda parts: parts["vote"]["stage"] == "declared")
        tally = chair.parts["vote"]["tally"]
        assert (tally["in_favour"], tally["against"]) == (0, 1)


async def sees_a_remote_speaker(browser, hall, chair):
    [(name, token)] = hall.cookies("W1", Door.WALL, "wall").items()
    await browser.evaluate(f"document.cookie = '{name}={token}'")
    await browser.goto(f"{hall.hub.url}/display")
    await reached(chair)
    await chair.ask(Admit(people=(REMOTE,)))
    await speaking(speaker := await hall.screen(REMOTE), Party(person=REMOTE), 440, 200)
    await chair.ask(GiveFloorTo(person=REMOTE))
    await browser.shows(".w-camera video:not(.dark)")
    await browser.keep_picture("speaker")
    await chair.ask(EndSpeech(speech=chair.parts["floor"]["speech"]["id"]))
    await speaker.leave()

"""The wall shows captions below its scene, says who wrote them, and drops them with the doors."""

import asyncio
import os
from pathlib import Path

import pytest

from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.speaking.floor import GiveFloorTo
from tests.media.clips.tones import Recording
from tests.office.decisions.record.transcripts.conftest import model
from tests.office.decisions.record.transcripts.reciting import spoken
from tests.room_display.conftest import ROOT, Chamber
from tests.room_display.council import SITTING

__all__ = ["model"]
pytestmark = [pytest.mark.long, pytest.mark.asyncio(loop_scope="session")]
SAID = "Kính thưa các vị đại biểu. Tôi đồng ý với báo cáo về tình hình kinh tế xã hội năm nay."


@pytest.mark.timeout(180)
async def test_captions_come_and_go(chamber: Chamber, model: Path) -> None:
    hub, chosen = chamber.hub, os.environ.get("SPEECH_MODEL", str(model))
    hub.environment |= {"NGHITRUONG_SPEECH_MODEL": chosen, "NGHITRUONG_SPEECH_CAPTIONS": "true"}
    meeting = await chamber.open(lambda past: past.opened())
    wall = await chamber.wall()
    recording = Recording(hub.data / "recordings" / "1" / SITTING, hub.clock.now())
    await asyncio.to_thread(lambda: recording.voice("r-hall", 0, spoken(SAID) * 15))
    speaker = [one.id for one in meeting.people.values() if one.mandate][20]
    await chamber.ask(GiveFloorTo(person=speaker))
    await wall.wait_for_selector(".caption p:not(:empty)")
    await wall.screenshot(path=ROOT / "artefacts/wall-captions.png")
    assert " giây" in await wall.inner_text(".caption small:has-text('do máy ghi')")
    scene, band = [await wall.locator(one).bounding_box() for one in (".stage", ".caption")]
    assert scene["y"] + scene["height"] <= band["y"] + 1
    await chamber.ask(DecidePrivacy(sitting=SITTING, closed=True, reason="công tác nhân sự"))
    await wall.wait_for_selector(".caption", state="detached")

"""What `test_wall_sound.py` shares with other tests."""

from collections.abc import AsyncIterator
from pathlib import Path

import pytest
import pytest_asyncio

from hub.meeting.media.admission import Admit
from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from hub.meeting.speaking.floor import GiveFloorTo
from tests.delegate_ui.sitting import CHAIR, REMOTE
from tests.media.devices import Grey, Tone
from tests.media.from_afar import discussing
from tests.media.through_hub import Hall, HybridScreen, a_hall, reached

pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(180),
    pytest.mark.usefixtures("bundled", "loopback"),
    pytest.mark.asyncio(loop_scope="session"),
]
SPEAKER = Party(person=REMOTE)


@pytest_asyncio.fixture(loop_scope="session")
async def hall(tmp_path: Path) -> AsyncIterator[Hall]:
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall:
        yield hall


async def speaking(hall: Hall, *, camera: bool = False) -> HybridScreen:
    """Let somebody speak from home; return the chair's desk."""
    chair = await (await discussing(hall)).screen(CHAIR, "desk")
    await reached(chair)
    seen = {Track.FULL: Grey(120, 5)} if camera else {}
    await (await hall.screen(REMOTE)).publish(SPEAKER, {Track.VOICE: Tone(600), **seen})
    await chair.ask(Admit(people=(REMOTE,)))
    await chair.ask(GiveFloorTo(person=REMOTE))
    return chair

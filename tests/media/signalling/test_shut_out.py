"""A closed sitting that those afar may follow tells a watcher nothing of who speaks."""

from pathlib import Path

import pytest

from hub.meeting.media.admission import Admit
from hub.meeting.people import Party
from hub.meeting.rules.settings import Settings
from hub.meeting.speaking.floor import GiveFloorTo
from tests.hub.meeting.media.gates_helpers import CLOSE, REOPEN, without_operator
from tests.hub.meeting.sentences import CHAIR
from tests.media.signalling.through_hub_helpers import A82, A83, BEGUN, speaking
from tests.media.through_hub import MediaRejected, a_hall, reached

pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(90),
    pytest.mark.usefixtures("bundled"),
]


async def test_neither_levels_nor_places_name_the_speaker(tmp_path: Path) -> None:
    async with a_hall(tmp_path) as hall:
        await hall.opens(without_operator(settings=Settings(closed_stops_remote=False)), *BEGUN)
        desk = await hall.screen(CHAIR, "desk")
        await reached(desk)
        observer, member = await hall.screen("O1"), await hall.screen("A83")
        await observer.subscribe(Party(person="O1"), stage=1, voices=1)
        await member.subscribe(A83, stage=1, voices=1)
        for command in (Admit(people=("A82", "A83")), CLOSE, GiveFloorTo(person="A82")):
            await desk.ask(command)
        await speaking(await hall.screen("A82"), A82, 440, 90)
        await member.until(lambda parts: A82.key in str(parts.get("levels")))
        with pytest.raises(MediaRejected):  # answered after all that it was sent
            await observer.says("publish", tracks={"0": "voice"}, sdp="v=0")
        assert A82.key not in str(observer.parts)
        await desk.ask(REOPEN)
        await observer.shows(stage=[A82.key])

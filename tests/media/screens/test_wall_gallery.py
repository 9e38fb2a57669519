"""More people afar than the wall has tiles: all get their turn, each over their own name."""

import pytest
from msgspec.structs import replace

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import SceneKind
from hub.meeting.media.admission import Admit
from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.sitting.hall import ShowScene
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.speaking.floor import GiveFloorTo
from tests.delegate_ui.sitting import CHAIR, DELEGATES, DISCUSSION, OPERATOR, SITTING, council
from tests.media.devices import Grey, Tone
from tests.media.machines import a_machine
from tests.media.screens.afar_helpers import picture
from tests.media.screens.wall_sound_helpers import hall as hall
from tests.media.screens.wall_sound_helpers import pytestmark as pytestmark
from tests.media.through_hub import Hall, HybridScreen, reached
from tests.media.walls import a_wall
from tests.support.browsing import grave

AFAR = DELEGATES[-8:]
SPEAKER = AFAR[-1]
GREYS = {who: 40 + 25 * place for place, who in enumerate(AFAR[:-1])}
# Until all have been seen: how bright the picture over each name is, in the scale of video.
SEEN = """(count) => {
  window.seen ??= {};
  const pen = document.createElement("canvas").getContext("2d");
  for (const film of document.querySelectorAll(".w-tiles video:not(.dark)")) {
    pen.drawImage(film, 0, 0, 9, 9);
    const grey = 16 + pen.getImageData(4, 4, 1, 1).data[1] * 219 / 255;
    seen[film.closest("li").querySelector("b").textContent] = grey;
  }
  return Object.keys(seen).length === count && seen;
}"""


async def all_send(hall: Hall) -> HybridScreen:
    """Let eight join, one of them without a camera; return the chair's desk."""
    planned = council()
    people = (
        replace(one, room="ks", seat=None) if one.id in AFAR else one for one in planned.people
    )
    await hall.opens(
        replace(planned, people=tuple(one for one in people if one.id != OPERATOR)),
        (CHAIR, OpenSitting(sitting=SITTING)),
        *((who, CheckIn(sitting=SITTING)) for who in AFAR),
        (CHAIR, Admit(people=AFAR)),
    )
    chair = await hall.screen(CHAIR, "desk")
    await reached(chair)
    for who, grey in GREYS.items():
        await (await hall.screen(who)).publish(Party(person=who), {Track.THUMBNAIL: Grey(grey, 4)})
    await (await hall.screen(SPEAKER)).publish(Party(person=SPEAKER), {Track.VOICE: Tone(600)})
    return chair


@pytest.mark.long
async def test_the_gallery_turns_and_whoever_speaks_stays(hall: Hall) -> None:
    chair = await all_send(hall)
    names = {who: one["name"] for who, one in chair.parts["people"]["people"].items()}
    async with a_machine() as machine:
        wall = await a_wall(machine, hall)
        await wall.shows(".w-tiles[data-count='6']")
        await chair.ask(StartItem(item=DISCUSSION))
        await chair.ask(GiveFloorTo(person=SPEAKER))
        await wall.shows("[data-scene=speaker]")
        await chair.ask(ShowScene(kind=SceneKind.GALLERY))
        await wall.shows(".w-tiles .speaks")
        seen = await wall.page.wait_for_function(SEEN, arg=len(GREYS), polling=500)
        wanted = {names[who]: grey for who, grey in GREYS.items()}
        assert await seen.json_value() == pytest.approx(wanted, abs=8)
        said = await wall.page.locator(".w-tiles .speaks :is(b, span)").all_text_contents()
        assert said == ["Chỉ có tiếng", names[SPEAKER], "Đang phát biểu"]
        assert await grave(wall.page) == []
        await picture(wall.page, "wall-gallery")

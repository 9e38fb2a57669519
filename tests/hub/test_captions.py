"""Captions reach walls and the public while the doors are open, and only then."""

import asyncio
import shutil
from array import array
from collections.abc import Callable
from pathlib import Path

import pytest
from msgspec.structs import replace

from hub.auth.service import Door
from hub.meeting.base import HALL, SECOND, Command
from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from hub.meeting.state.meeting import Meeting
from nghitruong.app.caption_child import Window, samples_in
from nghitruong.app.captions import current_turn
from office.kit.changes import change
from office.kit.database.engine import open_office
from office.sessions.documents.tables import paper_items
from office.text.ml_models import store
from tests.hub.auth.hall import THE_HUB
from tests.hub.captions_helpers import CLOSE, SPEAKING, captioning
from tests.hub.meeting.sentences import CHAIR
from tests.hub.served import Hub, by_command
from tests.media.clips.tones import BEGAN, Recording, tone
from tests.media.devices import Tone
from tests.media.through_hub import HybridScreen
from tests.nghitruong.edge.conftest import Halls, halls
from tests.nghitruong.edge.edges import Edge, wall
from tests.office.decisions.record.transcripts.conftest import model
from tests.office.decisions.record.transcripts.reciting import SENTENCE, spoken
from tests.support.pace import PATIENCE
from tests.support.ports import free_port

__all__ = ["halls", "model"]
pytestmark = pytest.mark.timeout(180)


def watching(at: Hub | Edge, kind: str, cookies: dict[str, str] | None = None) -> HybridScreen:
    return HybridScreen(f"ws://127.0.0.1:{at.port}/live?screen={kind}", cookies or {}, at.url)


async def reads(*screens: HybridScreen, words: bool) -> None:
    for one in screens:
        await one.until(lambda got: bool(got.get("caption", {}).get("text")) == words, PATIENCE)


def mark_secret(hub: Hub) -> None:
    engine = open_office(hub.data, "")
    with change(engine, THE_HUB, 1) as tx:
        tx.insert(paper_items, session=1, item="2")
    engine.dispose()


@pytest.mark.slow
async def test_captions_are_not_journaled_and_end_with_a_secret(hub: Hub, model: Path) -> None:
    await asyncio.to_thread(hub.prepare, None, *SPEAKING)
    await asyncio.to_thread(captioning, hub, model)
    cookies = await asyncio.to_thread(hub.cookies, "A7", Door.SEAT)
    paired = await asyncio.to_thread(wall, hub)
    async with watching(hub, "hall", paired) as hall, watching(hub, "tablet", cookies) as tablet:
        await reads(hall, words=True)
        caption = hall.parts["caption"]
        assert caption["text"] in SENTENCE
        assert caption["delay"] >= 5
        assert caption["speaker"] == hall.parts["people"]["people"]["A5"]["name"]
        assert int(caption["speech"]) == max(hall.numbers.values())
        await asyncio.to_thread(mark_secret, hub)
        await reads(hall, words=False)
        assert "caption" not in tablet.parts


@pytest.mark.long
async def test_captions_begin_when_a_model_is_installed(hub: Hub, model: Path) -> None:
    def install() -> None:
        with store.locked(hub.doors.settings, "speech") as scratch:
            copy = shutil.copytree(model, scratch / "copy")
            store.write_manifest(copy, "custom")
            store.activate(hub.doors.settings, "speech", copy)

    await asyncio.to_thread(hub.prepare, None, *SPEAKING)
    await asyncio.to_thread(captioning, hub, "")
    async with watching(hub, "hall", await asyncio.to_thread(wall, hub)) as hall:
        await asyncio.to_thread(install)
        await reads(hall, words=True)


@pytest.mark.long
async def test_captions_reach_other_hubs_and_edges_until_the_doors_close(
    halls: Halls, model: Path
) -> None:
    first, second = halls.hubs
    await asyncio.to_thread(first.prepare, None, *SPEAKING)
    await asyncio.to_thread(second.start)  # it feeds the edges, but has no model
    edge = await asyncio.to_thread(halls.edges[0].start)
    await asyncio.to_thread(captioning, first, model)
    paired = await asyncio.to_thread(wall, second)
    async with (
        first.screen(CHAIR, "desk") as desk,
        watching(second, "hall", paired) as near,
        watching(edge, "public") as far,
    ):
        await reads(near, far, words=True)
        await desk.ask(CLOSE)
        await reads(near, far, words=False)


class Voice(Tone):
    """The same second of speech, over and over."""

    def __init__(self) -> None:
        super().__init__(1)
        self._second = array("h", spoken()[:96_000])


@pytest.mark.long
async def test_captions_follow_a_recording_while_it_grows(
    hub: Hub, model: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("aioice.ice.get_host_addresses", lambda **_: ["127.0.0.1"])
    hub.launch = by_command
    media = {"MEDIA": "serve", "MEDIA_PORT": str(free_port()), "MEDIA_HOSTS": "127.0.0.1"}
    speech = {"SPEECH_MODEL": str(model), "SPEECH_CAPTIONS": "true"}
    hub.environment |= {f"NGHITRUONG_{name}": value for name, value in (media | speech).items()}
    await asyncio.to_thread(hub.prepare, None, *SPEAKING)
    await asyncio.to_thread(hub.start)
    async with (
        watching(hub, "hall", wall(hub)) as hall,
        watching(hub, "desk", hub.cookies("T1", Door.DESK, "T1")) as desk,
    ):
        await desk.until(lambda got: got.get("link", {}).get("recording") == "nothing", PATIENCE)
        device = await desk.publish(Party(room=HALL), {Track.VOICE: Voice()}, place=True)
        try:
            await reads(hall, words=True)
        finally:
            await device.close()


def test_no_setting_gives_a_closed_sitting_captions(hub: Hub) -> None:
    seen: list[Meeting] = []

    def keep(told: Command) -> Callable[[Meeting], Command]:
        return lambda meeting: seen.append(meeting) or told

    reopen = replace(CLOSE, closed=False)
    hub.prepare(None, *SPEAKING, (CHAIR, keep(CLOSE)), (CHAIR, keep(reopen)))
    lax = [
        replace(one, settings=replace(one.settings, closed_stops_recording=False)) for one in seen
    ]
    assert [one.rooms[HALL].speech is not None for one in lax] == [True, True]
    assert [current_turn(one) is not None for one in lax] == [True, False]


def test_a_window_holds_only_its_own_sound_in_the_first_voice_heard(tmp_path: Path) -> None:
    recording = Recording(tmp_path / "B1")
    recording.voice("p-A5", 1, tone(440, 1, 0.5))
    recording.voice("r-hall", 0, tone(440, 5, 0.1))

    def loudest(began: int, ended: int) -> float | None:
        times = (BEGAN + one * SECOND for one in (began, ended))
        samples = samples_in(Window(str(recording.folder), ("person/A5", "room/hall"), *times))
        return None if samples is None else round(float(samples.max()), 1)

    assert [loudest(0, 2), loudest(3, 5), loudest(6, 8)] == [0.5, 0.1, None]

"""What a hub keeps of its looks, and how other hubs' reports stand beside its own."""

import asyncio
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import msgspec
import pytest
from msgspec.structs import replace

from hub import settings
from hub.app.devices import Device, DeviceKey
from hub.app.operations import create_session, enrol
from hub.auth import pairing
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR, SECOND, CommandContext
from hub.meeting.sitting.session import PlanSession
from hub.metrics import SECONDS, Histogram, outcome_label
from nghitruong.app.application import Application
from nghitruong.app.monitor import MAX_SAMPLES, Report, Sample
from tests.hub.meeting.sentences import plan
from tests.support.pace import PATIENCE


@pytest.fixture
def house(tmp_path: Path) -> Iterator[Application]:
    """A house with one session, before anybody is let in."""
    chosen = settings.load(tmp_path, {}, host="127.0.0.1", tls=False, hub_name="north")
    made = Application(chosen)
    asked = CommandContext(HUB_ACTOR, made.clock.now())
    session = create_session(made.engine, lambda ask: ask(asked, PlanSession(plan=plan())))
    enrol(made.doors, session.meeting, made.clock.now())
    made.load()
    yield made
    made.close()


def a_look(app: Application, **more: object) -> Sample:
    """Return what the hub in the south tells of itself."""
    usual = Sample(
        hub="south",
        since=1,
        at=app.clock.now(),
        screens=40,
        commands=0,
        loop_ms=1.0,
        memory=1,
        cpu=1.0,
        lag_ms=3.5,
    )
    return replace(usual, **more)


def tablet(person: str, state: str = "fine", hub: str = "south") -> Device:
    return Device(
        key=f"{hub}-{person}", person=person, kind="tablet", state=state, since=1, hub=hub
    )


def report(app: Application, *devices: Device, session: int = 1, **more: object) -> Report:
    """Return a report as it comes over a wire."""
    told = Report(look=a_look(app, **more), session=session, devices=list(devices))
    return msgspec.json.decode(msgspec.json.encode(told), type=Report)


async def test_a_slow_start_is_no_warning(
    house: Application, caplog: pytest.LogCaptureFixture
) -> None:
    house.figures.loop.observe(0.4)
    house.watch.take_sample()
    with house.watch.suppress_lag_warnings():
        house.figures.loop.observe(0.5)
    house.watch.take_sample()
    assert [it.loop_ms for it in house.watch.looks()[house.watch.hub]] == [400, 500]
    assert [vars(it)["seconds"] for it in caplog.records if "held up" in it.message] == [0.4]


async def test_ten_minutes_are_kept(house: Application) -> None:
    for _ in range(MAX_SAMPLES + 5):
        house.watch.take_sample()
    looks = house.watch.looks()["north"]
    assert len(looks) == MAX_SAMPLES
    assert looks[-1].memory > 1e6
    assert looks[-1].commit_ms is None


async def test_another_hubs_screens_stand_beside_ones_own(house: Application) -> None:
    house.watch.on_report(report(house, tablet("A7"), tablet("A8", "lost")))
    found = house.watch.devices()
    assert [(one.name, one.state, one.hub) for one in found] == [
        ("Nguyễn Văn A8", "lost", "south"),
        ("Nguyễn Văn A7", "fine", "south"),
    ]
    assert house.watch.looks()["south"][-1].lag_ms == 3.5


async def test_a_screen_lost_by_one_hub_and_living_on_another_is_not_lost(
    house: Application,
) -> None:
    house.watch.on_report(report(house, tablet("A7", "lost"), tablet("A7")))
    assert [one.state for one in house.watch.devices()] == ["fine"]


@pytest.mark.slow
@pytest.mark.parametrize("where", ["not back after a restart", "at another hub"])
async def test_a_display_that_never_came_here_has_its_name(house: Application, where: str) -> None:
    def names() -> list[str]:
        return [one.name for one in house.watch.devices()]

    wall = pairing.make_display(house.doors, "Bên trái", "hall", house.clock.now()).id
    if where == "at another hub":
        live_long = house.clock.now() + int(PATIENCE * SECOND)
        house.watch.on_report(report(house, replace(tablet(wall), kind="hall"), at=live_long))
    else:
        house.watch.expect(1, {DeviceKey("hall", wall): "192.168.10.9"})
    looking = asyncio.create_task(house.watch.run())
    try:
        async with asyncio.timeout(PATIENCE):
            while names() != ["Bên trái"]:  # noqa: ASYNC110 - nothing tells of a name learnt
                await asyncio.sleep(0.05)
    finally:
        looking.cancel()
        with suppress(asyncio.CancelledError):
            await looking


async def test_a_silent_hubs_screens_and_those_of_other_sessions_are_not_shown(
    house: Application,
) -> None:
    long_ago = house.clock.now() - 60 * SECOND
    house.watch.on_report(report(house, tablet("A7"), at=long_ago))
    assert house.watch.devices() == []
    assert "south" in house.watch.looks()  # its figures are: that it is silent must be seen
    house.watch.on_report(report(house, tablet("A7"), session=2))
    assert house.watch.devices() == []


async def test_a_hub_nobody_heard_of_for_ten_minutes_is_forgotten(house: Application) -> None:
    house.watch.on_report(report(house, at=house.clock.now() - 700 * SECOND))
    assert house.watch.looks() == {}


async def test_a_hub_reports_its_own_look(house: Application) -> None:
    assert house.watch.report() is None
    house.watch.take_sample()
    told = house.watch.report()
    assert told is not None
    assert (told.look.hub, told.session, told.devices) == ("north", 1, [])


def test_a_bucket_holds_what_is_no_larger_than_its_bound() -> None:
    buckets = Histogram()
    for value in (SECONDS[0], SECONDS[0] * 1.01, 99.0):
        buckets.observe(value)
    assert buckets.counts == [1, 1, *[0] * (len(SECONDS) - 2), 1]
    assert buckets.take_largest() == 99.0
    assert buckets.take_largest() is None


@pytest.mark.parametrize(
    ("reason", "word"),
    [("busy", "busy"), ("record_unreachable", "unreachable"), ("fault", "fault"), ("x", "refused")],
)
def test_a_refusal_is_told_in_one_word(reason: str, word: str) -> None:
    assert outcome_label(UserError(reason)) == word
    assert outcome_label("anything else") == "recorded"

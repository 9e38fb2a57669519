"""Two small PCs: every step of docs/operate/standby.md by its scripts, on two real servers."""

import asyncio
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from sqlalchemy import Connection
from sqlalchemy.exc import SQLAlchemyError

from db import replication
from db.engine import live_engine
from db.failover import FILE, NoPrimary, PrimaryFinder
from db.journal_connection import JournalConnection
from db.migrate import upgrade
from db.postgres import create_pooled_engine, open_connection
from hub.meeting.kinds import Choice
from hub.meeting.sitting.standby import GoOnWithOneCopy
from hub.meeting.votes.ballots import CastBallot
from nghitruong.demo.screen import ANSWER_SECONDS, Refusal, SocketScreen, Unanswered
from office.kit.database.backup import verify_office
from office.kit.files.store import open_store
from tests.deploy.standby_helpers import machines
from tests.hub.crowd import open_vote, prepare_vote
from tests.hub.forked import ForkedHub
from tests.hub.meeting.sentences import CHAIR, TECHNICIAN
from tests.hub.served import Hub
from tests.nghitruong.cli.office_backup_helpers import work
from tests.support.cluster import a_cluster
from tests.support.failures import expects_error
from tests.support.servers import wait_until
from tests.support.standby import Machine, both

__all__ = ["machines"]

pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(240),
    expects_error("nothing was recorded", always=False),
    expects_error("Error closing cursor: OperationalError", always=False),
]

NOTICED_SECONDS = 15.0
WAITING = "FROM pg_stat_activity WHERE wait_event = 'SyncRep'"
REASON = "Máy dự phòng hỏng nguồn"


@pytest.fixture
def hub(tmp_path: Path, machines: tuple[Machine, Machine]) -> Iterator[Hub]:
    with a_cluster(tmp_path, both(*machines), "", 1, ForkedHub) as (made,):
        prepare_vote(made)
        for machine in machines:
            machine.hubs = (made.data / FILE,)
        yield made.start()


def kept(screen: SocketScreen) -> dict[str, Any]:
    """Return what the desk says of the copies."""
    told: dict[str, Any] = screen.parts["desk"].get("copies", {})
    return told


async def press(screen: SocketScreen, vote: str, choice: Choice) -> int:
    """Choose in the vote, whatever was chosen before; return the number it is recorded under."""
    before = screen.parts["own"].get("ballot", {}).get("number", 0)
    told = await screen.ask(CastBallot(vote=vote, choice=choice, replaces=before))
    await screen.until(lambda parts: parts["own"].get("ballot", {}).get("number") == told["number"])
    return int(told["number"])


async def pressed_at_last(screen: SocketScreen, vote: str, choice: Choice) -> int:
    """Press again and again, until it is recorded."""
    screen.answer_seconds = ANSWER_SECONDS  # give up as soon as a tablet would
    async with asyncio.timeout(NOTICED_SECONDS):
        while True:
            try:
                return await press(screen, vote, choice)
            except Refusal, Unanswered:
                await screen.change(0.1)


def rows(machine: Machine) -> int:
    """Return how many events a server's journal has."""
    counted = machine.ask("SELECT count(*) FROM event")
    assert isinstance(counted, int)
    return counted


async def refused(machine: Machine, *said: str) -> str:
    """Ask to promote, and return why not."""
    told = await asyncio.to_thread(machine.run, "promote", CHAIR, "Mất máy chính", *said)
    assert told.returncode == 1
    return told.stderr


class Hall(NamedTuple):
    """Who sits where while the machines fail."""

    first: Machine
    second: Machine
    desk: SocketScreen
    technician: SocketScreen
    tablet: SocketScreen
    vote: str


async def test_one_after_the_other_is_lost_and_comes_back(
    machines: tuple[Machine, Machine], hub: Hub
) -> None:
    first, second = machines
    async with (
        hub.screen(CHAIR, "desk") as desk,
        hub.screen(TECHNICIAN, "desk") as technician,
        hub.screen("A2") as tablet,
    ):
        await desk.until(lambda _: kept(desk).get("two") is True)
        hall = Hall(first, second, desk, technician, tablet, await open_vote(desk))
        await press(tablet, hall.vote, Choice.FOR)
        assert rows(first) == rows(second)
        assert "primary answers" in await refused(second)
        await the_standby_is_lost(hall)
        await it_comes_back(hall)
        head = await asyncio.to_thread(office_work, hub)
        await the_primary_is_lost(hall)
        assert await asyncio.to_thread(office_head, hub) == head
        await the_old_one_comes_back(hall)


def office_work(hub: Hub) -> str:
    """Change some rows and attach a file, which is on no hub's own disk."""
    work(hub.data, hub.doors.settings.database_url)
    assert not list(hub.data.glob("files/*"))
    return office_head(hub)


def office_head(hub: Hub) -> str:
    chosen = hub.doors.settings
    verified = verify_office(open_store(chosen), hub.data, chosen.database_url)
    assert verified.needed
    return verified.digests[-1]


async def the_standby_is_lost(hall: Hall) -> None:
    """Nothing is recorded and all are told what is missing, until somebody goes on with one."""
    await asyncio.to_thread(hall.second.kill)
    await hall.desk.until(lambda _: hall.desk.beat.get("copy_missing", False), NOTICED_SECONDS)
    waiting = asyncio.create_task(press(hall.tablet, hall.vote, Choice.AGAINST))
    stuck = f"SELECT count(*) {WAITING}"
    await asyncio.to_thread(wait_until, lambda: hall.first.ask(stuck) == 1, NOTICED_SECONDS)
    with pytest.raises(Refusal):
        await hall.tablet.ask(GoOnWithOneCopy(reason=REASON))  # it is not for a delegate to decide
    assert "WAITS" in await asyncio.to_thread(hall.first.done, "state")
    await hall.technician.ask(GoOnWithOneCopy(reason=REASON))
    await asyncio.gather(waiting, return_exceptions=True)
    await hall.desk.until(lambda _: kept(hall.desk).get("by") == TECHNICIAN)
    assert kept(hall.desk)["reason"] == REASON


async def it_comes_back(hall: Hall) -> None:
    """What was recorded meanwhile is on both disks, and that there are two again is recorded."""
    alone = await pressed_at_last(hall.tablet, hall.vote, Choice.ABSTAIN)
    await asyncio.to_thread(hall.second.done, "rejoin")
    await hall.desk.until(lambda _: kept(hall.desk)["two"], NOTICED_SECONDS)
    assert alone < rows(hall.first) == rows(hall.second)


async def the_primary_is_lost(hall: Hall) -> None:
    """The standby takes over once somebody has gone and looked; what was recorded is there."""
    last = await press(hall.tablet, hall.vote, Choice.FOR)
    await asyncio.to_thread(hall.first.kill)
    assert "--primary-is-off" in await refused(hall.second)
    said = ("promote", "Võ Kỹ Thuật", "Máy chính cháy nguồn", "--primary-is-off")
    await asyncio.to_thread(hall.second.done, *said)
    await hall.desk.until(lambda _: kept(hall.desk).get("by") == said[1], NOTICED_SECONDS)
    assert hall.tablet.parts["own"]["ballot"]["number"] == last
    await pressed_at_last(hall.tablet, hall.vote, Choice.AGAINST)


async def the_old_one_comes_back(hall: Hall) -> None:
    """Nobody asks it anything; then it takes its place as the standby."""
    await asyncio.to_thread(hall.first.start)
    before = rows(hall.first)
    await pressed_at_last(hall.tablet, hall.vote, Choice.FOR)
    assert rows(hall.first) == before
    by_mistake = await asyncio.to_thread(hall.second.run, "rejoin")
    assert "run rejoin on the other one" in by_mistake.stderr
    await asyncio.to_thread(hall.first.done, "rejoin")
    await hall.desk.until(lambda _: kept(hall.desk)["two"], NOTICED_SECONDS)
    state = await asyncio.to_thread(hall.first.done, "state")
    assert "there: primary, reign 2, two copies" in state
    assert rows(hall.first) == rows(hall.second)


@pytest.mark.long
def test_a_standby_of_one_that_went_on_alone_is_not_promoted_lightly(
    machines: tuple[Machine, Machine], tmp_path: Path
) -> None:
    first, second = machines
    second.hubs = (tmp_path / FILE,)
    assert "primary answers" in second.run("promote", "x", "y", "--primary-is-off").stderr
    prepare(tmp_path, first)
    succession = PrimaryFinder(both(*machines), open_connection, tmp_path / FILE)
    succession.connect().close()
    second.kill()
    first.done("alone", "Võ Kỹ Thuật", REASON)
    succession.refresh()
    first.kill()
    second.start()
    assert "gone on with one copy" in second.run("promote", "x", "y", "--primary-is-off").stderr
    second.done("promote", "x", "y", "--primary-is-off", "--lose-what-only-it-had")

    # Both may be written to now; who has served the later reign goes to no earlier one.
    first.start()
    assert succession.refresh()
    with succession.connect() as line:
        assert line.info.port == second.port
    second.kill()
    with pytest.raises(NoPrimary, match="reign 1 is over"):
        succession.connect()


def prepare(data: Path, machine: Machine) -> None:
    """Make the tables of a record that nobody has served yet."""
    engine = live_engine(data, machine.address())
    upgrade(engine)
    engine.dispose()


def test_what_may_be_on_one_disk_alone_is_not_believed(machines: tuple[Machine, Machine]) -> None:
    first, second = machines
    engine = create_pooled_engine(lambda: open_connection(first.address()))
    first.ask("CREATE TABLE page (line text)")
    second.kill()
    with ThreadPoolExecutor(1) as writer, engine.connect() as waits:
        writing = writer.submit(write_a_line, waits)
        wait_until(lambda: first.ask(f"SELECT count(*) {WAITING}") == 1, NOTICED_SECONDS)
        assert first.ask("SELECT count(*) FROM page") == 0
        # Somebody ends the wait: the row is there, and its writer knows that it may be here alone.
        first.ask(f"SELECT pg_cancel_backend(pid) {WAITING}")
        writing.result(NOTICED_SECONDS)
        assert first.ask("SELECT count(*) FROM page") == 1
        with pytest.raises(replication.UnconfirmedCommit):
            replication.check_confirmed(waits)
    # Who comes anew and wants to read waits for the other disk, and not for ever.
    with pytest.raises(SQLAlchemyError), JournalConnection(engine, 1).reading():
        pass
    engine.dispose()


def write_a_line(connection: Connection) -> None:
    """Commit one row."""
    with connection.begin():
        connection.exec_driver_sql("INSERT INTO page VALUES ('x')")

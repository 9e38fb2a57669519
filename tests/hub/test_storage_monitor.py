"""What keeps the record's disk from taking more is found out once, and held until there is room."""

import asyncio
import errno
from threading import Event

import pytest

from db.faults import StorageFault
from hub.storage_monitor import StorageMonitor
from tests.support.failures import expects_error


class Disk:
    """A disk as it answers when it is looked at; `asked` says how."""

    def __init__(self, trouble: StorageFault | None) -> None:
        self.trouble = trouble
        self.asked: list[bool] = []
        self.twice = Event()

    def look(self, again: bool) -> StorageFault | None:
        self.asked.append(again)
        if len(self.asked) > 1:
            self.twice.set()
        return self.trouble


def failing(failure: Exception) -> None:
    raise failure


@pytest.mark.parametrize(
    ("failure", "found", "why"),
    [
        (OSError(errno.ENOSPC, ""), StorageFault.FULL, "disk_full"),
        (OSError(errno.EIO, ""), StorageFault.FULL, "disk_full"),  # a quota, seen from nearby
        (OSError(errno.EIO, ""), StorageFault.UNWRITABLE, "disk_unwritable"),
        (OSError(errno.ENOSPC, ""), StorageFault.AWAY, "disk_full"),  # a server that fell over it
        (OSError(errno.ENOSPC, ""), None, ""),  # there is room again already
        (ConnectionResetError(), None, ""),
    ],
)
def test_a_failure_is_looked_into_before_anybody_is_told(
    failure: Exception, found: StorageFault | None, why: str
) -> None:
    hindrance = StorageMonitor(Disk(found).look)
    with pytest.raises(type(failure)):
        hindrance.call(lambda: failing(failure))
    assert hindrance.refusal_reason(readable=True) == why
    assert hindrance.refusal_reason(readable=False) == (why or "record_unreachable")


@expects_error("the disk is full")
async def test_it_holds_until_the_disk_has_room_to_spare() -> None:
    disk, told = Disk(StorageFault.FULL), asyncio.Event()
    hindrance = StorageMonitor(disk.look)
    looking = asyncio.create_task(hindrance.run(told.set))
    await told.wait()
    assert hindrance.disk is StorageFault.FULL
    told.clear()
    disk.trouble = None
    await told.wait()
    assert hindrance.disk is None
    assert disk.asked[:2] == [False, True]
    looking.cancel()


@expects_error("the disk is full")
async def test_a_record_that_is_away_says_nothing_of_its_disk() -> None:
    disk = Disk(StorageFault.AWAY)
    hindrance = StorageMonitor(disk.look)
    hindrance.disk = StorageFault.FULL
    looking = asyncio.create_task(hindrance.run(lambda: None))
    assert await asyncio.to_thread(disk.twice.wait, 10)
    assert hindrance.unreachable
    assert hindrance.disk is StorageFault.FULL
    looking.cancel()

"""What keeps a record from being written is told apart by what the system itself says."""

import errno
import os
import sqlite3
from pathlib import Path

import pytest
from sqlalchemy import create_engine
from sqlalchemy.exc import OperationalError

from db.faults import StorageFault, classify_error, disk_fault


def test_a_disk_that_is_full_is_one_for_the_system_and_for_sqlite(tmp_path: Path) -> None:
    with pytest.raises(OSError, match="No space") as full, open("/dev/full", "wb", 0) as device:
        device.write(b"x")
    assert classify_error(full.value) is StorageFault.FULL
    engine = create_engine(f"sqlite:///{tmp_path / 'record'}")
    with engine.connect() as connection:
        connection.exec_driver_sql("CREATE TABLE one (a)")
        connection.exec_driver_sql("PRAGMA max_page_count = 2")
        with pytest.raises(OperationalError) as no_room:
            connection.exec_driver_sql("INSERT INTO one VALUES (zeroblob(100000))")
    engine.dispose()
    assert classify_error(no_room.value) is StorageFault.FULL


def test_a_file_that_may_not_be_written_to_is_no_record_that_is_away(tmp_path: Path) -> None:
    sqlite3.connect(tmp_path / "record").execute("CREATE TABLE one (a)").connection.close()
    reading = sqlite3.connect(f"{(tmp_path / 'record').as_uri()}?mode=ro", uri=True)
    with pytest.raises(sqlite3.OperationalError) as locked:
        reading.execute("INSERT INTO one VALUES (1)")
    reading.close()
    assert classify_error(locked.value) is StorageFault.UNWRITABLE


@pytest.mark.parametrize(
    ("failure", "trouble"),
    [
        (OSError(errno.EDQUOT, ""), StorageFault.FULL),
        (OSError(errno.EROFS, ""), StorageFault.UNWRITABLE),
        (ConnectionResetError(errno.ECONNRESET, ""), StorageFault.AWAY),
        (TimeoutError(), StorageFault.AWAY),
        (sqlite3.ProgrammingError("closed"), StorageFault.AWAY),
    ],
)
def test_everything_else_is_a_record_that_is_away(
    failure: Exception, trouble: StorageFault
) -> None:
    assert classify_error(failure) is trouble


def test_a_disk_is_tried_without_leaving_anything(tmp_path: Path) -> None:
    file = os.open(tmp_path / "lock", os.O_RDWR | os.O_CREAT)
    try:
        assert disk_fault(file, again=False) is None
        assert disk_fault(file, again=True) is None
        assert os.fstat(file).st_size == os.fstat(file).st_blocks == 0
    finally:
        os.close(file)

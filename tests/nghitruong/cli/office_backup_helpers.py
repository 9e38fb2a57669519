"""What `test_office_backup.py` shares with other tests."""

import io
from contextlib import contextmanager
from datetime import date
from random import Random

import pytest
from sqlalchemy import select

from hub import settings
from hub.auth.audit import ActingUser
from office.kit.changes import change
from office.kit.database.engine import open_office
from office.kit.database.migrate import load_metadata
from office.kit.database.tables import file_chunks
from office.kit.files.content import save_file
from office.kit.files.tables import attachments
from office.kit.jobs.tables import jobs
from office.kit.rights.tables import unit

HOA = ActingUser("hoa", "127.0.0.1")
SCAN = Random(1).randbytes(2_000_000)  # larger than a dump of the empty tables
UNIT = {
    "kind": "commune",
    "name_order": "",
    "words": "xa tram",
    "identity": "",
    "first_day": date(2026, 7, 1),
}


@contextmanager
def opened(data, database=""):
    engine = open_office(data, database)
    yield engine
    engine.dispose()


def work(data, database=""):
    """Make three changes, the last of which deletes the newest row; return a file's digest."""
    with opened(data, database) as office:
        chosen = settings.load(data, database_url=database)
        digest = save_file(office, chosen, io.BytesIO(SCAN), 1)
        with change(office, HOA, 1) as tx:
            first = tx.insert(unit, name="Xã\tTrầm\\N\n\0", **UNIT)
            second = tx.insert(unit, name="b", **UNIT)
            tx.insert(attachments, table_name="unit", row_id="1", file=digest, name="a", added_at=1)
            tx.connection.execute(jobs.insert().values(kind="a", args={"ê": [None]}, state="done"))
        with change(office, HOA, 2) as tx:
            tx.update(unit, first, kind="office")
        with change(office, HOA, 3) as tx:
            tx.delete(unit, second)
    return digest


def everything(data, database=""):
    tables = [table for table in load_metadata().sorted_tables if table is not file_chunks]
    with opened(data, database) as office, office.connect() as connection:
        return [connection.execute(select(t).order_by(*t.primary_key)).all() for t in tables]


@pytest.fixture
def data(hub):
    hub.prepare()
    hub.engine.dispose()
    return hub.data

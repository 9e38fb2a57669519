"""Workbooks and CSV files, opened and then read as a session and as a list of petitions."""

import json
import zlib
from contextlib import suppress
from functools import lru_cache

from msgspec import msgpack

from office.kit.tabular.problems import Unreadable
from office.kit.tabular.review import Decisions
from office.sessions.session.reading import Source, open_source, read_sources
from tests.fuzz import mutations
from tests.fuzz.packages import pack, unpack
from tests.office.casework.petitions.importing import files as petitions
from tests.office.casework.petitions.importing.helpers import SECTIONED
from tests.office.council.roster.lists import FIRST
from tests.office.kit.tabular.formats.made import saved
from tests.office.sessions.session.reading import office_files as sessions
from tests.office.sessions.session.reading.fuzz_helpers import sound

MUTATIONS = [*mutations.XML, *mutations.TEXT]


def seeds() -> list[bytes]:
    workbooks = [saved(f"workbook.{suffix}") for suffix in ("xlsx", "ods", "xls", "xml")]
    return [
        workbooks[0],
        *map(unpack, [*workbooks, sessions.workbook()]),
        FIRST.encode(),
        FIRST.replace(";", "\t").encode("utf-16"),
        petitions.as_csv([*petitions.LETTERHEAD, *SECTIONED]),
        petitions.as_csv([sessions.AGENDA, sessions.OPENING, sessions.REPORT]),
        json.dumps(sessions.session(), ensure_ascii=False).encode(),
    ]


def parse(data: bytes) -> bool:
    source = open_source(pack(data))
    _read(msgpack.encode(source))  # as it leaves its child process
    return source.problem is None


@lru_cache(maxsize=1000)  # most changes to the XML leave the cells as they are
def _read(encoded: bytes) -> None:
    source = msgpack.decode(encoded, type=Source)
    sound(read_sources((source,), Decisions()))
    with suppress(Unreadable):
        petitions.read(None, grids=zlib.compress(msgpack.encode(source.grids)))

"""What is handed in is kept for a while and within bounds, at whichever hub it is asked for."""

from __future__ import annotations

from typing import TYPE_CHECKING

import pytest
from msgspec.structs import replace
from sqlalchemy import func, select

from db.uploads import upload
from hub.auth.tidying import tidy
from hub.meeting.state.meeting import SeatPlan
from hub.web.asking import Ask
from hub.web.visit import Here, Site
from office.kit import uploads
from office.kit.uploads import KEPT_FOR, Uploads
from office.session.reading import Reading, read_session
from tests.hub.auth.hall import HA, SON, Hall, refused
from tests.office.session.importing.test_pages import session_file

if TYPE_CHECKING:
    from collections.abc import Iterator
    from pathlib import Path

READING = read_session(session_file())
GONE = "office.upload_gone"


@pytest.fixture
def hall(tmp_path: Path) -> Iterator[Hall]:
    made = Hall(tmp_path)
    yield made
    made.close()


def asking(hall: Hall, person: str, upload: str = "") -> Ask:
    """Return somebody's request for a page, in a session begun by their PIN."""
    came = hall.enter(person, hall.pin_of(person), f"{person}-{hall.now}")
    site = Site(
        doors=hall.doors, office=hall.office, roles_of=lambda _: frozenset(), now=lambda: hall.now
    )
    here = Here(path="", device="", address="", agent="", language="en", theme="")
    here.session = came.session
    return Ask(site=site, here=here, now=hall.now, path={"upload": upload}, query={})


def kept(hall: Hall) -> int:
    with hall.engine.connect() as connection:
        return connection.execute(select(func.count()).select_from(upload)).scalar_one()


def test_another_hub_reads_all_that_was_understood(hall: Hall) -> None:
    ask = asking(hall, HA)
    named = Uploads("session", Reading).keep(ask, "ky-hop.json", READING)
    found = Uploads("session", Reading).find(replace(ask, path={"upload": named}))
    assert (found.name, found.read) == ("ky-hop.json", READING)


def test_it_is_found_by_whoever_handed_it_in_for_what_it_is_and_for_half_an_hour(
    hall: Hall,
) -> None:
    ask, files = asking(hall, HA), Uploads("session", Reading)
    mine = replace(ask, path={"upload": files.keep(ask, "x", READING)})
    others = asking(hall, SON, mine.path["upload"])
    assert refused(lambda: files.find(others)) == GONE
    assert refused(lambda: Uploads("seats", SeatPlan).find(mine)) == GONE
    assert files.find(replace(mine, now=mine.now + KEPT_FOR)).read == READING
    assert refused(lambda: files.find(replace(mine, now=mine.now + KEPT_FOR + 1))) == GONE
    tidy(hall.doors, mine.now + KEPT_FOR + 1)
    assert kept(hall) == 0


def test_there_are_never_too_many(hall: Hall, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(uploads, "MOST", 2)
    files, named = Uploads("session", Reading), []
    for _ in range(3):
        hall.later(1)
        ask = asking(hall, HA)
        files.keep(ask, "first", READING)  # gives way to what the same session hands in next
        named.append(replace(ask, path={"upload": files.keep(ask, "second", READING)}))
    assert kept(hall) == 2
    assert refused(lambda: files.find(named[0])) == GONE
    assert [files.find(ask).name for ask in named[1:]] == ["second", "second"]


def test_what_is_too_large_or_was_read_otherwise_is_refused(
    hall: Hall, monkeypatch: pytest.MonkeyPatch
) -> None:
    ask = asking(hall, HA)
    other = Uploads("session", SeatPlan).keep(ask, "x", SeatPlan(width=1))
    named = replace(ask, path={"upload": other})
    assert refused(lambda: Uploads("session", Reading).find(named)) == GONE
    monkeypatch.setattr(uploads, "LARGEST", 10)
    too_large = refused(lambda: Uploads("session", Reading).keep(ask, "x", READING))
    assert too_large == "office.upload_too_large"


def test_its_time_begins_anew_with_each_change_by_its_owner(hall: Hall) -> None:
    ask, files = asking(hall, HA), Uploads("words", str)
    mine = replace(ask, path={"upload": files.keep(ask, "x", "first")})
    files.change(replace(mine, now=mine.now + KEPT_FOR), "second")
    files.change(asking(hall, SON, mine.path["upload"]), "another's")
    assert files.find(replace(mine, now=mine.now + 2 * KEPT_FOR)).read == "second"

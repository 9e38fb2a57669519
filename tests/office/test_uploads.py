"""What is handed in is kept for a while and within bounds, at whichever hub it is asked for."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from msgspec.structs import replace
from sqlalchemy import func, select

from db.uploads import upload
from hub.auth.cleanup import delete_expired
from hub.meeting.state.meeting import SeatPlan
from hub.web.requests import PageRequest
from hub.web.users import Site, User
from office.kit import parsed_uploads
from office.kit.parsed_uploads import RETENTION, ParsedUploads
from office.sessions.session.reading import Reading, read_session
from tests.hub.auth.hall import HA, SON, Hall, refused
from tests.office.sessions.session.importing.views_helpers import session_file

READING = read_session(session_file())
GONE = "office.upload_gone"


@pytest.fixture
def hall(tmp_path: Path) -> Iterator[Hall]:
    made = Hall(tmp_path)
    yield made
    made.close()


def asking(hall: Hall, person: str, upload: str = "") -> PageRequest:
    """Return somebody's request for a page, in a session begun by their PIN."""
    came = hall.enter(person, hall.pin_of(person), f"{person}-{hall.now}")
    site = Site(
        auth=hall.doors, office=hall.office, roles_of=lambda _: frozenset(), now=lambda: hall.now
    )
    here = User(path="", device="", address="", agent="", language="en", theme="")
    here.session = came.session
    return PageRequest(site=site, user=here, now=hall.now, path={"upload": upload}, query={})


def kept(hall: Hall) -> int:
    with hall.engine.connect() as connection:
        return connection.execute(select(func.count()).select_from(upload)).scalar_one()


def test_another_hub_reads_all_that_was_understood(hall: Hall) -> None:
    request = asking(hall, HA)
    named = ParsedUploads("session", Reading).add(request, "ky-hop.json", READING)
    found = ParsedUploads("session", Reading).find(replace(request, path={"upload": named}))
    assert (found.name, found.read) == ("ky-hop.json", READING)


def test_it_is_found_by_whoever_handed_it_in_for_what_it_is_and_for_half_an_hour(
    hall: Hall,
) -> None:
    request, files = asking(hall, HA), ParsedUploads("session", Reading)
    mine = replace(request, path={"upload": files.add(request, "x", READING)})
    others = asking(hall, SON, mine.path["upload"])
    assert refused(lambda: files.find(others)) == GONE
    assert refused(lambda: ParsedUploads("seats", SeatPlan).find(mine)) == GONE
    assert files.find(replace(mine, now=mine.now + RETENTION)).read == READING
    assert refused(lambda: files.find(replace(mine, now=mine.now + RETENTION + 1))) == GONE
    delete_expired(hall.doors, mine.now + RETENTION + 1)
    assert kept(hall) == 0


@pytest.mark.slow
def test_there_are_never_too_many(hall: Hall, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(parsed_uploads, "MAX_UPLOADS", 2)
    files, named = ParsedUploads("session", Reading), []
    for _ in range(3):
        hall.later(1)
        request = asking(hall, HA)
        files.add(request, "first", READING)  # gives way to what the same session hands in next
        named.append(replace(request, path={"upload": files.add(request, "second", READING)}))
    assert kept(hall) == 2
    assert refused(lambda: files.find(named[0])) == GONE
    assert [files.find(ask).name for ask in named[1:]] == ["second", "second"]


def test_what_is_too_large_or_was_read_otherwise_is_refused(
    hall: Hall, monkeypatch: pytest.MonkeyPatch
) -> None:
    request = asking(hall, HA)
    other = ParsedUploads("session", SeatPlan).add(request, "x", SeatPlan(width=1))
    named = replace(request, path={"upload": other})
    assert refused(lambda: ParsedUploads("session", Reading).find(named)) == GONE
    monkeypatch.setattr(parsed_uploads, "MAX_BYTES", 10)
    too_large = refused(lambda: ParsedUploads("session", Reading).add(request, "x", READING))
    assert too_large == "office.upload_too_large"


def test_its_time_begins_anew_with_each_change_by_its_owner(hall: Hall) -> None:
    request, files = asking(hall, HA), ParsedUploads("words", str)
    mine = replace(request, path={"upload": files.add(request, "x", "first")})
    files.update(replace(mine, now=mine.now + RETENTION), "second")
    files.update(asking(hall, SON, mine.path["upload"]), "another's")
    assert files.find(replace(mine, now=mine.now + 2 * RETENTION)).read == "second"

"""Sessions in the journal of an office without a hub, and the measures as Health judges them."""

from contextlib import closing
from types import SimpleNamespace

from msgspec.structs import force_setattr

from hub.app.session_index import SessionIndex
from hub.clock import localtime
from hub.meeting.sitting.schedule import Schedule
from hub.web.sessions import NoSessions
from office.administration.admin.health.measures import CHECKS_USED, assess_level
from office.administration.admin.health.runner import check_site, installation_of
from tests.office.decisions.record.recordings.recorded import LASTS, held


def serve_journals(house, monkeypatch) -> None:
    """Let the guard read the schedule from the journals."""
    index = SessionIndex(house.doors.engine)
    monkeypatch.setattr(
        NoSessions, "schedule", lambda _: Schedule(index.outlines(), localtime(house.now))
    )


def configure(house, **settings) -> None:
    for name, value in settings.items():
        force_setattr(house.doors.settings, name, value)


def hold_sitting(house, planned=None, *, until: float = LASTS) -> None:
    """Store a session whose first sitting has just closed, or is still open at an earlier time."""
    clock = SimpleNamespace(now=lambda: house.now)
    hub = SimpleNamespace(clock=clock, engine=house.doors.engine, doors=house.doors)
    held(hub, planned, until=until)


def measures(house):
    """Run the real checks, and return the measures by name."""
    with closing(installation_of(house.site, "en")) as installation:
        level = assess_level(installation, check_site(house.site, "en", CHECKS_USED))
    return {measure.name: measure for measure in level.measures}

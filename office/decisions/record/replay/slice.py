"""Registers the replay of past moments."""

from hub.meeting.people import Role
from hub.web.requests import PageRequest
from office.decisions.record.replay import frame, presented, views
from office.kit.navigation import shown_session
from office.kit.roles import RECORD_READERS
from office.kit.slice import SESSION, Area, Entry, Page, Period, Slice

PATH = f"{SESSION}/replay"
# Technicians and administrators see only the open hall.
VIEWERS = RECORD_READERS | {Role.TECHNICIAN, Role.ADMINISTRATOR}
PRESENTED = f"{PATH}/presented/{{version}}/{{page}}"


def _needs_own_entry(request: PageRequest) -> bool:
    """Return whether the menu shows the replay. Users of the playback page get here from there."""
    session = shown_session(request)
    return not (session and request.user.may(RECORD_READERS, session))


SLICE = Slice(
    pages=[
        Page(PATH, VIEWERS, get=views.index),
        Page(f"{PATH}/step", VIEWERS, get=views.step),
        Page(f"{PATH}/screen", VIEWERS, get=frame.frame),
        Page(PRESENTED, VIEWERS, get=presented.picture),
        Page(f"{PRESENTED}/words", VIEWERS, get=presented.words),
    ],
    entries=[
        Entry(
            Area.MEETINGS,
            "replay.title",
            PATH,
            after_opening=True,
            period=Period.AFTER,
            order=19,
            shown=_needs_own_entry,
        )
    ],
    manual="looking-back",
)

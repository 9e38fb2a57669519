"""Registers looking back."""

from hub.meeting.people import Role
from office.kit.roles import RECORD_READERS
from office.kit.slice import SESSION, Area, Entry, Page, Period, Slice
from office.record.replay import frame, presented, views

PATH = f"{SESSION}/replay"
LOOKERS = RECORD_READERS | {
    Role.TECHNICIAN,
    Role.ADMINISTRATOR,
}  # these two get the open hall alone
PRESENTED = f"{PATH}/presented/{{version}}/{{page}}"

SLICE = Slice(
    pages=[
        Page(PATH, LOOKERS, get=views.index),
        Page(f"{PATH}/step", LOOKERS, get=views.step),
        Page(f"{PATH}/screen", LOOKERS, get=frame.frame),
        Page(PRESENTED, LOOKERS, get=presented.picture),
        Page(f"{PRESENTED}/words", LOOKERS, get=presented.words),
    ],
    entries=[
        Entry(
            Area.MEETINGS, "replay.title", PATH, after_opening=True, period=Period.AFTER, order=19
        )
    ],
    manual="looking-back",
)

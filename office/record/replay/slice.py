"""Registers looking back."""

from hub.meeting.people import Role
from office.kit.roles import HEARING
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.record.replay import frame, pages, presented

PATH = f"{SESSION}/replay"
LOOKERS = HEARING | {Role.TECHNICIAN, Role.ADMINISTRATOR}  # these two get the open hall alone
PRESENTED = f"{PATH}/presented/{{version}}/{{page}}"

SLICE = Slice(
    pages=[
        Page(PATH, LOOKERS, get=pages.front),
        Page(f"{PATH}/step", LOOKERS, get=pages.step),
        Page(f"{PATH}/screen", LOOKERS, get=frame.frame),
        Page(PRESENTED, LOOKERS, get=presented.picture),
        Page(f"{PRESENTED}/words", LOOKERS, get=presented.words),
    ],
    entries=[Entry(Area.ARCHIVE, "replay.title", PATH)],
    manual="looking-back",
)

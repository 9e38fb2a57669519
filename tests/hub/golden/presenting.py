"""A golden journal of presentations: `python -m tests.hub.golden.presenting`, once."""

from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.base import HUB_ACTOR
from hub.meeting.sitting.presentations import BlankWall, Present, ShowPage, StopPresenting
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.state.presentation_state import Capacity
from tests.hub.golden.journals import keep
from tests.hub.golden.questioning import Written
from tests.hub.meeting.sentences import CHAIR, SECRETARY, plan

NAME = "v10-presenting"
# The first presentation is stopped, the second ends with its item, the third still goes on.
SCRIPT = (
    (CHAIR, OpenSitting(sitting="B1")),
    (CHAIR, StartItem(item="1")),
    (HUB_ACTOR, Present(version=7, pages=5, person=SECRETARY, capacity=Capacity.SECRETARY)),
    (SECRETARY, ShowPage(presentation="4", page=2)),
    (SECRETARY, StopPresenting(presentation="4")),
    (HUB_ACTOR, Present(version=8, pages=2, person=CHAIR, capacity=Capacity.CHAIR)),
    (CHAIR, FinishItem(item="1")),
    (CHAIR, GiveFloorTo(person="A5")),
    (HUB_ACTOR, Present(version=9, pages=9, page=3, person="A5", capacity=Capacity.SPEAKER)),
    ("A5", ShowPage(presentation="10", page=4, clause=2)),
    (SECRETARY, BlankWall(presentation="10", blanked=True)),
)

if __name__ == "__main__":
    council = Written(plan())
    for who, command in SCRIPT:
        council.after(5).ask(who, command)
    keep(NAME, council.chain.rows)

"""A golden journal of speakers afar: `python -m tests.hub.golden.hearing`, once."""

from hub.meeting.base import HUB_ACTOR
from hub.meeting.media.remote_floor import AutoPauseClock, AutoResumeClock, ReleaseFloor
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.speaking.floor import GiveFloor, GiveFloorTo
from hub.meeting.speaking.floor_return import PostponeSpeech
from tests.hub.golden.journals import keep
from tests.hub.golden.questioning import Written
from tests.hub.meeting.sentences import CHAIR, START, plan

NAME = "v9-hearing"
# Of the speeches 3, 6 and 10 only the second is ever heard.
SCRIPT = (
    (CHAIR, OpenSitting(sitting="B1")),
    (CHAIR, GiveFloorTo(person="A82")),
    (HUB_ACTOR, AutoPauseClock(speech="3", since=START)),
    ("A82", PostponeSpeech(speech="3")),
    (CHAIR, GiveFloor(request="3")),
    (HUB_ACTOR, AutoPauseClock(speech="6", since=START)),
    (HUB_ACTOR, AutoResumeClock(speech="6")),
    (CHAIR, PostponeSpeech(speech="6")),
    (CHAIR, GiveFloorTo(person="A83")),
    (HUB_ACTOR, ReleaseFloor(person="A83", since=START)),
)

if __name__ == "__main__":
    council = Written(plan())
    for who, command in SCRIPT:
        council.after(5).ask(who, command)
    keep(NAME, council.chain.rows)

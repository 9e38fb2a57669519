"""A golden journal of a withdrawn excuse: `python -m tests.hub.golden.excuses`, once."""

from hub.meeting.base import HUB_ACTOR
from hub.meeting.sitting.roll_updates import RecordExcuses
from hub.meeting.sitting.session import OpenSitting
from tests.hub.golden.journals import keep
from tests.hub.golden.questioning import Written
from tests.hub.meeting.sentences import CHAIR, plan

NAME = "v14-excuses"
SCRIPT = (
    (HUB_ACTOR, RecordExcuses(people=("A7", "A8"))),
    (HUB_ACTOR, RecordExcuses(people=("A7",))),
    (CHAIR, OpenSitting(sitting="B1")),
)

if __name__ == "__main__":
    council = Written(plan())
    for who, command in SCRIPT:
        council.after(5).ask(who, command)
    keep(NAME, council.chain.rows)

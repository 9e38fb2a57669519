"""A golden journal of a vote that names its texts: `python -m tests.hub.golden.texts`, once."""

from hub.meeting.base import HUB_ACTOR
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.state.vote_state import VoteText
from hub.meeting.votes.texts import RecordVoteTexts
from hub.meeting.votes.vote_start import PrepareVote
from tests.hub.golden.journals import keep
from tests.hub.golden.questioning import Written
from tests.hub.meeting.sentences import CHAIR, plan

NAME = "v12-texts"
TEXTS = (
    VoteText(item="3", document=1, version=4, number=2, unopened=True),
    VoteText(item="3", document=2, version=2, number=1, annex=True, readers=(CHAIR,)),
)
SCRIPT = (
    (CHAIR, OpenSitting(sitting="B1")),
    (CHAIR, PrepareVote(title="Thông qua nghị quyết", item="3")),
    (HUB_ACTOR, RecordVoteTexts(vote="3", texts=TEXTS)),
    (CHAIR, GiveFloorTo(person="A82")),
)

if __name__ == "__main__":
    council = Written(plan())
    for who, command in SCRIPT:
        council.after(5).ask(who, command)
    keep(NAME, council.chain.rows)

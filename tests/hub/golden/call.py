"""A golden journal of an online meeting's call: `python -m tests.hub.golden.call`, once."""

from hub.meeting.media.call import ChangeCaller, JoinCall, LeaveCall, RecordCall, RenewGuestLink
from tests.hub.golden.journals import keep
from tests.hub.golden.questioning import Written
from tests.hub.meeting.media.call_helpers import ADMIT, GUEST, MEMBER, OPENING, online
from tests.hub.meeting.sentences import CHAIR

NAME = "v13-call"
SCRIPT = (
    *OPENING,
    (CHAIR, ADMIT),
    (GUEST, JoinCall(muted=True)),
    (GUEST, ChangeCaller(hand=True)),
    (CHAIR, RenewGuestLink()),
    (CHAIR, RecordCall(on=True)),
    (MEMBER, LeaveCall()),
)

if __name__ == "__main__":
    council = Written(online())
    for who, command in SCRIPT:
        council.after(5).ask(who, command)
    keep(NAME, council.chain.rows)

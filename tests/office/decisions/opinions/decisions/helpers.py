"""What `test_rules.py` shares with other tests."""

from hub.meeting.state.host_state import Body, BodyKind, BodyRules
from office.decisions.opinions.decisions.rules import (
    Decision,
)
from office.sessions.members.rules import Delegate

PLAIN, CASTING = BodyRules(), BodyRules(casting_vote=True)


def decision_of(size, rules=PLAIN):
    members = tuple(map(str, range(size)))
    body = Body(
        kind=BodyKind.STANDING, unit=1, name="", members=members, heads=members[:1], rules=rules
    )
    roster = tuple(Delegate(id=id, name=id, listed=id) for id in members)
    return Decision(id=7, body=body, question="?", deadline=10, roster=roster, sent_at=1)

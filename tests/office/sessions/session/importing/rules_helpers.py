"""What `test_rules.py` shares with other tests."""

from hub.meeting.base import Stamp
from hub.meeting.sitting.session import Plan, SessionPlanned
from hub.meeting.state.meeting import Meeting


def stored(planned: Plan) -> Meeting:
    return SessionPlanned(plan=planned).apply(Meeting(), Stamp(1, 1, "hub"))

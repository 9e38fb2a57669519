"""What `test_mail.py` shares with other tests."""

from office.sessions.members.rules import roster_of
from tests.office.planning.convening.notices import MEETING

ROSTER = roster_of(MEETING)

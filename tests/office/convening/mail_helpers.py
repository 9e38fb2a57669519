"""What `test_mail.py` shares with other tests."""

from office.members.rules import roster_of
from tests.office.convening.notices import MEETING

ROSTER = roster_of(MEETING)

"""What `test_first_sessions.py` shares with other tests."""

from hub.meeting.people import Person, Role

OUTGOING = Person(id="OLD", name="Phan Văn Cựu", roles=(Role.PRESIDIUM,))

"""In a sitting, a few tablets download at a time."""

from hub.meeting.state.meeting import Meeting
from office.sessions.documents.offline.views import Turns


def test_six_tablets_keep_their_places_while_they_download():
    turns = Turns()
    assert [turns.admit(person, 0) for person in "ABCDEFG"] == [True] * 6 + [False]
    for person in "ABCDEF":
        turns.pause_after(person, 80_000 if person == "F" else 480_000, Meeting(), 0)
    assert (turns.admit("G", 2.9), turns.admit("A", 2.9)) == (False, True)
    assert (turns.admit("G", 3.1), turns.admit("F", 3.1)) == (True, False)

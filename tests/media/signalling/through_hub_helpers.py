"""What `test_through_hub.py` shares with other tests."""

from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.sitting.session import OpenSitting
from tests.hub.meeting.sentences import CHAIR
from tests.media.devices import Grey, Tone
from tests.media.through_hub import HybridScreen

A82, A83, ROOM = Party(person="A82"), Party(person="A83"), Party(room="hall")
BEGUN = [(CHAIR, OpenSitting(sitting="B1"))] + [
    (who, CheckIn(sitting="B1")) for who in ("A82", "A83")
]


async def speaking(screen: HybridScreen, party: Party, tone: int, grey: int) -> None:
    """Send a tone, a small and a large picture."""
    await screen.publish(
        party, {Track.VOICE: Tone(tone), Track.THUMBNAIL: Grey(grey), Track.FULL: Grey(grey)}
    )

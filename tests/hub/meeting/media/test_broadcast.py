"""What the public's picture shows, and which items must be public for it."""

from msgspec.structs import replace

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.base import HALL
from hub.meeting.media.broadcast import filmed, items_in_hand, public_stretch
from hub.meeting.people import Party
from hub.meeting.speaking.floor import GiveFloorTo
from tests.hub.meeting.media.gates_helpers import CLOSE, FEED, REOPEN, apart
from tests.hub.meeting.sentences import CHAIR, items
from tests.office.public.publishing.published import Planted


def moved_on(meeting, item: str):
    return replace(meeting, rooms={**meeting.rooms, HALL: replace(meeting.rooms[HALL], item=item)})


def test_a_closed_time_ends_a_public_stretch() -> None:
    sitting = apart()
    first = public_stretch(sitting.meeting)
    assert public_stretch(sitting.given((CHAIR, CLOSE)).meeting) is None
    assert len({first, None, public_stretch(sitting.given((CHAIR, REOPEN)).meeting)}) == 3


def test_the_speaker_or_else_the_chair_is_filmed_before_the_hall() -> None:
    sitting = apart()
    assert filmed(sitting.meeting) == (Party(person=CHAIR), FEED)
    sitting.given((CHAIR, GiveFloorTo(person="A82")))
    assert filmed(sitting.meeting) == (Party(person="A82"), FEED)


def test_a_speech_keeps_its_own_item_in_hand() -> None:
    sitting, (first, second, *_) = apart(), (it.id for it in items())
    assert items_in_hand(sitting.meeting) == set()
    sitting.given((CHAIR, StartItem(item=first)), (CHAIR, GiveFloorTo(person="A82")))
    assert items_in_hand(moved_on(sitting.meeting, second)) == {first, second}


def test_a_vote_keeps_its_own_item_in_hand() -> None:
    sitting = Planted()
    sitting.opened()
    sitting.ask(CHAIR, StartItem(item="nq"))
    sitting.voting(item="nq")
    assert items_in_hand(moved_on(sitting.meeting, "cv")) == {"nq", "cv"}

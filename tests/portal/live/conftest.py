"""A sitting by the real rules, whose bulletins reach the real portal."""

import msgspec
import pytest

from bench.ballots import opening
from hub.bulletin import Bulletin
from hub.feed import encode
from hub.media_frames import Caption
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import Choice, SubjectKind
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.state.vote_state import Subject
from hub.meeting.votes.amendments import ProposeAmendment
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from nghitruong.app.bulletins import public_summary
from tests.hub.meeting.sentences import CHAIR, DELEGATES, Sitting85
from tests.hub.meeting.voting import with_subject
from tests.portal.live.published import publish

PATHS = ("/", "/live", "/live/page.json", "/live/band.json")


class Chamber(Sitting85):
    """A5 speaks on item 2. The portal's `seconds` pass only when a test moves them."""

    def __init__(self, public) -> None:
        super().__init__()
        self.public, self.seconds, self.guest = public, 0.0, public.guest().browser
        public.rebuilt(lambda: self.seconds, portal_live_pages=2)
        self.given(*opening(85)[:-1]).do(StartItem(item="2"), GiveFloorTo(person="A5"))

    def publish(self, shows_at: int = 0, without: tuple[str, ...] = ()) -> None:
        with self.public.street.change() as tx:
            publish(
                tx,
                shows_at,
                tuple(it for it in self.meeting.items.values() if it.id not in without),
            )

    def do(self, *commands, said: str = "") -> None:
        self.given(*((CHAIR, it) for it in commands))
        caption = Caption(said, self.meeting.rooms["hall"].speech.id, 7) if said else None
        told = encode(Bulletin(self.now, 1, *public_summary(self.meeting), caption))
        self.public.portal.heard.take(msgspec.msgpack.decode(told, type=Bulletin))
        self._uncache()

    def counted(self, title: str, item: str | None = "2", about: Subject | None = None) -> str:
        self.do(with_subject(PrepareVote(title=title, item=item, about=about)))
        vote = self.meeting.rooms["hall"].vote
        self.do(OpenVote(vote=vote))
        self.given(*((it, CastBallot(vote=vote, choice=Choice.FOR)) for it in DELEGATES[:61]))
        self.do(CloseVote(vote=vote))
        return vote

    def amended(self, title: str) -> str:
        """Count the votes on an amendment to item 2."""
        self.do(ProposeAmendment(item="2", text=title, body="Ban Pháp chế"))
        (amendment,) = self.meeting.procedure.amendments
        return self.counted(title, about=Subject(kind=SubjectKind.AMENDMENT, of=amendment))

    def declare(self, title: str, item: str | None = "2") -> None:
        self.do(DeclareResult(vote=self.counted(title, item)))

    def shows(self, *words: str, paths=PATHS) -> list[str]:
        """Return those of the words that are anywhere on these pages."""
        self._uncache()
        text = "".join(self.guest.get(it).raise_for_status().text for it in paths)
        return [it for it in words if it in text]

    def _uncache(self) -> None:
        for path in PATHS:
            self.public.portal.cache.forget(path)


@pytest.fixture
def chamber(public) -> Chamber:
    return Chamber(public)

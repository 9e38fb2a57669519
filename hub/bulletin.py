"""The sitting's status as a hub sends it to the portal. Screens never receive it.

Times are wall-clock times. `under` lists all agenda items that an entry belongs to, including
parents. Only the office knows which are state secrets, so the portal does the filtering.
"""

from msgspec import Struct

from hub.media_frames import Caption
from hub.meeting.votes.descriptions import Description
from hub.meeting.votes.vote_shapes import TallyShape


class Sitting(Struct, frozen=True):
    """`standing` is open, suspended, closed (in private) or none; empty if unknown."""

    council: str = ""
    standing: str = ""
    title: str = ""
    mark: str = ""  # of a demonstration or a rehearsal


class Topic(Struct, frozen=True):
    """An item of the agenda."""

    id: str
    under: frozenset[str]
    number: int
    title: str
    minutes: int


class Speaker(Struct, frozen=True):
    speech: str
    under: frozenset[str]
    name: str
    role: str
    since: int


class Rated(Struct, frozen=True):
    """A person on a personnel ballot, with the count of each mark."""

    name: str
    post: str
    counts: dict[str, int]
    elected: bool


class Declared(Struct, frozen=True, kw_only=True):
    """`outcome` is passed, failed, annulled, replaced, or counted for a personnel ballot."""

    id: str
    under: frozenset[str]
    number: int  # of its item; 0 if it has none
    title: str
    at: int
    outcome: str
    needed: int = 0
    base: int = 0
    absent: int = 0
    tally: TallyShape | None = None
    lines: tuple[Rated, ...] = ()
    box_code: str = ""  # of a verifiable vote, in groups
    unissued: int = 0  # got no ballot in it; the tally's `not_voted` includes them
    partly_replaced: bool = False
    unreached: dict[str, int] = {}  # by `Unreached`; `not_voted` includes these too
    description: Description | None = None


class Motion(Struct, frozen=True):
    """A vote under way that does not decide its item. A secret one has no `title`."""

    title: str
    description: Description


class Business(Struct, frozen=True, kw_only=True):
    """A public sitting under way. The newest result comes first."""

    items: int
    begun: frozenset[str]  # a vote that names no item may have been held under any of these
    present: int
    total: int
    item: Topic | None
    speaker: Speaker | None
    voting: frozenset[str] | None  # the items that the current vote belongs to
    results: tuple[Declared, ...]
    coming: tuple[Topic, ...]
    resumes_at: int | None
    left: int  # of the time planned for the item, as of `running_since`
    running_since: int | None
    delay: int  # of the sitting, before the item overran
    rest: int  # time planned for the remaining items
    planned_end: int | None = None  # of the sitting, on the day that it is held
    motion: Motion | None = None  # only while `voting`


class Bulletin(Struct, frozen=True):
    """A complete status, never a delta, so losing one is harmless."""

    now: int = 0
    session: int = 0
    sitting: Sitting = Sitting()
    business: Business | None = None
    caption: Caption | None = None
    captioned: bool = False

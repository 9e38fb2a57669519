"""Takes out of any collection of a meeting what was put in or changed behind some veils."""

from collections.abc import Callable, Collection

from msgspec import Struct
from msgspec.structs import replace

from hub.meeting.state.meeting import Meeting
from hub.meeting.state.privacy_state import ClosedPeriod, Matter
from hub.meeting.viewers import ViewerKind

# Why something was done stays behind the veil, also when the matter is taken up in public.
REASONS = ("reason", "withdrawn", "dropped", "decision")


class PrivacyFilter:
    """What some eyes have missed of a meeting, and which matters have reached them since."""

    def __init__(self, meeting: Meeting, veils: frozenset[int]) -> None:
        self.meeting = meeting
        self.veils = [meeting.privacy.veils[place] for place in sorted(veils, reverse=True)]
        self.withheld: set[Matter] = set()  # of which something was taken out so far
        missed: set[frozenset[ViewerKind]] = {veil.eyes for veil in self.veils if veil.eyes}
        self._aired = {
            matter: airing.number
            for airing in meeting.privacy.airings
            if airing.eyes not in missed
            for matter in airing.matters
        }

    def aired(self, matter: Matter, veil: ClosedPeriod) -> bool:
        """Say whether a matter was taken up before these eyes after a closed time."""
        return self._aired.get(matter, 0) > veil.after.number

    def sift[Thing: Struct](
        self,
        kind: str,
        shelf: Callable[[Meeting], dict[str, Thing]],
        standing: Collection[str] = (),
        present: Collection[str] = (),
    ) -> dict[str, Thing]:
        """Return a collection without what came up in private, and the rest as it was last known.

        Fields in `standing` are told as they are now; things in `present` are before the room.
        """
        known = dict(shelf(self.meeting))
        for veil in self.veils:
            before, after = shelf(veil.before), shelf(veil.after)
            for key in _changed(before, after, known):
                aired = key in present or self.aired((kind, key), veil)
                now, was = known[key], before.get(key)
                if was is None and not aired:
                    del known[key]
                else:
                    known[key] = _unsaid(now, after[key], was, standing, aired=aired)
                if not aired and known.get(key) != now:
                    self.withheld.add((kind, key))
        return known


def among(key: str | None, known: Collection[str]) -> str | None:
    """Return an id only where what it names is known."""
    return key if key in known else None


def those_among(keys: tuple[str, ...], known: Collection[str]) -> tuple[str, ...]:
    """Return the ids of what is known, in their order."""
    return tuple(key for key in keys if key in known)


def _changed[Thing: Struct](
    before: dict[str, Thing], after: dict[str, Thing], known: Collection[str]
) -> list[str]:
    if before is after:
        return []
    return [key for key, entry in after.items() if before.get(key) is not entry and key in known]


def _unsaid[Thing: Struct](
    now: Thing, then: Thing, was: Thing | None, standing: Collection[str], *, aired: bool
) -> Thing:
    """Return a thing with each field as it `was`, unless somebody has changed it since `then`."""
    fields = now.__struct_fields__
    private = (
        field for field in fields if field not in standing and (field in REASONS or not aired)
    )
    earlier = {
        name: getattr(was, name) if was else type(value)()
        for name in private
        if (value := getattr(now, name)) == getattr(then, name)
    }
    return replace(now, **earlier)

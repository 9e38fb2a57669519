"""Decides what of the hub's bulletin is public just now. Templates get nothing else."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import Struct
from msgspec.structs import replace

from hub.bulletin import Business, Declared, Sitting, Topic
from hub.clock import hall_time
from hub.media_frames import Caption
from hub.meeting.base import SECOND
from office.convening.records import on_paper
from office.publishing.sessions import public

if TYPE_CHECKING:
    from portal.kit.visit import Visit

MINUTE = 60 * SECOND
RESULT_STAYS = 30 * SECOND  # in the speaker's place
FORGOTTEN_SECONDS = 12 * 3600  # a hub that was switched off in a break is not sitting for ever


class Shown(Struct, frozen=True):
    """`now` is when the hub last spoke, so all clocks stand while it is away."""

    sitting: Sitting
    now: int
    stale: bool
    session: public.Session | None = None
    business: Business | None = None
    captions: tuple[Caption, ...] = ()
    captioned: bool = False
    withheld: bool = False  # the item under way; a secret one looks like any other

    @property
    def under_way(self) -> bool:
        return self.sitting.standing not in ("", "none")

    @property
    def result(self) -> Declared | None:
        return self.business.results[0] if self.business and self.business.results else None

    @property
    def just_declared(self) -> bool:
        return self.result is not None and self.now - self.result.at < RESULT_STAYS

    @property
    def timetable(self) -> list[tuple[int, Topic | None]]:
        """When each coming item is expected, and last the sitting's end."""
        if not (self.business and self.business.coming):
            return []
        it, found = self.business, list[tuple[int, Topic | None]]()
        at = free = self._free(it)
        for topic in it.coming:
            found.append((at, topic))
            at += topic.minutes * MINUTE
        return [*found, (max(at, free + it.rest), None)]

    def minutes_late(self, business: Business) -> int:
        """As the chair's desk counts: expected end less planned end, else what items overran."""
        if business.planned_end is None:
            return (business.delay + max(0, -self._left(business))) // MINUTE
        return (self._free(business) + business.rest) // MINUTE - business.planned_end // MINUTE

    def _free(self, business: Business) -> int:
        return max(self.now, business.resumes_at or 0) + max(0, self._left(business))

    def _left(self, business: Business) -> int:
        return business.left - (self.now - (business.running_since or self.now))

    def minutes_since(self, at: int) -> int:
        return max(0, self.now - at) // MINUTE

    @staticmethod
    def hour(at: int, form: str = "%H:%M") -> str:
        return hall_time(at).strftime(form)


def shown_to(visit: Visit) -> Shown:
    last = visit.portal.heard.last
    told = last.bulletin
    if last.age > FORGOTTEN_SECONDS:
        return Shown(Sitting(told.sitting.council), told.now, stale=True)
    with visit.office.connect() as connection:
        session = public.session(connection, told.session, visit.now)
        secret = on_paper(connection, told.session)
    if session is None:  # nobody has announced it, so it looks like no sitting at all
        return Shown(Sitting(told.sitting.council, "none"), told.now, last.stale)
    bare = Shown(told.sitting, told.now, last.stale)
    if told.business is None:
        return bare
    business = _without(secret, told.business, session)
    if told.sitting.standing == "open":
        bare = replace(bare, withheld=bool(told.business.item and not business.item))
    else:
        business = replace(business, item=None, speaker=None, voting=None)
    speech = business.speaker.speech if business.speaker else None
    said = tuple(it for it in last.captions if it.speech == speech)
    captioned = told.captioned or bool(said)
    return replace(bare, session=session, business=business, captions=said, captioned=captioned)


def public_sitting(visit: Visit) -> Sitting:
    """Return the announced sitting. Its standing is empty while the hub is away."""
    shown = shown_to(visit)
    return Sitting(shown.sitting.council) if shown.stale else shown.sitting


def _without(secret: set[str], told: Business, session: public.Session) -> Business:
    """Keep only what belongs to published items: the office may have left some out."""
    published = session.item_by_id
    allowed = published.keys() - secret

    def open_vote(under: frozenset[str]) -> bool:
        return under <= allowed if under else told.begun <= allowed and not secret

    coming = (it for it in told.coming if it.under <= allowed)
    return replace(
        told,
        item=told.item if told.item and told.item.under <= allowed else None,
        speaker=told.speaker if told.speaker and told.speaker.under <= allowed else None,
        voting=told.voting if told.voting is not None and open_vote(told.voting) else None,
        results=tuple(it for it in told.results if open_vote(it.under)),
        coming=tuple(replace(it, title=published[it.id].title) for it in coming),
    )

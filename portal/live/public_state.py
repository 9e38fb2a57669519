"""Decides what of the hub's bulletin is public just now. Templates get nothing else.

The business is what is going on: the item, the speaker, the vote and the results. `standing` is
open, suspended, closed (to the public) or none. `under` lists the agenda items that something
belongs to.
"""

from msgspec import Struct
from msgspec.structs import replace

from hub.bulletin import Business, Declared, Sitting, Topic
from hub.clock import localtime
from hub.media_frames import Caption
from hub.meeting.base import SECOND
from office.planning.convening.queries import on_paper
from office.public.publishing.sessions import public
from office.public.voter_questions.queries import open_session
from portal.kit.requests import PortalRequest

MINUTE = 60 * SECOND
RESULT_STAYS = 30 * SECOND  # in the speaker's place
FORGOTTEN_SECONDS = 12 * 3600  # a hub that was switched off in a break is not sitting for ever


class LiveView(Struct, frozen=True):
    """What the public may see of the sitting just now.

    `now` is the time of the last bulletin, so all displayed clocks stop while the hub is silent.
    """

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
        """Whether the latest result is recent enough to be shown in place of the speaker."""
        return self.result is not None and self.now - self.result.at < RESULT_STAYS

    @property
    def timetable(self) -> list[tuple[int, Topic | None]]:
        """When each coming item is expected, and last the sitting's end."""
        if not (self.business and self.business.coming):
            return []
        business, results = self.business, list[tuple[int, Topic | None]]()
        at = free = self._next_start(business)
        for topic in business.coming:
            results.append((at, topic))
            at += topic.minutes * MINUTE
        return [*results, (max(at, free + business.rest), None)]

    def minutes_late(self, business: Business) -> int:
        """Return by how many minutes the sitting is behind, as the chair's desk counts.

        That is the expected end less the planned end, or without a plan what items overran.
        """
        if business.planned_end is None:
            return (business.delay + max(0, -self._time_left(business))) // MINUTE
        return (
            self._next_start(business) + business.rest
        ) // MINUTE - business.planned_end // MINUTE

    def _next_start(self, business: Business) -> int:
        """Return when the next item can begin."""
        return max(self.now, business.resumes_at or 0) + max(0, self._time_left(business))

    def _time_left(self, business: Business) -> int:
        """Return the time that the current item has left; negative once it overruns."""
        return business.left - (self.now - (business.running_since or self.now))

    def minutes_since(self, at: int) -> int:
        return max(0, self.now - at) // MINUTE

    @staticmethod
    def hour(at: int, form: str = "%H:%M") -> str:
        return localtime(at).strftime(form)


def get_live_view(request: PortalRequest) -> LiveView:
    """Return the hub's last bulletin without anything that is unpublished or secret."""
    last = request.portal.heard.last
    bulletin = last.bulletin
    if last.age > FORGOTTEN_SECONDS:
        return LiveView(Sitting(bulletin.sitting.council), bulletin.now, stale=True)
    session = public.session(request.db, bulletin.session, request.now)
    secret = on_paper(request.db, bulletin.session)
    if session is None:  # nobody has announced it, so it looks like no sitting at all
        return LiveView(Sitting(bulletin.sitting.council, "none"), bulletin.now, last.stale)
    bare = LiveView(bulletin.sitting, bulletin.now, last.stale)
    if bulletin.business is None:
        return bare
    business = _public_business(secret, bulletin.business, session)
    if bulletin.sitting.standing == "open":
        bare = replace(bare, withheld=bool(bulletin.business.item and not business.item))
    else:
        business = replace(business, item=None, speaker=None, voting=None, motion=None)
    speech = business.speaker.speech if business.speaker else None
    frames = tuple(frame for frame in last.captions if frame.speech == speech)
    captioned = bulletin.captioned or bool(frames)
    return replace(bare, session=session, business=business, captions=frames, captioned=captioned)


def public_sitting(request: PortalRequest) -> Sitting:
    """Return the announced sitting. Its standing is empty while the hub is away."""
    shown = get_live_view(request)
    return Sitting(shown.sitting.council) if shown.stale else shown.sitting


def takes_questions(request: PortalRequest) -> bool:
    """Return whether voters can send questions for a questioning session just now."""
    return open_session(request.db, request.now) is not None


def _public_business(secret: set[str], business: Business, session: public.Session) -> Business:
    """Return a sitting's business with only what belongs to published items that are not secret.

    The office may have left some items out.
    """
    published = session.item_by_id
    allowed = published.keys() - secret

    def is_public_vote(under: frozenset[str]) -> bool:
        if under:
            return under <= allowed
        # A vote under no item could be about any that has begun.
        return business.begun <= allowed and not secret

    is_voting = business.voting is not None and is_public_vote(business.voting)
    coming = (topic for topic in business.coming if topic.under <= allowed)
    item, speaker = business.item, business.speaker
    return replace(
        business,
        item=item if item and item.under <= allowed else None,
        speaker=speaker if speaker and speaker.under <= allowed else None,
        voting=business.voting if is_voting else None,
        motion=business.motion if is_voting else None,
        results=tuple(result for result in business.results if is_public_vote(result.under)),
        coming=tuple(replace(topic, title=published[topic.id].title) for topic in coming),
    )

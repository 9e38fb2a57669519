"""Find the ballots that either of two parted people may have cast, and tell the chair.

A ballot that was cast under the shared id is doubtful.
"""

from collections.abc import Iterator
from datetime import date, datetime
from typing import NamedTuple

from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.people import Role
from hub.meeting.state.vote_state import Vote
from hub.web.requests import PageRequest
from hub.web.users import OPEN_SECONDS, Site
from office.council.roster.partings import list_partings
from office.kit.today import Todo

PATH = "/office/partings"
CHAIRS = frozenset({Role.PRESIDING, Role.PRESIDIUM})


class DoubtfulBallot(NamedTuple):
    session: int
    session_name: str
    title: str
    at: datetime
    could_decide: bool | None  # None where the result is no simple count, or not declared yet


def doubtful_ballots(site: Site, person: str, day: date, until: int) -> Iterator[DoubtfulBallot]:
    """Yield the votes from a day to a moment in which a person's id cast a ballot on a device."""
    for number, outline in sorted(site.sessions.schedule().outlines.items()):
        if not (outline.begun and person in outline.roles):
            continue
        meeting = site.sessions.meeting(number, OPEN_SECONDS)
        for vote in meeting.votes.values():
            opened = vote.opened_at
            if opened is None or opened > until or vote.annulled_at is not None:
                continue
            has_voted = person in (
                *vote.ballots,
                *vote.given,
                *(vote.box.voters if vote.box else ()),
            )
            if has_voted and (at := localtime(opened)).date() >= day:
                name = meeting.session.name
                yield DoubtfulBallot(number, name, vote.title, at, _could_decide(vote))


def _could_decide(vote: Vote) -> bool | None:
    """Return whether one ballot more or less in favour changes the result. It reveals no choice."""
    if not (vote.result and vote.tally):
        return None
    return vote.tally.in_favour in (vote.result.needed, vote.result.needed - 1)


def today(request: PageRequest) -> Iterator[Todo]:
    if not request.user.roles & CHAIRS:
        return
    partings = list_partings(request.db)
    language = request.user.language
    for parting in partings:
        if parting.needs_review and not parting.rejoined:
            yield Todo(
                title=text(language, "parting.todo", id=parting.earlier),
                path=f"{PATH}/{parting.id}",
                act=text(language, "parting.todo_act"),
            )

"""One vote: its verdict, its figures and, where they are public, its names."""

from __future__ import annotations

from typing import TYPE_CHECKING, NoReturn

from hub.meeting.base import Refused
from hub.meeting.kinds import Form
from hub.meeting.rules.thresholds import percent
from office.kit.rendering import percent as as_percent
from office.publishing.resolutions.public import resolutions
from office.publishing.sessions.public import was_annulled
from portal.sessions.seeking import sought
from portal.sessions.showing import asked_session, show_session

if TYPE_CHECKING:
    from starlette.responses import Response

    from office.publishing.resolutions.public import Resolution
    from office.publishing.sessions.public import Vote
    from portal.kit.visit import Visit

SILENT = {Form.NAMED: "words.silent", Form.HANDS: "words.silent_hands"}


def page(visit: Visit) -> Response:
    session = asked_session(visit)
    vote = session.vote_by_id.get(visit.path["vote"]) or _missing(visit, session.id)
    names, roll = vote.names or {}, session.delegate_by_key
    voters = [roll[key] for key in names if key in roll]
    silent = SILENT.get(vote.form, "words.silent_ballots")

    def share(part: int, whole: int) -> str:
        written = as_percent(percent(part, whole))
        return written if visit.language == "vi" else written.replace(",", ".")

    return show_session(
        visit,
        "sessions/vote.html",
        session,
        vote=vote,
        item=session.item_by_id.get(vote.item),
        share=share,
        label=lambda choice: visit.t(silent if choice == "not_voted" else f"words.{choice}"),
        voters={one: [it for it in voters if names[it.key] == one] for one in vote.counts},
        sought=sought(visit, voters),
        resolutions=_issued(visit, vote),
    )


def _missing(visit: Visit, session: int) -> NoReturn:
    with visit.office.connect() as connection:
        annulled = was_annulled(connection, session, visit.path["vote"], visit.now)
    raise Refused("sessions.vote_annulled" if annulled else "doors.no_page")


def _issued(visit: Visit, vote: Vote) -> list[Resolution]:
    with visit.office.connect() as connection:
        every = resolutions(connection, visit.now) if vote.item else []
    return [it for it in every if (it.session, it.item) == (vote.session, vote.item)]

"""One vote: its verdict, its figures and, where they are public, its names."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.kinds import Form
from hub.meeting.rules.thresholds import percent
from office.kit.rendering import percent as as_percent
from office.publishing.resolutions.public import resolutions
from office.publishing.sessions.public import was_annulled
from portal.council.frame import show_page
from portal.sessions.seeking import sought
from portal.sessions.showing import asked_session, required, show_session

if TYPE_CHECKING:
    from starlette.responses import Response

    from office.publishing.resolutions.public import Resolution
    from office.publishing.sessions.public import Session, Vote
    from portal.kit.visit import Visit

SILENT = {Form.NAMED: "words.silent", Form.HANDS: "words.silent_hands"}


def page(visit: Visit) -> Response:
    session = asked_session(visit)
    if not (vote := session.vote_by_id.get(visit.path["vote"])):
        return _annulled(visit, session)
    names, roll = vote.names or {}, session.delegate_by_key
    voters = [roll[key] for key in names if key in roll]
    own = {"not_voted": SILENT.get(vote.form, "words.silent_ballots"), "unissued": "boxed.unissued"}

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
        label=lambda choice: visit.t(own.get(choice, f"words.{choice}")),
        voters={one: [it for it in voters if names[it.key] == one] for one in vote.counts},
        sought=sought(visit, voters),
        resolutions=_issued(visit, vote),
    )


def _annulled(visit: Visit, session: Session) -> Response:
    with visit.office.connect() as connection:
        required(was_annulled(connection, session.id, visit.path["vote"], visit.now))
    return show_page(visit, "sessions/annulled.html", 410, session=session)


def _issued(visit: Visit, vote: Vote) -> list[Resolution]:
    with visit.office.connect() as connection:
        every = resolutions(connection, visit.now) if vote.item else []
    return [it for it in every if (it.session, it.item) == (vote.session, vote.item)]

"""Sessions, votes, speeches and delegates as records. The constants are the columns of CSV."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.verifiable.record import NOTICE
from office.publishing.sessions.public import CHOICES
from portal.opendata.formats import Record, picked

if TYPE_CHECKING:
    from collections.abc import Iterator

    from office.publishing.sessions.public import Session, Vote
    from portal.opendata.published import Published

SESSION = "id name council term number kind venue starts ends stage mark version published"
ITEM = "session id place title kind sitting parent stage presenter minutes started_at vote"
SPEECH = "session id sitting item kind speaker title group delegate at seconds text confirmed"
DELEGATE = "key name title group constituency attended sittings in_office"
MEETING = "key kind title day starts ends venue place online group hosts cancelled"
BALLOT = "session vote delegate name group choice"
CANDIDATE = "session vote name posts outcome mark count"
_SITTING = "id title starts ends stage closed opened_at closed_at present total"
_DOCUMENT = "id item kind number day title body pages size"
_QUESTION = "id item subject asker delegate office asked answered in_writing due received"
_VOTE = "session id item title form at rule rule_id total present needed passed digest"
_COUNTS = (*CHOICES, "invalid")
VOTE = " ".join((_VOTE, *_COUNTS))
BOX = "unissued box_code notice"


def session(public: Published, one: Session) -> Record:
    return public.record(one, SESSION) | {
        "sittings": [picked(it, _SITTING) for it in one.sittings],
        "agenda": [public.record(it, ITEM) for it in one.agenda],
        "documents": [public.record(it, _DOCUMENT) for it in one.documents],
        "questions": [public.record(it, _QUESTION) for it in one.questions],
    }


def sessions(public: Published) -> list[Record]:
    return [session(public, it) for it in public.sessions]


def agenda(public: Published) -> list[Record]:
    return [public.record(it, ITEM) for one in public.sessions for it in one.agenda]


def speeches(public: Published) -> list[Record]:
    return [public.record(it, SPEECH) for one in public.sessions for it in one.speeches]


def delegates(public: Published) -> list[Record]:
    return [public.record(it, DELEGATE) for it in public.delegates]


def meetings(public: Published) -> list[Record]:
    return [public.record(it, MEETING) for it in public.meetings]


def votes(public: Published) -> Iterator[Record]:
    for _, vote in public.votes:
        counts = {it: vote.counts.get(it, 0) if vote.counts else None for it in _COUNTS}
        yield public.record(vote, _VOTE) | counts | dict.fromkeys(BOX.split()) | box_of(vote)


def box_of(vote: Vote) -> Record:
    """Return what only a verifiable vote has."""
    return picked(vote, "unissued box_code") | {"notice": NOTICE} if vote.box_code else {}


def candidates(public: Published) -> Iterator[Record]:
    for _, vote in public.votes:
        for one in vote.candidates:
            who = _of_vote(public, vote) | picked(one, "name posts outcome")
            yield from (who | {"mark": mark, "count": it} for mark, it in one.counts.items())


def ballots_of(public: Published, one: Session, vote: Vote) -> Iterator[Record]:
    """Yield nothing unless the names are public."""
    shared = _of_vote(public, vote)
    for key, choice in (vote.names or {}).items():
        who = picked(one.delegate_by_key[key], "name group")
        yield shared | who | {"delegate": key, "choice": choice}


def ballots(public: Published) -> Iterator[Record]:
    for one, vote in public.votes:
        yield from ballots_of(public, one, vote)


def _of_vote(public: Published, vote: Vote) -> Record:
    return {"session": vote.session, "vote": vote.id, "url": public.url(vote.path)}

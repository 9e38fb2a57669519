"""All delegates by group, and what one of them has done."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING

from office.publishing.promises.public import promises
from office.publishing.sessions.public import delegates
from portal.council.paging import Paged
from portal.delegates.meetings import as_file, attended_by, coming
from portal.sessions.seeking import sought
from portal.sessions.showing import published, required, show_worded

if TYPE_CHECKING:
    from starlette.responses import Response

    from office.publishing.promises.public import Promise
    from office.publishing.sessions.public import Delegate, Session
    from portal.kit.visit import Visit


def every(visit: Visit) -> Response:
    sessions = published(visit)
    serving = [it for it in delegates(sessions) if it.in_office]
    groups: dict[str, list[Delegate]] = {}
    for one in serving:
        groups.setdefault(one.group, []).append(one)
    meetings = [it for it in coming(visit) if not it.cancelled]
    asked = sought(visit, serving)
    near = {it.group for people in asked.found.values() for it in people}
    return show_worded(
        visit,
        "delegates/list.html",
        latest=next((it for it in sessions if it.delegates), None),
        total=len(serving),
        groups=dict(sorted(groups.items(), key=lambda it: it[0] not in near)),
        sought=asked,
        spoke=Counter(it.delegate for session in sessions for it in session.speeches),
        meetings=meetings,
        attended_by=attended_by,
    )


def one(visit: Visit) -> Response:
    sessions = published(visit)
    who = _asked(visit, sessions)
    votes = [it for held in sessions for it in held.votes[::-1] if who.key in (it.names or ())]
    said = [(held, it) for held in sessions for it in held.speeches[::-1] if it.delegate == who.key]
    asked = {
        (it.session, it.id) for held in sessions for it in held.questions if it.delegate == who.key
    }
    return show_worded(
        visit,
        "delegates/delegate.html",
        who=who,
        rolls=[it for it in sessions if who.key in it.delegate_by_key],
        votes=Paged(visit, votes),
        speeches=Paged(visit, said),
        minutes=round(sum(it.seconds for _, it in said) / 60),
        questions=len(asked),
        promises=sum((held.id, it.question) in asked for held in sessions for it in held.promises),
        followed=_promised(visit),
        meetings=attended_by(who, coming(visit)),
    )


def _promised(visit: Visit) -> list[Promise]:
    with visit.office.connect() as connection:
        return promises(connection, visit.now)


def calendar(visit: Visit) -> Response:
    who = _asked(visit, published(visit))
    return as_file(visit, attended_by(who, coming(visit)), who.name)


def _asked(visit: Visit, sessions: list[Session]) -> Delegate:
    return required(next((it for it in delegates(sessions) if it.key == visit.path["key"]), None))

"""The list of sessions, one session, and its lists."""

from __future__ import annotations

from collections import Counter
from itertools import groupby
from typing import TYPE_CHECKING

from hub.meeting.kinds import ItemStage, Stage
from portal.council.paging import Paged
from portal.live.showing import public_sitting, shown_to
from portal.sessions.questioning import issues
from portal.sessions.showing import asked_session, published, required, show_session, show_worded
from portal.sessions.timing import expected

if TYPE_CHECKING:
    from collections.abc import Sequence

    from starlette.responses import Response

    from office.publishing.sessions.public import Document, Item, Session, Sitting, Speech, Vote
    from portal.kit.visit import Visit

BEFORE, AFTER = 1, 3  # items that stay unfolded around the one under way


def every(visit: Visit) -> Response:
    sessions, year = published(visit), visit.query.get("year", "")
    years = Counter(it.starts[:4] for it in sessions if it.starts)
    paged = Paged(visit, [it for it in sessions if it.starts.startswith(year)])
    return show_worded(visit, "sessions/list.html", paged=paged, years=years, year=year)


def one(visit: Visit) -> Response:
    session = asked_session(visit)
    under_way = (it for it in reversed(session.agenda) if it.stage is ItemStage.UNDER_WAY)
    current = next(under_way, None) if session.stage is not Stage.CLOSED else None
    lists: dict[str, Sequence[Document | Speech | Vote]]
    lists = {"documents": session.documents, "speeches": session.speeches, "votes": session.votes}
    return show_session(
        visit,
        "sessions/session.html",
        session,
        current=current,
        folds=[(len(it), _by_sitting(session, it)) for it in _folds(session.agenda, current)],
        counts={name: Counter(it.item for it in rows) for name, rows in lists.items()},
        issues=issues(session),
        expected=expected(session, None if visit.query.get("version") else shown_to(visit)),
        live=_is_live(visit, session),
    )


def _is_live(visit: Visit, session: Session) -> bool:
    """An edition is frozen, so only the feed knows whether the council sits just now."""
    heard = public_sitting(visit)
    return session.stage is not Stage.CLOSED and heard.title.startswith(f"{session.name} · ")


def _folds(agenda: Sequence[Item], current: Item | None) -> tuple[Sequence[Item], ...]:
    """Return the items that are folded above, those in view, and those folded below."""
    if not current:
        return (), agenda, ()
    at = agenda.index(current)
    first, end = max(0, at - BEFORE), at + 1 + AFTER
    return agenda[:first], agenda[first:end], agenda[end:]


def _by_sitting(session: Session, items: Sequence[Item]) -> list[tuple[Sitting | None, list[Item]]]:
    sittings = {it.id: it for it in session.sittings}
    return [(sittings.get(id), list(some)) for id, some in groupby(items, lambda it: it.sitting)]


def minutes(visit: Visit) -> Response:
    session = asked_session(visit)
    return show_session(visit, "sessions/minutes.html", session, minutes=required(session.minutes))


def documents(visit: Visit) -> Response:
    session = asked_session(visit)
    return _listed(visit, session, "documents", session.documents)


def speeches(visit: Visit) -> Response:
    session = asked_session(visit)
    return _listed(visit, session, "speeches", session.speeches)


def votes(visit: Visit) -> Response:
    session = asked_session(visit)
    return _listed(visit, session, "votes", session.votes)


def _listed(
    visit: Visit, session: Session, what: str, rows: Sequence[Document | Speech | Vote]
) -> Response:
    wanted = visit.query.get("item")
    item = required(session.item_by_id.get(wanted)) if wanted else None
    paged = Paged(visit, [it for it in rows if not item or it.item == item.id])
    return show_session(
        visit, "sessions/rows.html", session, what=what, item=item, paged=paged, total=len(rows)
    )


def speech(visit: Visit) -> Response:
    session = asked_session(visit)
    found = required(session.speech_by_id.get(visit.path["speech"]))
    at = session.speeches.index(found)
    return show_session(
        visit,
        "sessions/speech.html",
        session,
        speech=found,
        item=session.item_by_id.get(found.item),
        beside={"prev": session.speeches[:at][-1:], "next": session.speeches[at + 1 : at + 2]},
        questions=[it for it in session.questions if found.id in (*it.asked, *it.answered)],
    )

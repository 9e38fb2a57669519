"""The list of sessions, one session, and its lists.

The pages show a published copy of the session (an edition).
"""

from collections import Counter
from collections.abc import Sequence
from itertools import groupby

from starlette.responses import Response

from hub.meeting.kinds import ItemStage, Stage
from hub.meeting.votes.descriptions import INCIDENTAL
from office.kit.shortcuts import truthy_or_404
from office.public.publishing.sessions.public import (
    Item,
    PublishedDocument,
    Session,
    Sitting,
    Speech,
    Vote,
    overturned_votes,
)
from portal.council.paging import Paged
from portal.kit.requests import PortalRequest
from portal.live.public_state import LiveView, get_live_view, public_sitting
from portal.sessions.context import (
    get_session,
    published_sessions,
    render_with_helpers,
    show_session,
)
from portal.sessions.forecast import estimate_times
from portal.sessions.questioning import issues

BEFORE, AFTER = 1, 3  # items that stay unfolded around the one under way


def index(request: PortalRequest) -> Response:
    sessions, year = published_sessions(request), request.query.get("year", "")
    years = Counter(session.starts[:4] for session in sessions if session.starts)
    paged = Paged(request, [session for session in sessions if session.starts.startswith(year)])
    return render_with_helpers(request, "sessions/list.html", paged=paged, years=years, year=year)


def show(request: PortalRequest) -> Response:
    session = get_session(request)
    under_way = (item for item in reversed(session.agenda) if item.stage is ItemStage.UNDER_WAY)
    live = None if request.query.get("version") else get_live_view(request)
    heard = _item_in_hall(session, live)
    current = heard or (next(under_way, None) if session.stage is not Stage.CLOSED else None)
    overturned = overturned_votes(request.db, session, request.now)
    lists: dict[str, Sequence[PublishedDocument | Speech | Vote]]
    lists = {"documents": session.documents, "speeches": session.speeches, "votes": session.votes}
    return show_session(
        request,
        "sessions/session.html",
        session,
        current=current,
        heard=bool(heard),
        overturned=_items_decided_by(overturned),
        folds=[
            (len(items), _by_sitting(session, items)) for items in _folds(session.agenda, current)
        ],
        counts={name: Counter(row.item for row in rows) for name, rows in lists.items()},
        issues=issues(session),
        expected=estimate_times(session, live),
        live=_is_live(request, session),
    )


def _items_decided_by(votes: Sequence[Vote]) -> set[str]:
    """Return the agenda items that some votes decided. Incidental votes decide none."""
    items: set[str] = set()
    for vote in votes:
        if vote.description is None:
            items.add(vote.item)
        elif vote.description.kind not in INCIDENTAL:
            items.update(vote.description.items)
    return items


def _item_in_hall(session: Session, live: LiveView | None) -> Item | None:
    """Return the item under way as the hub tells it. The edition's may be hours old."""
    if not (live and live.session and live.business and live.business.item) or live.stale:
        return None
    return session.item_by_id.get(live.business.item.id) if live.session.id == session.id else None


def _is_live(request: PortalRequest, session: Session) -> bool:
    """Return whether the hub says that this session is sitting.

    An edition is frozen, so only the feed knows whether the council sits just now.
    """
    heard = public_sitting(request)
    return session.stage is not Stage.CLOSED and heard.title.startswith(f"{session.name} · ")


def _folds(agenda: Sequence[Item], current: Item | None) -> tuple[Sequence[Item], ...]:
    """Return the items that are folded above, those in view, and those folded below."""
    if not current:
        return (), agenda, ()
    at = agenda.index(current)
    first, end = max(0, at - BEFORE), at + 1 + AFTER
    return agenda[:first], agenda[first:end], agenda[end:]


def _by_sitting(session: Session, items: Sequence[Item]) -> list[tuple[Sitting | None, list[Item]]]:
    sittings = {sitting.id: sitting for sitting in session.sittings}
    return [
        (sittings.get(id), list(some)) for id, some in groupby(items, lambda item: item.sitting)
    ]


def minutes(request: PortalRequest) -> Response:
    session = get_session(request)
    return show_session(
        request, "sessions/minutes.html", session, minutes=truthy_or_404(session.minutes)
    )


def documents(request: PortalRequest) -> Response:
    session = get_session(request)
    return _listed(request, session, "documents", session.documents)


def speeches(request: PortalRequest) -> Response:
    session = get_session(request)
    return _listed(request, session, "speeches", session.speeches)


def votes(request: PortalRequest) -> Response:
    """List a session's votes. An annulled or replaced one keeps its place, without figures."""
    session = get_session(request)
    overturned = overturned_votes(request.db, session, request.now)
    rows = sorted((*session.votes, *overturned), key=lambda vote: vote.at)
    return _listed(request, session, "votes", rows, overturned)


def _listed(
    request: PortalRequest,
    session: Session,
    what: str,
    rows: Sequence[PublishedDocument | Speech | Vote],
    overturned: Sequence[Vote] = (),
) -> Response:
    """Render a page of a session's documents, speeches or votes, of one item if it is named.

    The `overturned` among the rows are counted apart, as the session's page leaves them out.
    """
    wanted = request.query.get("item")
    item = truthy_or_404(session.item_by_id.get(wanted)) if wanted else None
    paged = Paged(request, [row for row in rows if not item or row.item == item.id])
    return show_session(
        request,
        "sessions/rows.html",
        session,
        what=what,
        item=item,
        paged=paged,
        total=len(rows) - len(overturned),
        overturned=sum(not item or vote.item == item.id for vote in overturned),
    )


def speech(request: PortalRequest) -> Response:
    session = get_session(request)
    result = truthy_or_404(session.speech_by_id.get(request.path["speech"]))
    at = session.speeches.index(result)
    return show_session(
        request,
        "sessions/speech.html",
        session,
        speech=result,
        item=session.item_by_id.get(result.item),
        beside={"prev": session.speeches[:at][-1:], "next": session.speeches[at + 1 : at + 2]},
        questions=[
            question
            for question in session.questions
            if result.id in (*question.asked, *question.answered)
        ],
    )

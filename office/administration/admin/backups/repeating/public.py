"""Take off the portal whatever the backup would show and a newer office no longer shows.

Both offices are read as the portal reads them, and their words and files are compared. So it does
not matter how or why something was taken back.
"""

import re
from collections.abc import Callable, Iterator, Mapping
from datetime import date, datetime
from functools import partial
from typing import Any, NamedTuple

from msgspec import to_builtins
from sqlalchemy import Connection, Table, func, select

from db.engine import chunked
from hub.auth.restores import Finding, Later
from hub.catalogue import LANGUAGES, text
from hub.clock import localtime
from office.administration.admin.backups.repeating.offices import Offices
from office.administration.profile.operations import switch_modules
from office.casework.feedback import store
from office.casework.feedback.public import public_cases
from office.casework.feedback.tables import FeedbackCase, cases
from office.kit.changes import Change
from office.kit.council.tables import looks
from office.kit.database.records import fetch_all
from office.public.consultations import comments as moderating
from office.public.consultations import operations as consulting
from office.public.consultations import queries as consulted
from office.public.consultations import tables as consultation
from office.public.consultations.rules import State as CommentState
from office.public.news import public as news
from office.public.news.operations import take_down
from office.public.news.queries import edition_key
from office.public.news.tables import ArticleDraft, drafts
from office.public.publishing import editions
from office.public.publishing.conclusions.public import CONCLUSIONS, conclusions
from office.public.publishing.editions import State
from office.public.publishing.hold import set_held
from office.public.publishing.meetings.public import MEETINGS, meetings
from office.public.publishing.petitions.public import petitions
from office.public.publishing.petitions.shapes import PETITIONS
from office.public.publishing.promises.public import promises
from office.public.publishing.promises.shapes import PROMISES
from office.public.publishing.resolutions.public import resolutions
from office.public.publishing.resolutions.shapes import RESOLUTIONS
from office.public.publishing.sessions.public import SESSIONS, sessions
from office.public.publishing.tables import editions as stored
from office.public.publishing.weeks.public import WEEKS, weeks

READERS: dict[str, Callable[[Connection, int], list[Any]]] = {
    SESSIONS: sessions,
    RESOLUTIONS: resolutions,
    PROMISES: promises,
    CONCLUSIONS: conclusions,
    PETITIONS: petitions,
    MEETINGS: meetings,
    WEEKS: weeks,
    news.NEWS: news.articles,
    news.PAGES: news.standing_pages,
}
# These change as work goes on, and take nothing back: who is responsible, and a paper's place
# until its copy is made. So do states, which are lower-case words.
_MOVING = frozenset({"body", "team", "awaited"})
_STATE = re.compile("[a-z_]*")
_VERSION = stored.c["kind", "key", "version", "digest"]
_PUBLISHED = stored.c.state == State.PUBLISHED


class _Shown(NamedTuple):
    read: Callable[[Connection, int], Mapping[Any, object]]  # what the public sees, by id
    path: str  # of one of them, with `{}` for its id
    take_off: Callable[[Change, Any], None]
    table: Table | None = None  # if its rows are logged, which can prove them the same


def _path(kind: str, key: str) -> str:
    return f"/{'schedule' if kind == WEEKS else kind}/{key}"


def page_titles(connection: Connection) -> dict[str, str]:
    query = select(*stored.c["kind", "key", "title"]).filter_by(state=State.WITHDRAWN)
    return {_path(kind, key): title for kind, key, title in connection.execute(query)}


def repeat_withdrawals(offices: Offices) -> Iterator[Finding]:
    """Withdraw or erase the same versions. The same digest means the same content."""
    theirs = {row[:4]: row.state for row in offices.theirs(*_VERSION, stored.c.state)}
    # A version that was called off before its hour has left no row.
    missing = State.WITHDRAWN if offices.continued else State.PUBLISHED
    gone: dict[tuple[str, str], dict[int, str]] = {}
    for row in offices.ours(*_VERSION, stored.c.id, where=_PUBLISHED):
        if (state := theirs.get(row[:4], missing)) != State.PUBLISHED:
            gone.setdefault((row.kind, row.key), {})[row.id] = state
    for (kind, key), states in gone.items():
        with offices.change() as tx:
            erased = [id for id, state in states.items() if state == State.ERASED]
            editions.erase(tx, stored.c.id.in_(erased))
            editions.mark(tx, stored.c.id.in_(states) & _PUBLISHED, State.WITHDRAWN)
            left = select(stored.c.id).where(editions.edition_condition(kind, key), _PUBLISHED)
            if not tx.connection.scalar(left.limit(1)):
                _withdraw(kind, tx, key)
        yield Finding(Later.PAGE, _path(kind, key))


def repeat_modules(offices: Offices) -> Iterator[Finding]:
    if not (offices.continued or (offices.shared and offices.changed_there(looks))):
        return
    ours, theirs = (
        {name for row in read(looks.c.modules_off) for name in (row.modules_off or "").split()}
        for read in (offices.ours, offices.theirs)
    )
    for module in sorted(theirs - ours):
        with offices.change() as tx:
            switch_modules(tx, off=[module])
        yield Finding(Later.MODULE, module)


def take_off_the_rest(offices: Offices) -> Iterator[Finding]:
    """Take off each thing that still shows a word or a file which the newer office does not."""
    with offices.staged.connect() as connection:
        last = connection.scalar(select(func.max(stored.c.shows_at)))
    at = max(offices.now, last or 0)  # also what waits for its hour
    for kind in _KINDS:
        if offices.continued or (kind.table is not None and offices.shared):
            yield from _take_off(offices, kind, at)


def _take_off(offices: Offices, kind: _Shown, at: int) -> Iterator[Finding]:
    """Take off the things of one kind that show more at a time than in the newer office."""
    with offices.staged.connect() as connection:
        ours = kind.read(connection, at)
    theirs = kind.read(offices.newer, at) if ours else {}
    knows = offices.knows(kind.table) if kind.table is not None else None
    for id, shown in ours.items():
        is_same = knows is None or knows(id)
        if is_same and shown != theirs.get(id) and _words(shown) - _words(theirs.get(id)):
            with offices.change() as tx:
                kind.take_off(tx, id)
            path = kind.path.format(id)
            # What is still public there waits for somebody to publish it again.
            yield Finding(Later.HIDDEN, path, False) if id in theirs else Finding(Later.PAGE, path)


def hold_portal(tx: Change) -> None:
    """Make the portal wait, if it has anything to show that may have been taken back since."""
    shown = (
        select(stored.c.id).where(_PUBLISHED),
        select(cases.c.id).where(cases.c.public),
        select(consultation.consultations.c.id).filter_by(withdrawn=False),
    )
    if any(tx.connection.scalar(query.limit(1)) for query in shown):
        set_held(tx, True)


def _words(content: object) -> set[tuple[str, object]]:
    """Return the texts, files and positions in something public, each with its place."""
    return set(_leaves(to_builtins(content, builtin_types=(date, datetime)), ""))


def _leaves(value: object, place: str) -> Iterator[tuple[str, object]]:
    if isinstance(value, dict):
        for name in value.keys() - _MOVING:
            yield from _leaves(value[name], f"{place}/{value.get('id', '')}/{name}")
    elif isinstance(value, list | tuple):
        for item in value:
            yield from _leaves(item, place)
    elif isinstance(value, float) or (isinstance(value, str) and not _STATE.fullmatch(value)):
        yield place, value


def _editions(kind: str, connection: Connection, now: int) -> dict[str, object]:
    found = READERS[kind](connection, now)
    return {str(one.id) if kind == SESSIONS else one.key: one for one in found}


def _withdraw(kind: str, tx: Change, key: str) -> None:
    """Withdraw all versions of a thing. An article's working copy then awaits approval again."""
    editions.withdraw(tx, kind, key)
    for draft in fetch_all(tx.connection, ArticleDraft, select(drafts).filter_by(kind=kind)):
        if edition_key(draft) == key:
            take_down(tx, draft, only_waiting=False)


def _cases(connection: Connection, now: int) -> dict[int, object]:
    shown: dict[int, object] = {}
    for some in chunked(fetch_all(connection, FeedbackCase, select(cases).where(cases.c.public))):
        public = public_cases(connection, some, localtime(now).date())
        shown.update(zip((case.id for case in some), public, strict=True))
    return shown


def _consultations(connection: Connection, _: int) -> dict[int, object]:
    listed = consulted.consultations_where(connection, consulted.SHOWN)
    return {one.id: (one.title, one.about) for one in listed}


def _withdraw_consultation(tx: Change, id: int) -> None:
    if found := consulted.get(tx.connection, id):
        consulting.withdraw(tx, found)


def _comments(connection: Connection, _: int) -> dict[int, object]:
    query = select(*consultation.comments.c["id", "author", "text"])
    rows = connection.execute(query.filter_by(state=CommentState.APPROVED))
    return {row.id: (f"#{row.id}", row.author, row.text) for row in rows}


def _reject_comment(tx: Change, id: int) -> None:
    query = select(consultation.comments).filter_by(id=id)
    for comment in fetch_all(tx.connection, consultation.StoredComment, query):
        moderating.reject(tx, comment, text(LANGUAGES[0], "backups.comment_taken_off"))


_KINDS = (
    *(
        _Shown(partial(_editions, kind), _path(kind, "{}"), partial(_withdraw, kind))
        for kind in READERS
    ),
    _Shown(_cases, "/office/feedback/{}", partial(store.amend, public=False), cases),
    _Shown(_consultations, "/drafts/{}", _withdraw_consultation),
    _Shown(_comments, "/drafts #{}", _reject_comment),
)

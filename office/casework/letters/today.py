"""The office's to-dos for letters, and the search for letters."""

from collections.abc import Iterator
from datetime import date
from functools import partial

from msgspec import structs
from sqlalchemy import ColumnElement, Select, case, func, select

from hub.catalogue import LANGUAGES, text
from hub.web.requests import PageRequest
from office.casework.letters.forms import placeholder
from office.casework.letters.identity import Identities
from office.casework.letters.importing.importer import IMPORTER
from office.casework.letters.lists import flag_condition
from office.casework.letters.permissions import KEEP, READ
from office.casework.letters.rules import WITH_OFFICE, State
from office.casework.letters.store import PATH
from office.casework.letters.tables import Letter, letters, overdue
from office.kit.council.cached_sql import cached_sql
from office.kit.council.workspace_sql import in_workspace
from office.kit.database.records import fetch_all
from office.kit.rights import actor_of, may, permitted
from office.kit.search.rules import Query
from office.kit.search.sources import Hit, joined
from office.kit.today import Todo

MOST_FOUND = 50
BACKLOG = "backlog"


@cached_sql
def _by_state(day: date) -> Select[str, int, date]:
    """Count the letters of each state. Those of the backlog count under `BACKLOG` instead."""
    state, due = letters.c.state, letters.c.due
    pile = case((flag_condition(BACKLOG, day), BACKLOG), else_=state).label("pile")
    is_ours = state.in_(WITH_OFFICE) | ((state == State.MONITORING) & overdue(day))
    piled = select(pile, due).where(is_ours, in_workspace(letters)).subquery()
    return select(piled.c.pile, func.count(), func.min(piled.c.due)).group_by(piled.c.pile)


def _waiting_by_state(request: PageRequest) -> list[tuple[str, int, date]]:
    """Return the state, count and earliest deadline of the letters that wait for the office.

    A letter that is with a body waits for the office once it is late.
    """
    if not may(actor_of(request), KEEP, None):
        return []
    rows = request.db.execute(_by_state(request.today))
    return [(state, count, due) for state, count, due in rows]


def waiting(request: PageRequest) -> int:
    return sum(count for _, count, _ in _waiting_by_state(request))


def today(request: PageRequest) -> Iterator[Todo]:
    t = partial(text, request.user.language)
    yield from IMPORTER.today(request)
    groups = _waiting_by_state(request)
    has_backlog = any(state == BACKLOG for state, _, _ in groups)
    for state, count, due in groups:
        is_backlog = state == BACKLOG
        flags = ["late"] if state == State.MONITORING else []
        if has_backlog:
            flags.append(BACKLOG if is_backlog else "not_backlog")
        filters = [] if is_backlog else [f"state={state}"]
        filters += [f"flag.{index}={flag}" for index, flag in enumerate(flags)]
        path = f"{PATH}?{'&'.join(filters)}&sort=due"
        title = t(f"letters.todo_{state}", count=count)
        yield Todo(title=title, path=path, act=t("letters.open_list"), due=due, backlog=is_backlog)
    if ids := _without_summary(request):
        title = t("letters.todo_summary", count=len(ids))
        yield Todo(title=title, path=f"{PATH}/{ids[0]}", act=t("letters.open_first"))


@cached_sql
def _open_with(summary: str) -> Select[int]:
    is_open = letters.c.state.in_((*WITH_OFFICE, State.MONITORING))
    query = select(letters.c.id).filter_by(summary=summary)
    return query.where(is_open, in_workspace(letters))


def _without_summary(request: PageRequest) -> list[int]:
    if not may(actor_of(request), KEEP, None):
        return []
    return sorted(request.db.scalars(_open_with(placeholder())))


def visible(request: PageRequest) -> ColumnElement[bool]:
    return permitted(actor_of(request), READ, letters)


def hit_of(letter: Letter) -> Hit:
    title = text(LANGUAGES[0], "letters.called", code=letter.code)
    return Hit(
        title,
        f"{PATH}/{letter.id}",
        joined(letter.summary, letter.body, letter.reference),
        day=letter.received,
    )


def by_writer(request: PageRequest, query: Query) -> tuple[list[Hit], bool]:
    """Return the letters whose writer matches the search, and whether the list may be cut short.

    The search index holds no names, so this compares keyed digests. Writers whose identity is
    secret are never found.
    """
    identities = Identities(request.db, request.site.auth.settings)
    condition = letters.c.writer.in_(identities.named(" ".join(query.words)))
    result = select(letters).where(visible(request), condition).order_by(letters.c.id.desc())
    found = fetch_all(request.db, Letter, result.limit(MOST_FOUND))
    shown = identities.shown(letter.writer for letter in found)
    names = {id: writer_view.writer.name for id, writer_view in shown.items() if writer_view.writer}
    hits = ((hit_of(letter), names.get(letter.writer)) for letter in found)
    titled = [structs.replace(hit, title=joined(hit.title, name)) for hit, name in hits]
    return titled, len(found) == MOST_FOUND

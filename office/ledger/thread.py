"""What a petition, a question, a promise or a resolution belongs to: ask `threads`.

The caller checks that its visitor may read petitions. Nothing here is of a closed sitting or a
state secret.
"""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from office.ledger.articles import OPEN
from office.ledger.rules import Article, Thread
from office.ledger.tables import links, promises, questions
from office.ledger.work import work_for
from office.petitions.rules import State
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from collections.abc import Collection

    from sqlalchemy import Connection, Row

HEAD = func.coalesce(petitions.c.merged_into, petitions.c.id)
_WHERE = ("id", "code", "text", "place", "field", "received", "merged_into", "committee_unit")
_FATE = ("body", "state", "result", "answered_on", "confirmation", "confirmed_on")
_PETITIONS = (
    select(*petitions.c[_WHERE + _FATE])
    .where(petitions.c.state.not_in((State.SPLIT, State.MOVED)))
    .order_by(petitions.c.received, petitions.c.id)
)


def threads(
    connection: Connection,
    *,
    petition: int = 0,
    question: str = "",
    promise: str = "",
    resolution: int = 0,
    unheard: bool = False,
) -> list[Thread]:
    """Return each thread that runs through what is named; a lone petition is a thread too.

    A question or promise is named `session:id`. `unheard` adds question forms that were not asked
    in the hall, which only the office and the chair may know.
    """
    head = connection.scalar(select(HEAD).where(petitions.c.id == petition)) if petition else None
    found = [
        one
        for one in spoken_threads(connection, unheard=unheard)
        if head in {row.id for row in one.petitions}
        or (one.question and one.question.id == question)
        or promise in {row.id for row in one.promises}
        or resolution in {it.resolution.id for it in one.articles}
    ]
    return with_tasks(connection, found or lone_threads(connection, [head] if head else []))


def spoken_threads(connection: Connection, *, unheard: bool) -> list[Thread]:
    """Return a thread for each question, and for each promise that answers none."""
    asked = select(questions).order_by(questions.c.day, questions.c.id)
    known = connection.execute(asked if unheard else asked.where(questions.c.heard))
    found = {row.id: Thread(row.id, question=row) for row in known}
    of_promise = {}
    for row in connection.execute(select(promises).order_by(promises.c.day, promises.c.id)):
        key = row.question if row.question in found else row.id
        of_promise[row.id] = found.setdefault(key, Thread(key))
        of_promise[row.id].promises.append(row)
    _add_petitions(connection, found)
    _add_articles(connection, of_promise)
    return list(found.values())


def lone_threads(connection: Connection, heads: Collection[int]) -> list[Thread]:
    families = _families(connection, heads)
    return [Thread(f"petition:{head}", petitions=rows) for head, rows in families.items()]


def with_tasks(connection: Connection, found: list[Thread]) -> list[Thread]:
    """Read the tasks of all these threads at once."""
    wanted: dict[str, list[Thread]] = defaultdict(list)
    for one in found:
        for subject in one.subjects:
            wanted[subject].append(one)
    for task in work_for(connection, list(wanted)):
        for one in wanted[task.subject]:
            one.tasks.append(task)
    return found


def _families(connection: Connection, heads: Collection[int]) -> dict[int, list[Row[Any]]]:
    found = defaultdict(list)
    own = petitions.c.id.in_(heads) | petitions.c.merged_into.in_(heads)
    for row in connection.execute(_PETITIONS.where(own)):
        found[row.merged_into or row.id].append(row)
    return found


def _add_petitions(connection: Connection, found: dict[str, Thread]) -> None:
    tied = select(links.c.spoken, HEAD.label("head")).join_from(links, petitions)
    pairs = connection.execute(tied.where(links.c.agreed).distinct().order_by("head")).all()
    families = _families(connection, {pair.head for pair in pairs})
    for pair in (pair for pair in pairs if pair.spoken in found):
        found[pair.spoken].petitions.extend(families.get(pair.head, ()))


def _add_articles(connection: Connection, of_promise: dict[str, Thread]) -> None:
    standing = {row.key: row for row in connection.execute(OPEN)}
    tied = select(links).where(links.c.agreed, links.c.petition.is_(None)).order_by(links.c.id)
    for link in connection.execute(tied):
        if link.spoken in of_promise and link.resolution in standing:
            article = Article(link.spoken, standing[link.resolution], link.article)
            of_promise[link.spoken].articles.append(article)

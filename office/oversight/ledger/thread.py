"""Loads the threads that a petition, a question, a promise or a resolution belongs to.

The caller checks that its visitor may read petitions. Nothing here comes from a closed sitting or
is a state secret.

A head is a petition into which others may have been merged.
"""

from collections import defaultdict
from collections.abc import Collection

from sqlalchemy import Connection, func, select

from office.casework.petitions.rules import State
from office.casework.petitions.store import OWN
from office.casework.petitions.tables import petitions
from office.decisions.record.resolutions.articles import OPEN, SubmittedResolution
from office.kit.database.records import fetch_all
from office.oversight.ledger.rules import Article, Thread, ThreadPetition
from office.oversight.ledger.tables import AskedQuestion, Promise, links, promises, questions
from office.oversight.ledger.work import work_for

HEAD = func.coalesce(petitions.c.merged_into, petitions.c.id)
_PETITIONS = (
    select(*petitions.c[ThreadPetition.__struct_fields__])
    .where(petitions.c.state.not_in((State.SPLIT, State.MOVED)), OWN)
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
    head = (
        connection.scalar(select(HEAD).where(petitions.c.id == petition, OWN)) if petition else None
    )
    results = [
        thread
        for thread in spoken_threads(connection, unheard=unheard)
        if head in {row.id for row in thread.petitions}
        or (thread.question and thread.question.id == question)
        or promise in {row.id for row in thread.promises}
        or resolution in {article.resolution.id for article in thread.articles}
    ]
    return with_tasks(connection, results or lone_threads(connection, [head] if head else []))


def spoken_threads(connection: Connection, *, unheard: bool) -> list[Thread]:
    """Return a thread for each question, and for each promise that answers none."""
    query = select(questions).order_by(questions.c.day, questions.c.id)
    existing = fetch_all(
        connection, AskedQuestion, query if unheard else query.where(questions.c.heard)
    )
    result = {row.id: Thread(row.id, question=row) for row in existing}
    of_promise = {}
    ordered = select(promises).order_by(promises.c.day, promises.c.id)
    for promise in fetch_all(connection, Promise, ordered):
        key = promise.question if promise.question in result else promise.id
        of_promise[promise.id] = result.setdefault(key, Thread(key))
        of_promise[promise.id].promises.append(promise)
    _add_petitions(connection, result)
    _add_articles(connection, of_promise)
    return list(result.values())


def lone_threads(connection: Connection, heads: Collection[int]) -> list[Thread]:
    """Return a thread for each of these petitions, with those merged into it."""
    families = _families(connection, heads)
    return [Thread(f"petition:{head}", petitions=rows) for head, rows in families.items()]


def with_tasks(connection: Connection, results: list[Thread]) -> list[Thread]:
    wanted: dict[str, list[Thread]] = defaultdict(list)
    for thread in results:
        for subject in thread.subjects:
            wanted[subject].append(thread)
    for task in work_for(connection, list(wanted)):
        for thread in wanted[task.subject]:
            thread.tasks.append(task)
    return results


def _families(connection: Connection, heads: Collection[int]) -> dict[int, list[ThreadPetition]]:
    """Return each head with the petitions merged into it, unless the head has left the register."""
    result = defaultdict(list)
    in_family = petitions.c.id.in_(heads) | petitions.c.merged_into.in_(heads)
    for row in fetch_all(connection, ThreadPetition, _PETITIONS.where(in_family)):
        result[row.merged_into or row.id].append(row)
    return {head: rows for head, rows in result.items() if head in {row.id for row in rows}}


def _add_petitions(connection: Connection, result: dict[str, Thread]) -> None:
    tied = select(links.c.spoken, HEAD.label("head")).join_from(links, petitions)
    pairs = connection.execute(tied.where(links.c.agreed).distinct().order_by("head")).all()
    families = _families(connection, {pair.head for pair in pairs})
    for pair in (pair for pair in pairs if pair.spoken in result):
        result[pair.spoken].petitions.extend(families.get(pair.head, ()))


def _add_articles(connection: Connection, of_promise: dict[str, Thread]) -> None:
    standing = {row.key: row for row in fetch_all(connection, SubmittedResolution, OPEN)}
    tied = select(links).where(links.c.agreed, links.c.petition.is_(None)).order_by(links.c.id)
    for link in connection.execute(tied):
        if link.spoken in of_promise and link.resolution in standing:
            article = Article(link.spoken, standing[link.resolution], link.article)
            of_promise[link.spoken].articles.append(article)


def list_promises(connection: Connection, session: int | None) -> list[Promise]:
    return fetch_all(connection, Promise, select(promises).filter_by(session=session))

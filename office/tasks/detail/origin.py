"""Where a task came from: the thread that runs through its source, and that moment in the hall."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple
from urllib.parse import urlencode

from hub.catalogue import text
from hub.meeting.base import Refused
from office.kit.written import id_in
from office.ledger.articles import resolution_of
from office.ledger.pages import THREAD
from office.ledger.thread import threads
from office.record.account import in_the_hall
from office.record.reading import account_for
from office.record.transcripts.finding import path_of
from office.record.transcripts.player import player_of
from office.record.transcripts.speeches import speeches_of
from office.session.visiting import held_as
from office.tasks.detail.steps import asked_for
from office.tasks.rules import Source

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.ledger.rules import Thread
    from office.record.account import Account
    from office.session.visiting import Held

LEAD_IN = 20  # seconds: a promise is noted after it was said
MOST = 8  # an article may record many promises


class Strand(NamedTuple):
    label: str
    words: str
    path: str


def in_the_record(task: RowMapping) -> tuple[int, str] | None:
    """Return the session, and the promise or item, of a source that was heard in the hall."""
    kind, _, key = task["subject"].partition(":")
    session, _, rest = key.partition(":")
    if kind not in (Source.PROMISE, Source.RESOLUTION):
        return None
    return id_in(session), rest if kind == Source.PROMISE else rest.rpartition(":")[0]


def strands(connection: Connection, task: RowMapping, language: str) -> list[Strand]:
    found = (
        strand
        for thread in _threads(connection, task["subject"])
        if task["subject"] in thread.subjects
        for strand in _strands(thread, task["subject"].partition(":")[0], language)
    )
    return list(dict.fromkeys(found))[:MOST]


def _threads(connection: Connection, subject: str) -> list[Thread]:
    kind, _, key = subject.partition(":")
    if kind == Source.PROMISE:
        return threads(connection, promise=key)
    if kind == Source.PETITION:
        return threads(connection, petition=id_in(key))
    row = resolution_of(connection, key.rpartition(":")[0]) if kind == Source.RESOLUTION else None
    return threads(connection, resolution=row.id) if row else []


def _strands(thread: Thread, own: str, language: str) -> Iterator[Strand]:
    """Yield the steps of a thread other than the source itself, the latest first."""
    if not (thread.question or thread.promises):
        return
    named = {"question" if thread.question else "promise": thread.key}
    path = f"{THREAD}?{urlencode(named)}"
    for one in thread.articles if own != Source.RESOLUTION else ():
        name = one.resolution.notation or one.resolution.title
        words = text(language, "detail.article", number=one.number, name=name)
        yield Strand("detail.recorded_in", words, path)
    for promise in thread.promises if own != Source.PROMISE else ():
        yield Strand("detail.promised", f"{promise.body}: “{promise.text}”", path)
    if thread.question:
        yield Strand("detail.questioned", f"{thread.question.asker}: {thread.title}", path)
    if thread.petitions and own != Source.PETITION:
        count = text(language, "detail.petitions", count=len(thread.petitions))
        yield Strand("detail.began_with", ", ".join([count, *thread.places[:3]]), path)


def look_back(ask: Ask) -> Response:
    """Lead to the recording, or else to the hall's screen. Only this press reads the journal."""
    with ask.site.office.connect() as connection:
        task = asked_for(connection, ask)
    if (place := in_the_record(task)) is None:
        raise Refused("detail.no_moment")
    found, account = held_as(ask, place[0]), account_for(ask, place[0])
    if task["subject"].startswith(Source.PROMISE):
        return ask.go(_promised(ask, found, account, place[1]))
    votes = {one.vote for one in account.decisions if one.item == place[1] and one.passed}
    events = [one.number for one in account.happenings if one.vote in votes]
    if not events:
        raise Refused("detail.no_moment")
    return ask.go(f"{found.path}/replay?event={events[-1]}")


def _promised(ask: Ask, found: Held, account: Account, id: str) -> str:
    promise = next((one for one in account.export.promises if one.id == id), None)
    if promise is None:
        raise Refused("detail.no_moment")
    speech = speeches_of(account).get(str(promise.answer_number))
    if speech is None or player_of(ask, found, speech) is None:
        return f"{found.path}/replay?event={promise.number}"
    said = min(speech.seconds, (in_the_hall(promise.said_at) - speech.began).total_seconds())
    return f"{path_of(found.number)}/{speech.id}?at={max(0, int(said) - LEAD_IN)}"

"""Prepares a session's edition in a job: proving a journal takes too long for a page."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from msgspec import convert
from msgspec.structs import replace

from db.engine import write
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.convening.records import issue_of
from office.documents.redaction.audit import audit
from office.documents.redaction.copies import make_copy
from office.documents.redaction.remarks import still_hides
from office.kit.derived_columns import text_key
from office.kit.files.content import save_file
from office.kit.jobs import Job, JobKind, Outcome, Retry
from office.kit.tables.words import plain
from office.places.reading import gazetteer
from office.publishing.editions import Draft, prepare
from office.publishing.sessions.choosing import Choice, keep_choice, on_offer, predecessors
from office.publishing.sessions.demo_voice import read_aloud
from office.publishing.sessions.public import SESSIONS, Delegate, Document, Notice, Session, Speech
from office.publishing.sessions.shapes import Minutes
from office.publishing.sessions.telling import Telling
from office.record.archive.secrecy import secrets_of
from office.record.minutes.records import minutes_of
from office.record.minutes.rules import lines_of
from office.record.reading import strictly_open_account
from office.record.transcripts.said import clip_of, said_in

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection, Row

    from office.record.account import Account


def page_of(session: int | str) -> str:
    return f"/office/sessions/{session}/publishing"


def prepare_session(job: Job, session: int, choice: Choice) -> Row[Any]:
    """Keep an edition that is not yet public, and return its head."""
    secrets = secrets_of(job.office, session)
    account = strictly_open_account(job.settings, job.office, session, choice.without)
    draft = draft_of(job, account, choice)
    with write(job.office) as connection:
        job.require_lease(connection)
        if secrets_of(job.office, session) != secrets:
            raise Retry("publishing.secret_meanwhile")
        keep_choice(connection, session, replace(choice, upto=account.export.head.number))
        return prepare(connection, SESSIONS, str(session), draft)


def draft_of(job: Job, account: Account, choice: Choice) -> Draft:
    """Add the notice, documents, words, sound and constituencies to what the journal tells."""
    told = Telling(account, names=choice.names).session()
    days = sorted(filter(None, (told.starts, *(one.starts for one in told.sittings))))
    day = date.fromisoformat(days[0][:10]) if days else hall_time(job.now).date()
    papers = _public_papers(job, told, choice)
    with job.office.connect() as connection:
        earlier = [predecessors(connection, one) for one in papers]
        told = replace(
            told,
            notice=_notice(connection, told.id),
            documents=tuple(map(_document, papers, earlier)),
            speeches=tuple(_with_words(connection, told, choice)),
            delegates=tuple(_with_communes(connection, told, day)),
            minutes=_minutes(connection, account, told) if choice.minutes else None,
        )
    if choice.sound:
        told = replace(told, speeches=tuple(_with_sound(job, told)))
    return _draft(told, day, papers, [one.pdf for some in earlier for one in some])


def _public_papers(job: Job, told: Session, choice: Choice) -> list[Row[Any]]:
    """Return the chosen documents, once each is checked and has its public copy."""

    def chosen() -> list[Row[Any]]:
        with job.office.connect() as connection:
            ticked = [one for one in on_offer(connection, told.id) if one.id in choice.documents]
        return [one for one in ticked if not one.item or one.item in told.item_by_id]

    for one in chosen():
        audit(job, one.rendition)
        make_copy(job, one.rendition)
    papers = chosen()
    for one in papers:
        if still_hides(one.remarks):
            raise Refused("redaction.hides", title=one.title)
        if not one.file:
            raise Retry("redaction.changed_meanwhile")
    return papers


def _draft(told: Session, day: date, papers: list[Row[Any]], replaced: list[str]) -> Draft:
    clips = (one.clip for one in told.speeches if one.clip)
    return Draft(
        title=told.name, day=day, content=told,
        items=[(told.id, one.id) for one in told.agenda],
        renditions=[one.rendition for one in papers],
        files=[*(one.file for one in papers), *replaced, *clips],
    )  # fmt: skip


def _notice(connection: Connection, session: int) -> Notice | None:
    """The notice's note is addressed to the delegates, so it stays out."""
    if (sent := issue_of(connection, session)) is None:
        return None
    it = sent.summons.details
    return Notice(number=it.number, day=it.day, signer_post=it.signer_post, signer=it.signer)


def _minutes(connection: Connection, account: Account, told: Session) -> Minutes | None:
    """Hands write anything anywhere in minutes, so none are public if anything is left out."""
    if account.secret or any(one.closed for one in told.sittings):
        return None
    found = minutes_of(connection, account, "vi")
    lines = tuple(one.text for one in lines_of(found.valid) if one.text)
    return Minutes(lines, signed=bool(found.course.issued))


def _document(it: Row[Any], earlier: list[Row[Any]]) -> Document:
    return Document(
        session=it.session, id=it.id, item=it.item, kind=it.kind, number=it.document_number,
        day=it.day, title=it.title, body=it.body, pages=it.pages, size=it.size, file=it.file,
        replaces=tuple(one.id for one in earlier),
    )  # fmt: skip


def _with_words(connection: Connection, told: Session, choice: Choice) -> Iterator[Speech]:
    texts = said_in(connection, told.id)
    for one in told.speeches:
        if (said := texts.get(one.id)) and (said.confirmed or choice.unchecked):
            yield replace(one, text=said.text, confirmed=said.confirmed)
        else:
            yield one


def _with_communes(connection: Connection, told: Session, day: date) -> Iterator[Delegate]:
    met: dict[str, list[str]] = {}
    for commune in sorted(gazetteer(connection).by_id.values(), key=lambda it: text_key(it.name)):
        if commune.group_name and commune.exists(day):
            met.setdefault(plain(commune.group_name), []).append(commune.title)
    return (replace(it, constituency=tuple(met.get(plain(it.group), ()))) for it in told.delegates)


def _with_sound(job: Job, told: Session) -> Iterator[Speech]:
    """Copy each clip: recordings are cut anew or deleted, and lie on one machine only."""
    for done, one in enumerate(told.speeches):
        clip = read_aloud(one.text) or clip_of(job.settings, told.id, one.sitting, one.id)
        if clip is None:
            yield one
            continue
        job.progress(done, len(told.speeches))
        with clip.open("rb") as sound:
            digest = save_file(job.office, job.settings, sound, job.now)
        yield replace(one, clip=digest, clip_size=clip.stat().st_size)


def _prepare(job: Job) -> Outcome:
    prepare_session(job, job.args["session"], convert(job.args["choice"], Choice))
    return Outcome("publishing.prepared", link=f"{page_of(job.args['session'])}/preview")


PREPARE = JobKind("publishing.preparing", _prepare)

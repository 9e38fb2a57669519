"""Prepares a session for publication in a job, since verifying its journal is too slow for a page.

An `Account` is the session's record as read from its journal (its log of events), here without what
was closed or secret.
"""

from collections.abc import Iterator
from datetime import date

from msgspec import UNSET, Struct
from msgspec.structs import replace
from sqlalchemy import Connection

from db.engine import write
from hub.clock import localtime
from hub.errors import UserError
from office.decisions.record.account import Account
from office.decisions.record.archive.secrecy import secrets_of
from office.decisions.record.loader import strictly_open_account
from office.decisions.record.masked_reasons import masked_account
from office.decisions.record.minutes.queries import minutes_of
from office.decisions.record.minutes.rules import paragraphs_of
from office.decisions.record.recordings.storage import unrecorded_in
from office.decisions.record.transcripts.queries import clip_of, speech_texts
from office.kit.demo_hooks import demo_hooks
from office.kit.files.content import save_file
from office.kit.jobs import Job, JobKind, Outcome, Retry
from office.planning.convening.queries import issue_of
from office.public.publishing.editions import EditionDraft, EditionHead, prepare
from office.public.publishing.personal_passages import flagged_pages
from office.public.publishing.sessions.choices import (
    Choice,
    OfferedVersion,
    keep_choice,
    on_offer,
    predecessors,
)
from office.public.publishing.sessions.members import with_communes
from office.public.publishing.sessions.public import (
    SESSIONS,
    ConveningNotice,
    PublishedDocument,
    Session,
    Speech,
)
from office.public.publishing.sessions.serializers import SessionSerializer
from office.public.publishing.sessions.shapes import Minutes
from office.sessions.documents.redaction.audit import audit
from office.sessions.documents.redaction.copies import make_copy
from office.sessions.documents.redaction.remarks import still_hides
from office.sessions.documents.tables import VersionDetails
from office.text.privacy.private_details import mask_private


class PrepareArgs(Struct, frozen=True):
    session: int
    choice: Choice


def page_of(session: int | str) -> str:
    return f"/office/sessions/{session}/publishing"


def prepare_session(job: Job, session: int, choice: Choice) -> EditionHead:
    """Store a session's edition as prepared, for the clerk to read, and return its head."""
    secrets = secrets_of(job.office, session)
    account = strictly_open_account(job.settings, job.office, session, choice.without)
    draft = draft_of(job, account, choice)
    choice = replace(choice, flagged=tuple(_flagged(job, session, choice).items()))
    with write(job.office) as connection:
        job.require_lease(connection)
        if secrets_of(job.office, session) != secrets:
            raise Retry("publishing.secret_meanwhile")
        keep_choice(connection, session, replace(choice, upto=account.export.head.number))
        return prepare(connection, SESSIONS, str(session), draft)


def _flagged(job: Job, session: int, choice: Choice) -> dict[int, list[int]]:
    """Return by chosen version the pages that may give a private person's data."""
    with job.office.connect() as connection:
        picked = [
            offered for offered in on_offer(connection, session) if offered.id in choice.documents
        ]
    found = {}
    for done, offered in enumerate(picked):
        job.progress(done, len(picked))
        with job.office.connect() as connection:
            found[offered.id] = flagged_pages(connection, offered.rendition)
    return {version: pages for version, pages in found.items() if pages}


def draft_of(job: Job, account: Account, choice: Choice) -> EditionDraft:
    """Build a session's edition from its journal.

    The notice, documents, texts, sound and constituencies are added from the office's data.
    """
    if account.host:
        choice = replace(choice, names=False, minutes=False)  # its papers are among its documents
    session = SessionSerializer(account, names=choice.names).session()
    if account.host:
        # The portal takes the council's members and their attendance from the published rolls.
        session = replace(session, body=account.host.name, delegates=())
    days = sorted(filter(None, (session.starts, *(sitting.starts for sitting in session.sittings))))
    day = date.fromisoformat(days[0][:10]) if days else localtime(job.now).date()
    picked = _public_documents(job, session, choice)
    with job.office.connect() as connection:
        earlier = [predecessors(connection, offered) for offered in picked]
        session = replace(
            session,
            notice=_notice(connection, session.id),
            documents=tuple(map(_document, picked, earlier, strict=False)),
            speeches=tuple(_with_words(connection, session, choice)),
            delegates=tuple(with_communes(connection, session.delegates, day)),
            minutes=_minutes(connection, account, session) if choice.minutes else None,
        )
    if choice.sound:
        session = replace(session, speeches=tuple(_with_sound(job, session)))
    replaced = [version.pdf for versions in earlier for version in versions if version.pdf]
    return _draft(session, day, picked, replaced)


def _public_documents(job: Job, session: Session, choice: Choice) -> list[OfferedVersion]:
    """Return the chosen documents, once each is checked and has its public copy."""

    def chosen() -> list[OfferedVersion]:
        with job.office.connect() as connection:
            ticked = [
                entry for entry in on_offer(connection, session.id) if entry.id in choice.documents
            ]
        meant = (entry for entry in ticked if not entry.is_closed or entry.id in choice.disclosed)
        return [entry for entry in meant if not entry.item or entry.item in session.item_by_id]

    for offered in chosen():
        audit(job, offered.rendition)
        make_copy(job, offered.rendition)
    picked = chosen()
    for offered in picked:
        if still_hides(offered.remarks):
            raise UserError("redaction.hides", title=offered.title)
        if not offered.file:
            raise Retry("redaction.changed_meanwhile")
    return picked


def _draft(
    session: Session, day: date, picked: list[OfferedVersion], replaced: list[str]
) -> EditionDraft:
    """Return the edition's draft, with the items, documents and files that it rests on.

    `replaced` are the files of the documents' earlier public versions, which must be kept too.
    """
    clips = (speech.clip for speech in session.speeches if speech.clip)
    return EditionDraft(
        title=session.name, day=day, content=session,
        items=[(session.id, item.id) for item in session.agenda],
        renditions=[offered.rendition for offered in picked],
        files=[*(document.file for document in session.documents), *replaced, *clips],
    )  # fmt: skip


def _notice(connection: Connection, session: int) -> ConveningNotice | None:
    """Return the convening notice's number, day and signer, if it went out.

    The notice's note is addressed to the delegates, so it stays out.
    """
    if (sent := issue_of(connection, session)) is None:
        return None
    details = sent.summons.details
    return ConveningNotice(
        number=details.number,
        day=details.day,
        signer_post=details.signer_post,
        signer=details.signer,
    )


def _minutes(connection: Connection, account: Account, session: Session) -> Minutes | None:
    """Return the minutes' masked text, or None if anything of the session is secret or closed.

    A clerk can write anything anywhere in minutes, so no part of them is safe then.
    """
    if account.secret or any(sitting.closed for sitting in session.sittings):
        return None
    minutes = minutes_of(connection, masked_account(account), "vi")
    lines = [line for line in paragraphs_of(minutes.valid) if line.text]
    keys = (line.key.partition(":") for line in lines)
    return Minutes(
        tuple(mask_private(line.text) for line in lines),
        signed=bool(minutes.course.issued),
        questions=tuple(id for kind, _, id in keys if kind == "question"),
        screened=True,
    )


def _document(offered: OfferedVersion, earlier: list[VersionDetails]) -> PublishedDocument:
    """Return a document's public form. `earlier` are the public versions that it replaces."""
    assert offered.file is not None  # `_public_documents` has checked it
    return PublishedDocument(
        session=offered.session, id=offered.id, item=offered.item, kind=offered.kind,
        number=offered.document_number, day=offered.day, title=offered.title, body=offered.body,
        pages=offered.pages, size=offered.size, file=offered.file,
        replaces=tuple(version.id for version in earlier), disclosed=offered.is_closed or UNSET,
    )  # fmt: skip


def _with_words(connection: Connection, session: Session, choice: Choice) -> Iterator[Speech]:
    """Yield the speeches, each with its text if that is confirmed or the clerk allows it."""
    texts = speech_texts(connection, session.id)
    for speech in session.speeches:
        if (speech_text := texts.get(speech.id)) and (speech_text.confirmed or choice.unchecked):
            yield replace(speech, text=speech_text.text, confirmed=speech_text.confirmed)
        else:
            yield speech


def _with_sound(job: Job, session: Session) -> Iterator[Speech]:
    """Yield the speeches, each with a stored copy of its recording if it has one.

    Recordings are cut anew or deleted, and lie on one machine only.
    """
    read_aloud = demo_hooks().read_aloud
    for done, speech in enumerate(session.speeches):
        clip = read_aloud(speech.text) or clip_of(
            job.settings, session.id, speech.sitting, speech.id
        )
        if clip is None:
            yield speech
            continue
        job.progress(done, len(session.speeches))
        with clip.open("rb") as sound:
            digest = save_file(job.office, job.settings, sound, job.now)
        size = clip.stat().st_size
        yield replace(speech, clip=digest, clip_size=size, unrecorded=unrecorded_in(clip))


def _prepare(job: Job[PrepareArgs]) -> Outcome:
    prepare_session(job, job.args.session, job.args.choice)
    return Outcome("publishing.prepared", link=f"{page_of(job.args.session)}/preview")


PREPARE = JobKind("publishing.preparing", _prepare, args=PrepareArgs)

"""Typesets a paper and submits it for signing. Every paper enters the register this way."""

import io
import operator
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Engine

from hub.clock import localtime
from hub.settings import Settings
from office.kit.changes import Change
from office.kit.files.content import save_file
from office.papers.outgoing.series import symbol_of
from office.papers.outgoing.submission import Submission, submit
from office.papers.paperwork import store
from office.papers.paperwork.paper import AssembledPaper
from office.papers.paperwork.substitutes import store_reason
from office.papers.paperwork.word_body import encode_body
from office.sessions.documents.pipeline.erasure import discard
from office.text.official.document import Official, Signer
from office.text.official.files import official_docx, official_pdf
from office.text.official.finishing import finish


class Typeset(Struct, frozen=True):
    """A paper with its signers, and the digests of its stored files."""

    official: Official
    series: str
    pdf: str
    docx: str


def typeset(
    office: Engine,
    settings: Settings,
    official: Official,
    series: str,
    make: Callable[..., bytes] = operator.call,
) -> Typeset:
    """Make and store a paper's PDF and DOCX.

    It takes seconds, so a page passes `make_file` as `make`.
    """
    with office.connect() as connection:
        symbol = symbol_of(connection, series, localtime(official.made_at).date())
    printed = replace(official, symbol=symbol)
    files = (io.BytesIO(make(maker, printed)) for maker in (official_pdf, official_docx))
    pdf, docx = (save_file(office, settings, content, official.made_at) for content in files)
    return Typeset(official, series, pdf, docx)


@contextmanager
def typesetting(
    office: Engine,
    settings: Settings,
    official: Official,
    series: str,
    make: Callable[..., bytes] = operator.call,
) -> Iterator[Typeset]:
    """Typeset a paper, and delete its files again unless the block submits them."""
    paper = typeset(office, settings, official, series, make)
    try:
        yield paper
    finally:
        discard(office, settings, [paper.pdf, paper.docx])  # they may mention a new secret


def submit_typeset(
    tx: Change,
    paper: Typeset,
    subject: str,
    link: str,
    *,
    session: int | None = None,
    head: str = "",
    title: str = "",
) -> int:
    """Enter a paper into the outgoing register, and return its edition's id.

    `link` is its page, `head` the journal's digest that it rests on, and `title` its title in the
    register if that is not the printed one.
    """
    official = paper.official
    continued = official.title[:1].lower() + official.title[1:]
    submission = Submission(
        subject=subject,
        series=paper.series,
        title=title or (continued if official.kind else official.title),
        place=official.place,
        link=link,
        pdf=paper.pdf,
        docx=paper.docx,
        signers=official.signers,
        recipients=official.recipients,
        session=session,
        head=head,
    )
    return submit(tx, submission, tx.by.actor)


def signed_by(paper: AssembledPaper, signer: Signer, mark: str, now: int) -> Official:
    """Return a draft's paper as it is typeset, with its signers and the mark of its pages."""
    signers = (*paper.draft.cosigners, signer)
    return replace(finish(paper.official), signers=signers, mark=mark, made_at=now)


def submit_paper(tx: Change, paper: AssembledPaper, files: Typeset, reason: str = "") -> int:
    """Submit a draft's paper, keep its words, and tell its module. Return its edition's id.

    `reason` says why a substitute signs it.
    """
    edition = submit_typeset(tx, files, paper.subject, paper.path, session=paper.draft.session)
    store_reason(tx, edition, reason)
    words = {"submitted_facts": paper.facts, "submitted_text": paper.text}
    if paper.upload:
        words["upload"] = encode_body(paper.body, paper.proposed)
    store.store_text(tx.connection, paper.subject, **words, old_wording=False)
    if paper.draft.on_submit:
        paper.draft.on_submit(tx, edition)
    return edition

"""Reads the editions of the papers, and keeps their words."""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from datetime import date

import msgspec
from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, Text, cast, or_, select

from db.engine import chunked
from office.kit.changes import Change
from office.papers.outgoing.operations import CORRECTION, STANDING, State, give_back
from office.papers.outgoing.tables import outgoing, signers
from office.papers.paperwork.drafts import PATH, say
from office.papers.paperwork.tables import texts
from office.text.official.document import Block, ReturnedBody, Signer
from office.text.official.prose import blocks_of, words_of

UNNUMBERED = (State.SIGNING, State.SIGNED)
_WORDED = (
    *("title", "text", "recipients", "former_title", "former_recipients"),
    *("submitted_facts", "submitted_text"),
)
_newer = outgoing.alias()
REPLACED_BY = (
    select(_newer.c.notation)
    .where(_newer.c.subject == f"{CORRECTION}:" + cast(outgoing.c.id, Text))
    .where(_newer.c.state == State.ISSUED)
    .scalar_subquery()
)


class Edition(Struct, frozen=True):
    """One submission of a paper: its row in the outgoing register."""

    id: int
    subject: str
    session: int | None
    series: str
    title: str
    link: str
    recipients: tuple[str, ...]
    signer: str
    state: State
    reason: str  # why it was returned or annulled
    pdf: str | None
    docx: str | None
    owner: str
    submitted_at: int
    number: int | None
    notation: str
    day: date | None
    by_hand: bool
    replaced_by: str | None  # the notation of its issued correction
    correction: Edition | None = None

    @property
    def current(self) -> Edition:
        """Its last issued correction, or else itself."""
        return self.correction.current if self.correction else self

    @property
    def stands(self) -> bool:
        """Whether it is on its way or issued."""
        return self.state in STANDING

    @property
    def only_entered(self) -> bool:
        """Whether it was signed outside, and came into the register only for its number."""
        return self.by_hand and self.pdf is None and self.session is None


class StoredText(Struct, frozen=True):
    """What people have written of a paper. The columns of `texts` explain the fields."""

    text: str = ""
    proposed: str = ""
    title: str = ""
    recipients: str = ""
    upload: str = ""
    former_title: str = ""
    former_recipients: str = ""
    submitted_facts: str = ""
    submitted_text: str = ""
    old_wording: bool = False
    answers: str = ""


def load_editions(connection: Connection, *where: ColumnElement[bool]) -> list[Edition]:
    query = select(outgoing, REPLACED_BY.label("replaced_by")).where(*where)
    rows = connection.execute(query.order_by(outgoing.c.id)).all()
    editions = msgspec.convert([row._mapping for row in rows], list[Edition])
    return [_with_correction(connection, each) if each.replaced_by else each for each in editions]


def _with_correction(connection: Connection, edition: Edition) -> Edition:
    issued = outgoing.c.subject == correction_subject(edition), outgoing.c.state == State.ISSUED
    newer = next(iter(load_editions(connection, *issued)), None)
    return msgspec.structs.replace(edition, correction=newer)


def get_edition(connection: Connection, id: int) -> Edition | None:
    return next(iter(load_editions(connection, outgoing.c.id == id)), None)


def last_editions(connection: Connection, subjects: Collection[str]) -> dict[str, Edition]:
    """Return each subject's newest edition, in whatever state."""
    return {
        edition.subject: edition
        for some in chunked(list(subjects))
        for edition in load_editions(connection, outgoing.c.subject.in_(some))
    }


def last_signer(connection: Connection, edition: Edition) -> Signer | None:
    """Return who signs for the issuer. A paper that was only entered has no signers."""
    query = select(*signers.c[Signer.__struct_fields__]).filter_by(outgoing=edition.id)
    row = connection.execute(query.order_by(signers.c.id.desc())).first()
    return Signer(*row) if row else None


def correction_subject(edition: Edition) -> str:
    return f"{CORRECTION}:{edition.id}"


def with_corrections(connection: Connection, subjects: Collection[str]) -> list[str]:
    """Return the subjects, followed by those that correct their numbered editions."""
    corrections = [
        correction_subject(edition)
        for some in chunked(list(subjects))
        for edition in load_editions(connection, outgoing.c.subject.in_(some))
        if edition.notation
    ]
    return [*subjects, *(with_corrections(connection, corrections) if corrections else ())]


def withdraw_paper(tx: Change, subject: str, reason: str) -> None:
    """Take back a paper that waits for its signature or number. Only the register annuls one."""
    of_paper = outgoing.c.subject.in_(with_corrections(tx.connection, [subject]))
    for edition in load_editions(tx.connection, of_paper, outgoing.c.state.in_(UNNUMBERED)):
        give_back(tx, edition.id, reason)


def withdraw_session_papers(tx: Change, session: int) -> None:
    query = select(outgoing.c.subject).filter_by(session=session)
    ours = query.where(outgoing.c.link.startswith(f"{PATH}/"))
    for subject in set(tx.connection.scalars(ours)):
        withdraw_paper(tx, subject, say("paperwork.why_cancelled"))


def stored_text(connection: Connection, subject: str) -> StoredText:
    """Return what was written of a paper. All fields are empty if nothing was."""
    query = select(*texts.c[StoredText.__struct_fields__]).where(texts.c.subject == subject)
    return StoredText(*connection.execute(query).first() or ())


def store_text(connection: Connection, subject: str, **values: object) -> None:
    if not connection.execute(texts.update().filter_by(subject=subject).values(values)).rowcount:
        connection.execute(texts.insert().values(subject=subject, **values))


def erase_texts(tx: Change, subjects: Collection[str]) -> None:
    """Delete what was written of these papers and of their corrections."""
    for some in chunked(with_corrections(tx.connection, subjects)):
        tx.connection.execute(texts.delete().where(texts.c.subject.in_(some)))


def rewrite_lines(
    connection: Connection, kinds: Collection[str], rewrite: Callable[[str], str]
) -> None:
    """Rewrite each stored line of these kinds of paper, and of their corrections."""
    of_kinds = or_(*(texts.c.subject.startswith(f"{kind}:") for kind in kinds))
    submitted = or_(*(outgoing.c.subject.startswith(f"{kind}:") for kind in kinds))
    corrected = connection.scalars(select(outgoing.c.subject).where(submitted)).all()
    subjects = set(connection.scalars(select(texts.c.subject).where(of_kinds)))
    for subject in subjects.union(with_corrections(connection, corrected)):
        rewrite_text(connection, subject, rewrite)


def rewrite_text(connection: Connection, subject: str, rewrite: Callable[[str], str]) -> None:
    stored = msgspec.structs.asdict(stored_text(connection, subject))
    if (values := rewritten(stored, rewrite)) != stored:
        store_text(connection, subject, **values | {"answers": ""})  # they quote the old lines


def rewritten(values: Mapping[str, str], rewrite: Callable[[str], str]) -> dict[str, str]:
    """Return fields of `StoredText` with each of their lines rewritten."""

    def each_line(words: str) -> str:
        return "\n".join(map(rewrite, words.split("\n")))

    changed = {name: each_line(values[name]) for name in _WORDED if values.get(name)}
    if values.get("upload"):
        changed["upload"] = _rewritten_upload(values["upload"], each_line)
    return {**values, **changed}


def _rewritten_upload(upload: str, rewrite: Callable[[str], str]) -> str:
    """Rewrite a stored body. If it changes, the checksums of the former words go too."""
    body = msgspec.json.decode(upload, type=ReturnedBody)
    blocks = list(rewritten_blocks(body.blocks, rewrite))
    if blocks == body.blocks:
        return upload
    return msgspec.json.encode(msgspec.structs.replace(body, blocks=blocks, origin=None)).decode()


def rewritten_blocks(blocks: Iterable[Block], rewrite: Callable[[str], str]) -> Iterator[Block]:
    """Rewrite the words of blocks. One that changes loses its formatting."""
    for block in blocks:
        words = words_of([block])
        yield from [block] if (new := rewrite(words)) == words else blocks_of(new)

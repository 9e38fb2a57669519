"""Keeps a writer out of the edits of their letter's papers, and out of the outgoing register."""

from __future__ import annotations

import re
from functools import partial
from typing import TYPE_CHECKING

from msgspec import json
from sqlalchemy import select

from hub.errors import UserError
from office.kit.council.workspace import call_in_workspace
from office.kit.jobs import enqueue
from office.letters import amending, papers, store
from office.letters.identity import Identities, mask_again
from office.letters.rules import TO_WRITER
from office.letters.sealing import OVERWRITE
from office.letters.tables import letters, steps, writers
from office.letters.traces import mask_stored_texts, proposed_lines
from office.official.document import Paragraph, Picture, ReturnedBody
from office.official.prose import blocks_of, words_of
from office.outgoing.operations import amend
from office.outgoing.tables import deliveries, outgoing
from office.paperwork.answers import decode_answers
from office.paperwork.store import rewritten, store_text, stored_text
from office.petitions.directory import Directory
from office.privacy.redaction import MASK

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from hub.settings import Settings
    from office.kit.changes import Change
    from office.letters.identity import Writer
    from office.official.document import Block


def called(code: str, writer: Writer | None) -> str:
    """Return what is printed in the place of `WRITER`."""
    name = writer and (writer.name or writer.representatives.partition("\n")[0])
    if not writer or not name:
        return papers.unnamed_writer(code)
    return f"{name} ({writer.address})" if writer.address else name


def save_edits(
    tx: Change, settings: Settings, letter: int, id: int, edits: dict[str, str]
) -> dict[str, str]:
    """Put a paper's signer and recipients into the register. Return its edits without the writer.

    The register keeps the proposed title, which tells of nothing but the letter's number.
    """
    row, identities = store.read(tx.connection, letter), Identities(tx.connection, settings)
    course = papers.load_course(tx.connection, row)
    step = next(step for step in course if step.id == id)
    first, proposed = papers.first_of(course, step), proposed_lines(row, course, step)
    printed = called(row["code"], identities.one(row["writer"]).writer)
    # A bare name only where it was printed: it may be a word, or a part of somebody else's.
    bare = rf"(?:^|(?<=: )|(?<=của )|(?<=[Ôô]ng )|(?<=[Bb]à )){re.escape(printed)}(?=[.,;]|$)"
    in_place = re.compile(re.escape(printed) if printed.endswith(")") else bare)

    def conceal(line: str) -> str:
        line = in_place.sub(papers.WRITER, line)
        is_proposed = line.rstrip("./") in proposed
        return line if is_proposed else identities.scrub(tx, row["writer"], line)

    if edits.get("upload"):
        edits = edits | {"upload": _words_alone(edits["upload"])}
    values = rewritten(edits, conceal)
    if signed := {name: values.pop(name) for name in ("signer", "capacity") if name in values}:
        tx.update(steps, id, **signed)
    entry = tx.connection.execute(select(outgoing).filter_by(id=step.paper)).one()
    names, unnamed = entry.recipients, papers.unnamed_writer(row["code"])
    stored = stored_text(tx.connection, papers.subject_of(id))
    requests = decode_answers(values.get("answers", stored.answers)).requests
    if asked := requests.get("body"):
        is_known = Directory(tx.connection).body(asked.value)["unit"]
        if not is_known and conceal(asked.value) != asked.value:
            raise UserError("letters.body_names_writer")
        first = amending.amended(tx.connection, first, {"body": asked.value})
    if values.keys() & {"recipients", "answers"}:
        listed = values.get("recipients", stored.recipients)
        typed = listed.replace(papers.WRITER, unnamed).splitlines()
        former = papers.former_bodies(course, step)
        usual = papers.recipients_of(first.act, row["code"], first.body, *former)
        names = list(dict.fromkeys((*[unnamed] * (first.act in TO_WRITER), *(typed or usual))))
    amend(tx, entry, signer=signed.get("signer", entry.signer), recipients=names)
    return values


def keep_wording(connection: Connection, settings: Settings, id: int) -> None:
    """Store a numbered paper's words if they have a mask, so that mending leaves them alone."""
    row = connection.execute(select(letters).join(steps).where(steps.c.id == id)).mappings().one()
    course = papers.load_course(connection, row)
    step = next(step for step in course if step.id == id)
    protected = Identities(connection, settings).one(row["writer"]).protected
    named = not protected or papers.first_of(course, step).act in TO_WRITER
    words_for = partial(papers.words_for, row, course, step, named=named, protected=protected)
    facts, words = call_in_workspace(row["workspace"], words_for)
    subject = papers.subject_of(id)
    if MASK in facts + words and not stored_text(connection, subject).submitted_facts:
        store_text(connection, subject, submitted_facts=facts, submitted_text=words)


def _words_alone(upload: str) -> str:
    """Return a Word file's body without the parts in which no name would be found."""
    body = json.decode(upload, type=ReturnedBody)
    blocks: list[Block] = []
    for block in body.blocks:
        inset = block.inset if isinstance(block, Paragraph) else None
        if isinstance(inset or block, Picture):
            raise UserError("letters.no_pictures")
        if isinstance(block, Paragraph) and not inset:
            blocks.append(Paragraph(block.text, block.style, runs=block.runs))
        else:
            blocks += blocks_of(words_of([inset or block]))
    return json.encode(ReturnedBody(blocks, body.lost)).decode()


def mask_changed_papers(tx: Change) -> None:
    """A change that no form makes has no key at hand, and leaves the masking to the job."""
    changed, sent = (list(tx.touched.get(table.name, ())) for table in (outgoing, deliveries))
    if not (changed or sent):
        return
    of_deliveries = select(deliveries.c.outgoing).where(deliveries.c.id.in_(sent))
    touched = steps.c.paper.in_(changed) | steps.c.paper.in_(of_deliveries)
    query = select(writers.c.id).join_from(steps, letters).join(writers)
    for writer in tx.connection.scalars(query.where(touched, writers.c.protected).distinct()).all():
        mask_again(tx.connection, writer)
        if tx.request:
            tx.follow_ups.append(partial(_mask, tx.request.site.auth.settings, writer))


def _mask(settings: Settings, id: int, tx: Change) -> None:
    identities = Identities(tx.connection, settings)
    if (writer := identities.begin_masking(id)) and (typed := mask_stored_texts(tx, id, writer)):
        identities.keep_originals(id, typed)
        identities.scrub(tx, id, "\n".join(typed))  # which logs that the name was typed
        enqueue(tx.connection, OVERWRITE)

"""Keeps a writer out of the edits of their letter's papers, and out of the outgoing register.

Stored texts hold the placeholder `WRITER`, and the name is filled in only on printing.
"""

import re
from functools import partial

from msgspec import json
from sqlalchemy import Connection, select

from hub.errors import UserError
from hub.settings import Settings
from office.casework.letters import amending, papers, store
from office.casework.letters.identity import Identities, Writer, mask_again
from office.casework.letters.rules import TO_WRITER
from office.casework.letters.sealing import OVERWRITE
from office.casework.letters.tables import Letter, letters, steps, writers
from office.casework.letters.traces import mask_stored_texts, proposed_lines
from office.casework.petitions.directory import Directory
from office.kit.changes import Change
from office.kit.council.workspace import call_in_workspace
from office.kit.database.records import fetch_one
from office.kit.jobs import enqueue
from office.papers.outgoing.operations import amend
from office.papers.outgoing.tables import OutgoingPaper, deliveries, outgoing
from office.papers.paperwork.answers import decode_answers
from office.papers.paperwork.store import rewritten, store_text, stored_text
from office.text.official.document import Block, Paragraph, Picture, ReturnedBody
from office.text.official.prose import blocks_of, words_of
from office.text.privacy.redaction import MASK


def printed_name(code: str, writer: Writer | None) -> str:
    """Return the name and address that replace the placeholder `WRITER` on a printed paper."""
    name = writer and (writer.name or writer.representatives.partition("\n")[0])
    if not writer or not name:
        return papers.unnamed_writer(code)
    return f"{name} ({writer.address})" if writer.address else name


def save_edits(
    tx: Change, settings: Settings, letter_id: int, step_id: int, edits: dict[str, str]
) -> dict[str, str]:
    """Store a paper's signer and recipients, and return its other edits with the writer masked.

    The outgoing register keeps the proposed title, which gives only the letter's number.
    """
    letter, identities = (
        store.get_letter(tx.connection, letter_id),
        Identities(tx.connection, settings),
    )
    course = papers.load_course(tx.connection, letter)
    step = next(step for step in course if step.id == step_id)
    first, proposed = papers.first_of(course, step), proposed_lines(letter, course, step)
    printed = printed_name(letter.code, identities.one(letter.writer).writer)
    # A bare name only where it was printed: it may be a word, or a part of somebody else's.
    bare = rf"(?:^|(?<=: )|(?<=của )|(?<=[Ôô]ng )|(?<=[Bb]à )){re.escape(printed)}(?=[.,;]|$)"
    in_place = re.compile(re.escape(printed) if printed.endswith(")") else bare)

    def conceal(line: str) -> str:
        """Put `WRITER` back in place of the printed name, and mask the writer in a typed line."""
        line = in_place.sub(papers.WRITER, line)
        is_proposed = line.rstrip("./") in proposed
        return line if is_proposed else identities.scrub(tx, letter.writer, line)

    if edits.get("upload"):
        edits = edits | {"upload": _words_alone(edits["upload"])}
    values = rewritten(edits, conceal)
    if signed := {name: values.pop(name) for name in ("signer", "capacity") if name in values}:
        tx.update(steps, step_id, **signed)
    entry = fetch_one(tx.connection, OutgoingPaper, select(outgoing).filter_by(id=step.paper))
    names, unnamed = entry.recipients, papers.unnamed_writer(letter.code)
    stored = stored_text(tx.connection, papers.subject_of(step_id))
    requests = decode_answers(values.get("answers", stored.answers)).requests
    if new_body := requests.get("body"):
        is_known = Directory(tx.connection).body(new_body.value)["unit"]
        if not is_known and conceal(new_body.value) != new_body.value:
            raise UserError("letters.body_names_writer")
        first = amending.amended(tx.connection, first, {"body": new_body.value})
    if values.keys() & {"recipients", "answers"}:
        listed = values.get("recipients", stored.recipients)
        typed = listed.replace(papers.WRITER, unnamed).splitlines()
        former = papers.former_bodies(course, step)
        usual = papers.recipients_of(first.act, letter.code, first.body, *former)
        to_writer = [unnamed] if first.act in TO_WRITER else []
        names = list(dict.fromkeys((*to_writer, *(typed or usual))))
    amend(tx, entry, signer=signed.get("signer", entry.signer), recipients=names)
    return values


def keep_wording(connection: Connection, settings: Settings, id: int) -> None:
    """Freeze the words of a step's numbered paper if they contain a mask.

    Later corrections of the letter's masked texts then leave the paper as it was issued.
    """
    letter = fetch_one(connection, Letter, select(letters).join(steps).where(steps.c.id == id))
    course = papers.load_course(connection, letter)
    step = next(step for step in course if step.id == id)
    protected = Identities(connection, settings).one(letter.writer).protected
    named = not protected or papers.first_of(course, step).act in TO_WRITER
    words_for = partial(papers.words_for, letter, course, step, named=named, protected=protected)
    facts, words = call_in_workspace(letter.workspace, words_for)
    subject = papers.subject_of(id)
    if MASK in facts + words and not stored_text(connection, subject).submitted_facts:
        store_text(connection, subject, submitted_facts=facts, submitted_text=words)


def _words_alone(upload: str) -> str:
    """Reduce the JSON body of an uploaded Word file to plain paragraphs, which can be masked.

    Refuse a picture, since a name in it could not be found.
    """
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
    """Mask protected writers anew in the papers and deliveries that a change has touched.

    A change that no form makes has no key at hand, and leaves the masking to the job.
    """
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
    """Mask a writer in their stored texts, and seal the texts as they were typed."""
    identities = Identities(tx.connection, settings)
    if (writer := identities.begin_masking(id)) and (typed := mask_stored_texts(tx, id, writer)):
        identities.keep_originals(id, typed)
        identities.scrub(tx, id, "\n".join(typed))  # which logs that the name was typed
        enqueue(tx.connection, OVERWRITE)

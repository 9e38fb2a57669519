"""The province's side: enters a commune's petition, and replies whenever its outcome changes."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from hashlib import sha256

import msgspec
from sqlalchemy import Connection, select

from db.engine import chunked
from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from office.casework.petitions import store
from office.casework.petitions.directory import Directory
from office.casework.petitions.likeness.lineage import family, is_free
from office.casework.petitions.meetings.store import round_under_way
from office.casework.petitions.passing.tables import PetitionOrigin, origins
from office.casework.petitions.rules import Level, Result, Source, State
from office.casework.petitions.tables import Petition, PetitionAnswer, answers, petitions
from office.kit.changes import Change
from office.kit.council.profile import module_on
from office.kit.database.records import fetch_all, fetch_first
from office.kit.tabular.cells import format_value, tidy
from office.papers.exchange.edxml.messages import DocumentReference, Organ
from office.papers.exchange.edxml.statuses import StatusCode
from office.papers.exchange.level_messages import (
    PassedAnswer,
    PassedPetition,
    Reply,
    make_document,
    next_revision,
    queue_data,
)
from office.papers.exchange.levels import Relation, is_listed_as, territory_of
from office.papers.exchange.outbox import send_status
from office.papers.exchange.tables import InboxMessage, inbox
from office.papers.exchange.tables import State as PackageState
from office.text.privacy.detection import mask_answer
from office.text.privacy.reporters import mask_personal_data

ORIGINS = select(
    origins,
    *inbox.c["sender", "sender_name", "own_id", "addressee", "document", "code", "issued"],
).join_from(origins, inbox)
_LEAST_DONE_FIRST = (
    Result.NOT_RESOLVED,
    Result.PLANNED,
    Result.IN_PROGRESS,
    Result.RESOLVED,
    Result.EXPLAINED,
)


class ArrivedPetition(PetitionOrigin, frozen=True):
    """An origin, with the columns of its package that a reply needs."""

    sender: str
    sender_name: str
    own_id: str
    addressee: str
    document: str
    code: str
    issued: date | None


def origin_of(connection: Connection, petition: int) -> ArrivedPetition | None:
    return fetch_first(connection, ArrivedPetition, ORIGINS.where(origins.c.petition == petition))


def take_petition(tx: Change, package: InboxMessage, passed: PassedPetition) -> PackageState | None:
    """Enter a commune's petition, and return the new state of its package.

    Return None if the package is for the clerk to read.
    """
    if not module_on("petitions"):
        return None
    if not is_listed_as(tx.connection, Relation.COMMUNE, package.sender):
        return None
    same = inbox.c.sender == package.sender, inbox.c.document == package.document
    if tx.connection.execute(ORIGINS.where(*same)).first():
        return PackageState.DOUBLE
    today = localtime(tx.now).date()
    petition = store.add(
        tx,
        text=passed.text,
        received=today,
        source=Source.COMMUNE,
        reference=package.code,
        round=round_under_way(tx.connection, today),
        **Directory(tx.connection).place(territory_of(package.sender_name), today),
    )
    new = origins.insert().values(
        petition=petition,
        package=package.id,
        received=passed.received,
        place=tidy(passed.place),
        source=passed.source if passed.source in tuple(Source) else "",
        returned="",
        fingerprint=_fingerprint(None, ""),
        revision=0,
    )
    tx.connection.execute(new)
    send_status(tx, package, StatusCode.ACCEPTED)
    return PackageState.NOTED


def may_return(connection: Connection, petition: Petition) -> bool:
    """Return whether a petition may be sent back to its commune.

    It may not if others were merged into it, because they would be closed with it.
    """
    return is_free(petition) and not family(connection, petition.id).merged


def send_back(tx: Change, petition: int, reason: str) -> None:
    """Return a petition to its commune. Here the reason closes it, as the council's own answer."""
    origin = origin_of(tx.connection, petition)
    if not origin or not may_return(tx.connection, store.load_petition(tx.connection, petition)):
        raise UserError("petitions.moved_on")
    tx.connection.execute(origins.update().filter_by(petition=petition).values(returned=reason))
    today, body = localtime(tx.now).date(), origin.addressee
    store.move(tx, petition, State.CLASSIFIED, level=Level.COUNCIL, body=body, unit=None)
    store.move(tx, petition, State.SENT, sent_on=today)
    store.move(tx, petition, State.ANSWERED, answered_on=today)
    store.move(tx, petition, State.EVALUATED, result=Result.EXPLAINED)
    tx.insert(
        answers,
        petition=petition,
        owner=tx.by.actor,
        body=body,
        state="accepted",
        day=today,
        text=text("vi", "passing.returned_to", body=origin.sender_name, reason=reason),
        claim=Result.EXPLAINED,
        **dict.fromkeys(("notation", "claim_reason", "verdict"), ""),
    )


def reply_to_changes(tx: Change) -> None:
    """Reply to the communes about each passed petition whose outcome this change affects.

    It runs after every change, so it does not matter which page accepted, returned, merged or undid
    something.
    """
    changed = {int(id) for id, is_new in tx.touched.get(petitions.name, {}).items() if not is_new}
    given = [int(id) for id in tx.touched.get(answers.name, {})]
    if not (changed or given) or not tx.connection.scalar(select(origins.c.petition).limit(1)):
        return
    for ids in chunked(given):
        changed.update(
            tx.connection.scalars(select(answers.c.petition).where(answers.c.id.in_(ids)))
        )
    for ids in chunked(sorted(_with_dependents(tx.connection, changed))):
        query = ORIGINS.where(origins.c.petition.in_(ids))
        for origin in fetch_all(tx.connection, ArrivedPetition, query):
            _reply(tx, origin)


def _with_dependents(connection: Connection, changed: set[int]) -> set[int]:
    """Return these petitions with all that were merged or split into them, at any depth."""
    result, new = set(changed), changed
    while new:
        found: set[int] = set()
        for ids in chunked(sorted(new)):
            merged = select(petitions.c.id).where(petitions.c.merged_into.in_(ids))
            split = select(petitions.c.parent).where(petitions.c.id.in_(ids))
            found.update(filter(None, connection.scalars(merged.union(split))))
        new = found - result
        result |= new
    return result


def _reply(tx: Change, origin: ArrivedPetition) -> None:
    """Queue a reply with the petition's present outcome, unless the last one said the same."""
    parts = {part.id: part for part in _counted_as(tx.connection, origin.petition)}
    returned = origin.returned or ("" if parts else text("vi", "passing.became_letter"))
    answer = None if returned else _joint_answer(tx.connection, parts.values())
    fingerprint = _fingerprint(answer, returned)
    if fingerprint == origin.fingerprint:
        return
    revision = next_revision(origin.revision, tx.now)
    cited = DocumentReference(
        organ=origin.sender, code=origin.code, id=origin.document, issued=origin.issued
    )
    document = make_document(
        Organ(origin.own_id, origin.addressee),
        Organ(origin.sender, origin.sender_name),
        tx.now,
        code=store.load_petition(tx.connection, origin.petition).code,
        subject=text("vi", "passing.reply_subject", code=origin.code),
        answers=(cited,),
    )
    reply = Reply(revision=revision, answer=answer, returned=returned)
    package = queue_data(tx, document, reply, _readable(origin, reply))
    sent = origins.update().values(fingerprint=fingerprint, revision=revision, reply=package)
    tx.connection.execute(sent.filter_by(petition=origin.petition))


def _fingerprint(answer: PassedAnswer | None, returned: str) -> str:
    return sha256(msgspec.json.encode((answer, returned))).hexdigest()


def _counted_as(connection: Connection, petition_id: int) -> Iterator[Petition]:
    """Yield the petitions in which this one is handled now, following merges and splits."""
    petition = store.load_petition(connection, petition_id)
    if petition.state == State.MERGED:
        assert petition.merged_into, "a merged petition names the one that it went into"
        yield from _counted_as(connection, petition.merged_into)
    elif petition.state == State.SPLIT:
        parts = select(petitions.c.id).filter_by(parent=petition_id).order_by(petitions.c.id)
        for part in connection.scalars(parts).all():
            yield from _counted_as(connection, part)
    elif petition.state != State.MOVED:
        yield petition


def _joint_answer(connection: Connection, parts: Iterable[Petition]) -> PassedAnswer | None:
    """Return the answer to all parts of a petition, or None while any part has none."""
    found = [_accepted_answer(connection, part) for part in parts]
    given = [answer for answer in found if answer]
    if len(given) < len(found):
        return None
    return given[0] if len(given) == 1 else join_answers(given)


def join_answers(given: Sequence[PassedAnswer]) -> PassedAnswer:
    """Combine the answers to a petition's parts. The result is that of the least advanced part."""
    results = {answer.result for answer in given}
    return PassedAnswer(
        body="; ".join(dict.fromkeys(answer.body for answer in given)),
        text="\n\n".join(f"{answer.body}: {answer.text}" for answer in given),
        notation="; ".join(answer.notation for answer in given if answer.notation),
        day=max((answer.day for answer in given if answer.day), default=None),
        result=next((result for result in _LEAST_DONE_FIRST if result in results), None),
        result_due=max((answer.result_due for answer in given if answer.result_due), default=None),
        reason="\n".join(answer.reason for answer in given if answer.reason),
    )


def _accepted_answer(connection: Connection, petition: Petition) -> PassedAnswer | None:
    """Return a petition's accepted answer, with personal data masked, or None.

    It carries the committee's result. The committee's remark and the body's files are not sent.
    """
    accepted = select(answers).filter_by(petition=petition.id, state="accepted")
    answer = fetch_first(
        connection, PetitionAnswer, accepted.order_by(answers.c.id.desc()).limit(1)
    )
    if answer is None:
        return None
    result = petition.result or answer.claim
    return PassedAnswer(
        body=answer.body,
        text=mask_answer(answer.text),
        notation=answer.notation,
        day=answer.day,
        result=Result(result) if result else None,
        result_due=petition.result_due if petition.result else answer.claim_due,
        reason=mask_personal_data(answer.claim_reason),
    )


def _readable(origin: ArrivedPetition, reply: Reply) -> list[str]:
    if reply.returned:
        return [text("vi", "passing.returned_to", body=origin.sender_name, reason=reply.returned)]
    if (answer := reply.answer) is None:
        return [text("vi", "passing.withdrawn", body=origin.addressee)]
    heading = " · ".join(filter(None, (answer.body, answer.notation, format_value(answer.day))))
    result = text("vi", f"petitions.result_{answer.result}") if answer.result else ""
    return [heading, answer.text, result, answer.reason]

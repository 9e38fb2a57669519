"""The commune's side: passes a petition up, and applies what the province says about it.

The province sends statuses, which say that a petition arrived or was refused, and replies, which
answer or return it; a higher `revision` is newer.
"""

from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from office.casework.petitions import store
from office.casework.petitions.answering.notifications import people_of
from office.casework.petitions.answering.operations import decline
from office.casework.petitions.evaluation.operations import answers_to, give_back
from office.casework.petitions.likeness.lineage import is_free
from office.casework.petitions.passing.tables import PetitionPass, passes
from office.casework.petitions.rules import HAS_ANSWER, WITH_BODY, Level, State, deadline_code
from office.casework.petitions.tables import Petition, PetitionAnswer, answers
from office.council.deadlines.calculator import Deadlines
from office.kit.changes import Change
from office.kit.confirm import MAX_REASON_LENGTH
from office.kit.council.profile import current_profile
from office.kit.council.workspace import COUNCIL_WORK
from office.kit.database.records import fetch_first
from office.kit.notices import notify
from office.kit.rights.departures import owner_or_clerks
from office.kit.tabular.cells import format_value
from office.papers.exchange.edxml.messages import Document, Organ, Status
from office.papers.exchange.edxml.statuses import RECALLS, StatusCode, moves_forward
from office.papers.exchange.level_messages import (
    PassedAnswer,
    PassedPetition,
    Reply,
    make_document,
    queue_data,
)
from office.papers.exchange.levels import Relation, is_listed_as, superior_of
from office.papers.exchange.tables import State as PackageState


def may_pass(petition: Petition) -> bool:
    """Return whether a petition is the council's own and still unsent, so it may be passed up."""
    return is_free(petition) and petition.workspace == COUNCIL_WORK


def last_pass(connection: Connection, petition: int) -> PetitionPass | None:
    query = select(passes).filter_by(petition=petition).order_by(passes.c.id.desc())
    return fetch_first(connection, PetitionPass, query.limit(1))


def is_open(connection: Connection, sent: PetitionPass) -> bool:
    """Return whether the petition is still with the province through this very pass."""
    petition, last = (
        store.load_petition(connection, sent.petition),
        last_pass(connection, sent.petition),
    )
    is_away = petition.state in (*WITH_BODY, *HAS_ANSWER) and not petition.transfer
    is_theirs = is_away and petition.body == sent.body and not sent.returned
    return bool(is_theirs and last and last.id == sent.id)


def pass_up(tx: Change, own_id: str, petition_id: int, words: str, place: str) -> None:
    """Send a petition to the province, and mark it as sent.

    Only `words` and `place` leave the commune. They may say less than the petition does.
    """
    petition, superior = store.load_petition(tx.connection, petition_id), superior_of(tx.connection)
    if superior is None:
        raise UserError("passing.no_superior")
    if not may_pass(petition):
        raise UserError("petitions.moved_on")
    today = localtime(tx.now).date()
    due = Deadlines(tx.connection).due(deadline_code(Level.PROVINCE), today).day
    store.move(
        tx, petition_id, State.CLASSIFIED, level=Level.PROVINCE, body=superior.name, unit=None
    )
    store.move(tx, petition_id, State.SENT, sent_on=today, due=due, helping="")
    document = make_document(
        Organ(own_id, current_profile().name or own_id),
        Organ(superior.code, superior.name),
        tx.now,
        code=petition.code,
        subject=text("vi", "passing.subject", code=petition.code),
    )
    data = PassedPetition(
        text=words, place=place, received=petition.received, source=petition.source
    )
    received = text("vi", "petitions.received_on", day=format_value(petition.received))
    new = passes.insert().values(
        petition=petition_id,
        package=queue_data(tx, document, data, (words, place, received)),
        document=document.id,
        superior=superior.code,
        body=superior.name,
        owner=tx.by.actor,
        status="",
        returned="",
        revision=0,
    )
    tx.connection.execute(new)


def take_status(tx: Change, status: Status) -> bool:
    """Record that a passed petition has arrived or was refused. Return False if nothing is new."""
    sent = _find_pass(tx.connection, status.sender.id, [status.about.id])
    if sent is None or status.code in RECALLS:
        return False
    if not moves_forward(StatusCode(sent.status) if sent.status else None, status.code):
        return False
    _note_status(tx, sent, status.code)
    if status.code is StatusCode.REFUSED and is_open(tx.connection, sent):
        _take_return(tx, sent, status.description or text("vi", "exchange.no_reason"))
    return True


def take_reply(tx: Change, document: Document, reply: Reply) -> PackageState | None:
    """Apply the province's reply, and return the new state of its package.

    Return None if the reply is for the clerk to read.
    """
    sent = _find_pass(tx.connection, document.sender.id, [cited.id for cited in document.answers])
    if sent is None:
        return None
    if reply.revision <= sent.revision:
        return PackageState.IGNORED
    if not is_open(tx.connection, sent):
        return None
    tx.connection.execute(passes.update().filter_by(id=sent.id).values(revision=reply.revision))
    if sent.status < StatusCode.ACCEPTED:  # the reply has overtaken it
        _note_status(tx, sent, StatusCode.ACCEPTED)
    if reply.returned:
        _take_return(tx, sent, reply.returned)
    elif reply.answer:
        _take_answer(tx, sent, reply.answer)
    elif _current_answer(tx.connection, sent):
        _withdraw_answer(tx, sent)
        _notify(tx, sent, "passing.notice_withdrawn")
    return PackageState.NOTED


def _find_pass(connection: Connection, sender: str, documents: list[str]) -> PetitionPass | None:
    """Return the pass that the first cited document belongs to, if the sender is our province."""
    if not is_listed_as(connection, Relation.SUPERIOR, sender):
        return None
    query = select(passes).filter_by(superior=sender).where(passes.c.document.in_(documents[:1]))
    return fetch_first(connection, PetitionPass, query)


def _current_answer(connection: Connection, sent: PetitionPass) -> PetitionAnswer | None:
    """Return the province's answer, unless it was returned or a clerk has typed a later one."""
    latest = next(iter(answers_to(connection, sent.petition)), None)
    stands = latest and latest.id == sent.answer and latest.state != "returned"
    return latest if stands else None


def _take_answer(tx: Change, sent: PetitionPass, answer: PassedAnswer) -> None:
    """Enter or correct the province's answer. Like any other, it then awaits evaluation."""
    today = localtime(tx.now).date()
    values = {
        "body": answer.body,
        "notation": answer.notation,
        "day": answer.day or today,
        "text": answer.text,
        "claim": answer.result or "",
        "claim_due": answer.result_due,
        "claim_reason": answer.reason,
    }
    earlier = _current_answer(tx.connection, sent)
    if earlier and values.items() <= earlier.as_dict().items():
        return
    if earlier and earlier.state == "sent":
        tx.update(answers, earlier.id, **values)
    else:
        new = {"petition": sent.petition, "owner": tx.by.actor, "state": "sent", "verdict": ""}
        answer_id = tx.insert(answers, **new, **values)
        tx.connection.execute(passes.update().filter_by(id=sent.id).values(answer=answer_id))
    petition = store.load_petition(tx.connection, sent.petition)
    if petition.state != State.ANSWERED:
        store.move(tx, sent.petition, State.ANSWERED, answered_on=petition.answered_on or today)
    _notify(tx, sent, "passing.notice_corrected" if earlier else "passing.notice_answered")


def _withdraw_answer(tx: Change, sent: PetitionPass) -> None:
    """Return the province's answer, because the province has withdrawn it."""
    reason = text("vi", "passing.withdrawn", body=sent.body)
    give_back(tx, sent.petition, reason, localtime(tx.now).date())


def _take_return(tx: Change, sent: PetitionPass, reason: str) -> None:
    """Take a petition back that the province has returned, and withdraw any answer to it."""
    reason = reason[:MAX_REASON_LENGTH]
    if store.load_petition(tx.connection, sent.petition).state in HAS_ANSWER:
        _withdraw_answer(tx, sent)
    tx.connection.execute(passes.update().filter_by(id=sent.id).values(returned=reason))
    petition = store.load_petition(tx.connection, sent.petition)
    decline(tx, replace(petition, owner=sent.owner), reason)  # it tells whoever passed it up


def _notify(tx: Change, sent: PetitionPass, key: str) -> None:
    petition = store.load_petition(tx.connection, sent.petition)
    committee = people_of(tx.connection, petition.committee_unit, tx.now)
    link, code = f"{store.PATH}/{sent.petition}", petition.code
    for person in dict.fromkeys((*owner_or_clerks(tx, sent.owner), *committee)):
        notify(tx.connection, person, key, tx.now, link=link, code=code, body=sent.body)


def _note_status(tx: Change, sent: PetitionPass, status: StatusCode) -> None:
    tx.connection.execute(
        passes.update().filter_by(id=sent.id).values(status=status, heard_at=tx.now)
    )

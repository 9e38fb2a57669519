"""Loads and saves the list in which a clerk reviews imported acts.

It shows differing texts of known acts, then doubtful acts, then proposed relations. An act is
doubtful if the parser missed or misread something, such as its number, and clear if it only awaits
confirmation.
"""

from datetime import date
from typing import NamedTuple

from msgspec import Struct
from sqlalchemy import Connection, Text, cast, func, literal, select

from hub.auth.audit import ActingUser
from hub.catalogue import text
from hub.clock import machine_time
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.decisions.library import review
from office.decisions.library.act_import.forms import ReviewForm
from office.decisions.library.doubts import load_questioned, load_questions
from office.decisions.library.other_texts import hold_if_known
from office.decisions.library.reading.numbering import NumberingFault, numbering_faults
from office.decisions.library.reading.questions import Question
from office.decisions.library.review import DOUBTFUL, DOUBTFUL_OWN, PROPOSED, TO_DECIDE, UNCHECKED
from office.decisions.library.tables import WAITING, other_texts, passages
from office.decisions.library.texts import load_text
from office.decisions.record.life.rules import AFTER_CHECK, Stage, entered_key
from office.decisions.record.life.tables import entered, links, own_readings, stages
from office.kit.changes import Change, change
from office.kit.council.profile import COUNCIL, current_profile
from office.kit.database.records import Record, fetch_all
from office.kit.formats import parse_id
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.queue import give_way
from office.kit.paging import Paginator
from office.kit.registry import job_kinds

BATCH_SIZE = 100
FIRST_LINES_LENGTH = 500
MOST_FAULTS = 10
_WAITS = other_texts.c.state == WAITING
_CONTESTED = (literal("n") + cast(entered.c.id, Text)).in_(select(other_texts.c.act).where(_WAITS))
_CLEAR = UNCHECKED & ~DOUBTFUL & ~_CONTESTED


class ConfirmArgs(Struct, frozen=True):
    newest: int
    address: str


class Pending(NamedTuple):
    """The counts of what a clerk has yet to review.

    `clear` acts are unchecked but raise no doubt.
    """

    doubtful: int
    clear: int
    relations: int
    texts: int
    own: int  # sessions' resolutions with a question


class WaitingText(NamedTuple):
    id: int
    file_name: str
    act_name: str


class ActUnderReview(Record, frozen=True):
    id: int
    title: str
    notation: str
    day: date | None
    kind: str
    issuer: str | None  # empty: this council; None: unknown
    doubts: str
    file_name: str


class DoubtfulAct(NamedTuple):
    key: str
    stored: ActUnderReview
    first_lines: str
    form: ReviewForm
    numbering: list[NumberingFault]
    questions: list[Question]


class DoubtfulResolution(NamedTuple):
    """A session's resolution in the review list. Its heading is the register's, and stays."""

    id: int
    name: str
    doubts: list[str]
    questions: list[Question]


def count_pending(connection: Connection) -> Pending:
    counts = (
        select(func.count()).select_from(table).where(condition).scalar_subquery()
        for table, condition in (
            (entered, DOUBTFUL),
            (entered, _CLEAR),
            (links, TO_DECIDE),
            (other_texts, _WAITS),
            (own_readings, DOUBTFUL_OWN),
        )
    )
    return Pending(*connection.execute(select(*counts)).one())


def load_waiting(connection: Connection, page: Paginator) -> list[WaitingText]:
    query = (
        select(*other_texts.c["id", "file_name", "act"]).where(_WAITS).order_by(other_texts.c.id)
    )
    rows = connection.execute(query.offset(page.offset).limit(page.size)).all()
    names = review.name_acts(connection, {row.act for row in rows})
    return [WaitingText(id, file_name, names.get(key, "")) for id, file_name, key in rows]


def load_own(connection: Connection, pending: Pending, page: Paginator) -> list[DoubtfulResolution]:
    offset = max(page.offset - pending.texts, 0)
    size = max(page.offset + page.size - pending.texts, 0) - offset
    query = select(*own_readings.c["id", "doubts"]).where(DOUBTFUL_OWN).order_by(own_readings.c.id)
    rows = connection.execute(query.offset(offset).limit(size)).all() if pending.own else []
    names = review.name_acts(connection, {str(row.id) for row in rows}) if rows else {}
    return [
        DoubtfulResolution(
            id,
            names.get(str(id), ""),
            [code for code in doubts.split() if code != AFTER_CHECK],
            load_questions(connection, str(id)),
        )
        for id, doubts in rows
    ]


def page_ids(
    connection: Connection, pending: Pending, page: Paginator
) -> tuple[list[int], list[int]]:
    """Return the ids of the acts and of the relations on a page.

    Waiting texts and the sessions' resolutions come before them.
    """
    before = pending.texts + pending.own
    offset = max(page.offset - before, 0)
    size = max(page.offset + page.size - before, 0) - offset
    query = select(entered.c.id).where(DOUBTFUL).order_by(entered.c.id)
    acts = list(connection.scalars(query.offset(offset).limit(size)))
    query = select(links.c.id).where(TO_DECIDE).order_by(links.c.id)
    query = query.offset(max(offset - pending.doubtful, 0)).limit(size - len(acts))
    return acts, list(connection.scalars(query))


def load_doubtful(
    connection: Connection, request: PageRequest, ids: list[int]
) -> list[DoubtfulAct]:
    """Return those of these acts that are still doubtful, each with its form.

    An act that a colleague has checked meanwhile is left out. The forms hold what the request sent.
    """
    query = select(entered).where(DOUBTFUL, entered.c.id.in_(ids)).order_by(entered.c.id)
    return [
        _prepare_review(connection, request, act)
        for act in fetch_all(connection, ActUnderReview, query)
    ]


def _prepare_review(
    connection: Connection, request: PageRequest, act: ActUnderReview
) -> DoubtfulAct:
    key = entered_key(act.id)
    effective = select(stages.c.day).filter_by(resolution=key, stage=Stage.IN_FORCE)
    issuer = (current_profile().name or COUNCIL) if act.issuer == "" else act.issuer
    stored = {**act.as_dict(), "effective": connection.scalar(effective), "issuer": issuer}
    sent = {
        name.removeprefix(f"{key}-"): value
        for name, value in request.form.items()
        if name.startswith(f"{key}-")
    }
    start = select(passages.c.text).filter_by(act=key).order_by(passages.c.id).limit(3)
    first_lines = "\n".join(connection.scalars(start))[:FIRST_LINES_LENGTH]
    form = ReviewForm(request.user.language, sent or None, stored)
    sections = load_text(connection, key) if "article_" in act.doubts else []
    faults = numbering_faults(sections)[:MOST_FAULTS]
    return DoubtfulAct(key, act, first_lines, form, faults, load_questions(connection, key))


def sent_ids(request: PageRequest, name: str) -> list[int]:
    return [parse_id(value) for value in request.form_lists.get(name, ())]


def save_acts(tx: Change, request: PageRequest, *, confirm: bool) -> tuple[int, list[DoubtfulAct]]:
    """Save all corrections, and with `confirm` also confirm the ticked acts.

    Return how many were confirmed, and the acts whose forms have errors.
    """
    ticked = set(sent_ids(request, "acts"))
    confirmed, invalid = [], []
    for act in load_doubtful(tx.connection, request, sent_ids(request, "shown")):
        if not act.form.accepted():
            invalid.append(act)
            continue
        changed = {
            name: field.data
            for name, field in act.form.fields.items()
            if field.format(field.data) != field.format(field.object_data)
        }
        review.correct_act(tx, act.stored.id, **changed)
        if {"notation", "issuer", "day"} & changed.keys() and hold_if_known(tx, act.stored.id):
            continue
        if not (confirm and act.stored.id in ticked):
            continue
        if not changed and _is_unidentified(act.stored):
            act.form.title.errors = [text(request.user.language, "act_import.not_an_act")]
            invalid.append(act)
        else:
            confirmed.append(act.stored.id)
    own = review.confirm_own(tx, sent_ids(request, "own")) if confirm else 0
    return review.confirm_acts(tx, confirmed) + own, invalid


def _is_unidentified(act: ActUnderReview) -> bool:
    """Return whether nothing shows that the file is an act, as with a stray README."""
    return "no_articles" in act.doubts and not (act.notation or act.day) and act.issuer is None


def save_relations(tx: Change, request: PageRequest) -> tuple[int, dict[int, UserError]]:
    """Confirm the ticked relations. Return their count, and why any could not be confirmed."""
    ids = _ticked_proposals(tx.connection, request)
    targets = {id: request.form.get(f"target-{id}", "") for id in ids}
    review.confirm_relations(tx, [id for id in ids if not targets[id]])
    errors = {}
    rest = _ticked_proposals(tx.connection, request)
    questioned = load_questioned(tx.connection, review.load_relations(tx.connection, rest))
    unanswered = questioned.keys() - set(sent_ids(request, "answered"))
    for id in rest:
        if id in unanswered:
            errors[id] = UserError("act_import.answer_first")
            continue
        try:
            review.confirm_relation(tx, id, targets[id])
        except UserError as error:
            errors[id] = error
    return len(ids) - len(errors), errors


def remove_ticked(tx: Change, request: PageRequest) -> int:
    """Reject the ticked relations and delete the ticked, unchecked acts. Return their count."""
    relations = _ticked_proposals(tx.connection, request)
    review.reject_relations(tx, relations)
    query = select(entered.c.id).where(DOUBTFUL, entered.c.id.in_(sent_ids(request, "acts")))
    acts = tx.connection.scalars(query.where(UNCHECKED)).all()
    for id in acts:
        review.refuse_if_text_waits(tx.connection, entered_key(id))
        review.remove_act(tx, id)
    return len(acts) + len(relations)


def _ticked_proposals(connection: Connection, request: PageRequest) -> list[int]:
    ticked = links.c.id.in_(sent_ids(request, "relations"))
    return list(connection.scalars(select(links.c.id).where(PROPOSED, ticked)))


def confirm_clear(tx: Change, request: PageRequest) -> int:
    """Confirm the acts without doubts that the page had counted. A job finishes a long list."""
    newest = parse_id(request.form.get("newest", ""))
    count = _confirm_batch(tx, newest)
    if count == BATCH_SIZE:
        args = ConfirmArgs(newest, request.acting_user.address)
        enqueue(tx.connection, CONFIRM, args, owner=request.session.person)
    return count


def _confirm_batch(tx: Change, newest: int) -> int:
    """Confirm one batch of the acts without doubts, up to the id `newest`. Return its size."""
    query = select(entered.c.id).where(_CLEAR, entered.c.id <= newest).limit(BATCH_SIZE)
    return review.confirm_acts(tx, tx.connection.scalars(query).all())


def _confirm_rest(job: Job[ConfirmArgs]) -> None:
    user = ActingUser(str(job.owner), job.args.address)
    while True:
        job.progress(0, 0)
        with change(job.office, user, machine_time()) as tx:
            if not _confirm_batch(tx, job.args.newest):
                return
        give_way(job, job_kinds())


CONFIRM = JobKind("act_import.confirming", _confirm_rest, args=ConfirmArgs, quiet=True)

"""Stores an imported letter, with the steps that were already taken in the earlier register."""

from datetime import date
from functools import partial

from msgspec import Struct

from hub.clock import localtime
from hub.settings import Settings
from office.casework.letters import store
from office.casework.letters.forms import placeholder
from office.casework.letters.identity import Identities, Writer, mask_writer
from office.casework.letters.operations import NewStep, record_earlier
from office.casework.letters.rules import PROTECTED, Act, Source, State, first_eligibility
from office.casework.letters.traces import sealed_note
from office.kit.changes import Change
from office.text.privacy.summaries import points_at

_AFTER_ANSWER: dict[str, tuple[Act, ...]] = {
    State.EVALUATED: (Act.ACCEPT,),
    State.TOLD: (Act.ACCEPT, Act.TELL),
}


class OldLetter(Struct, frozen=True, kw_only=True):
    """A letter read from an earlier register.

    `sent_on` and `answered_on` are set if the letter has come that far.
    """

    writer: Writer
    kind: str
    summary: str
    received: date
    state: str
    identity: str
    reference: str = ""
    neutral: str = ""
    people: int | None = None
    body: str = ""
    notation: str = ""
    sent_on: date | None = None
    due: date | None = None
    answered_on: date | None = None
    answer_notation: str = ""
    answer: str = ""


def add_old_letter(tx: Change, settings: Settings, old: OldLetter) -> int:
    """Register an imported letter with its past steps. Draft no paper and notify nobody."""
    # An import cannot ask, so a summary that gives its writer away waits for a new one.
    is_telling = old.kind in PROTECTED and points_at(old.writer, old.neutral)
    new = store.NewLetter(
        writer=old.writer,
        kind=old.kind,
        summary=old.summary,
        neutral=placeholder() if is_telling else old.neutral or placeholder(),
        received=old.received,
        people=old.people or 1,
        source=Source.UNKNOWN,
        eligibility=first_eligibility(
            Source.UNKNOWN, old.writer.name or old.writer.representatives
        ),
        reference=old.reference,
        identity=old.identity,
    )
    letter = store.receive(tx, settings, new)
    if is_telling:
        writer = store.get_letter(tx.connection, letter).writer
        Identities(tx.connection, settings).keep_originals(writer, [old.neutral])
    _record_steps(tx, settings, letter, old)
    due = store.get_letter(tx.connection, letter).due
    store.amend(tx, letter, backlog=bool(due and due < localtime(tx.now).date()))
    return letter


def _record_steps(tx: Change, settings: Settings, letter: int, old: OldLetter) -> None:
    protected = old.kind in PROTECTED
    mask = partial(mask_writer, old.writer, protected=protected)
    if old.sent_on:
        sent = NewStep(
            act=Act.TRANSFER, day=old.sent_on, body=mask(old.body), notation=mask(old.notation)
        )
        record_earlier(tx, letter, sent, old.due)
    elif old.due:
        store.amend(tx, letter, **store.stated_limit(old.received, old.due))
    if not old.answered_on:
        return
    answer = mask(old.answer)
    if protected and answer:  # nobody wrote it to be shown beside a sealed letter
        writer = store.get_letter(tx.connection, letter).writer
        Identities(tx.connection, settings).keep_originals(writer, [old.answer])
        answer = sealed_note()
    notation = mask(old.answer_notation)
    record_earlier(
        tx, letter, NewStep(act=Act.ANSWER, day=old.answered_on, notation=notation, text=answer)
    )
    for act in _AFTER_ANSWER.get(old.state, ()):
        record_earlier(tx, letter, NewStep(act=act, day=old.answered_on))

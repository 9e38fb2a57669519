"""Carries out a clerk's choice between an act's text and another one under the same number."""

from collections.abc import Callable
from datetime import date, timedelta
from functools import partial
from typing import Any

from msgspec import Struct, convert, to_builtins
from msgspec.structs import asdict, replace
from sqlalchemy import Connection, select

from hub.errors import UserError
from office.decisions.library.acts import entered_id
from office.decisions.library.adding import (
    ActFacts,
    TextSource,
    find_same_number,
    insert_act,
    store_reading,
)
from office.decisions.library.reading.acts import ParsedAct, read_act
from office.decisions.library.review import PROPOSED, remove_act
from office.decisions.library.tables import SEPARATE, SET_ASIDE, WAITING, other_texts
from office.decisions.library.texts import load_paragraphs
from office.decisions.record.life.operations import set_stage_day
from office.decisions.record.life.rules import Stage, entered_key
from office.decisions.record.life.tables import entered, link_passages, links, stages
from office.decisions.record.resolutions.effect import Effects
from office.kit.changes import Change
from office.kit.shortcuts import or_404


class RegisterFacts(Struct, frozen=True):
    """What the register says of an act, besides its number and issuer."""

    title: str
    kind: str
    day: date | None
    period_end: date | None
    effective: date | None
    ends: date | None  # the first day without force


class OtherText(Struct, frozen=True):
    """A text under an act's number that the act does not use. It is a row of `other_texts`."""

    id: int
    act: str
    state: str
    separate: str
    file: str | None
    file_name: str
    text_digest: str
    paragraphs: list[str]
    doubts: str
    facts: RegisterFacts | None

    def read(self) -> ParsedAct:
        """Parse the text again, keeping the doubts that were stored with it."""
        return replace(read_act(self.paragraphs, self.file_name), doubts=self.doubts.split())


def load_other_text(connection: Connection, id: int) -> OtherText:
    row = or_404(connection.execute(select(other_texts).filter_by(id=id)).first())
    return convert(row, OtherText, from_attributes=True)


def hold_if_known(tx: Change, id: int) -> bool:
    """Queue an imported act as another text if a correction gave it a known act's number.

    Return whether it now waits for a clerk's choice.
    """
    connection, key = tx.connection, entered_key(id)
    row = connection.execute(select(entered).filter_by(id=id)).one()
    effects = Effects(connection, [key])
    issuer = effects.issuer_of(effects.known[key])
    facts = ActFacts(row.notation, issuer, row.day, row.title, row.doubts.split())
    known = [act.key for act in find_same_number(connection, facts) if act.key != key]
    is_asked = (other_texts.c.act == key) | (other_texts.c.separate == key)
    if not known or connection.scalar(select(other_texts.c.id).where(is_asked)):
        return False
    values = {name: row._mapping[name] for name in (*TextSource._fields, "doubts")}
    waiting = other_texts.insert().values(act=known[0], state=WAITING, separate=key)
    connection.execute(waiting.values(**values, paragraphs=load_paragraphs(connection, key)))
    return True


def prepare_choice(
    connection: Connection, other: OtherText, choice: str
) -> Callable[[Change, OtherText], None]:
    """Read the texts that a choice needs, and return the function that carries it out.

    Reading a long act takes seconds, so it must not hold the write lock.
    """
    if choice == "keep":
        return keep_current
    if choice == "both":
        return partial(keep_both, parsed=other.read())
    if other.act.isdecimal():
        raise UserError("act_import.other_recorded")
    query = select(entered.c.file_name).filter_by(id=entered_id(other.act))
    current = read_act(load_paragraphs(connection, other.act), connection.scalars(query).one())
    return partial(take_text, parsed=other.read(), current=current)


def keep_current(tx: Change, other: OtherText) -> None:
    """Set the other text aside. If it had become an act of its own, that act is removed."""
    _set_state(tx, other, SET_ASIDE, separate="")
    if not other.separate:
        return
    id = entered_id(other.separate)
    if tx.connection.scalar(select(entered.c.checked).filter_by(id=id)):  # it may be public
        raise UserError("act_import.other_checked")
    remove_act(tx, id)


def keep_both(tx: Change, other: OtherText, parsed: ParsedAct) -> None:
    """Add the other text as an unchecked act. Confirmed relations stay with the first act."""
    if not other.file_name:
        raise UserError("act_import.other_has_no_text")
    for relation in Effects(tx.connection, [other.act]).acting_on(other.act):
        if not (relation.recorded or relation.proposed or relation.target):
            tx.update(links, relation.id, target=other.act)
    source = TextSource(other.file_name, other.file, other.text_digest)
    _set_state(tx, other, SEPARATE, separate=other.separate or insert_act(tx, parsed, source))


def take_text(tx: Change, other: OtherText, parsed: ParsedAct, current: ParsedAct) -> None:
    """Make the other text the act's own, and keep the former text as the other one.

    The act's title, dates and proposed relations follow the new text. Taking the other text again
    brings the former one back.
    """
    keep_current(tx, other)
    key, id = other.act, entered_id(other.act)
    row = tx.connection.execute(select(entered).filter_by(id=id)).one()
    former = {name: row._mapping[name] for name in (*TextSource._fields, "doubts")}
    paragraphs, facts = load_paragraphs(tx.connection, key), _load_facts(tx.connection, key)
    update = other_texts.update().filter_by(id=other.id)
    tx.connection.execute(update.values(**former, paragraphs=paragraphs, facts=to_builtins(facts)))

    taken = other.facts or _revised(facts, current, parsed)
    columns = asdict(taken)
    set_stage_day(tx, key, Stage.IN_FORCE, columns.pop("effective"))
    set_stage_day(tx, key, Stage.EXPIRED, columns.pop("ends"))
    tx.update(entered, id, **columns, **{name: getattr(other, name) for name in former})
    proposals = select(links.c.id).where(PROPOSED).filter_by(resolution=key)
    for link in tx.connection.scalars(proposals).all():
        tx.connection.execute(link_passages.delete().filter_by(id=link))
        tx.delete(links, link)
    store_reading(tx, key, parsed)
    tx.touch(other_texts, other.id)  # the portal follows


def _set_state(tx: Change, other: OtherText, state: str, *, separate: str) -> None:
    update = other_texts.update().filter_by(id=other.id)
    tx.connection.execute(update.values(state=state, separate=separate))


def _load_facts(connection: Connection, key: str) -> RegisterFacts:
    query = select(*entered.c["title", "kind", "day", "period_end"])
    row = connection.execute(query.filter_by(id=entered_id(key))).one()
    marked = select(*stages.c["stage", "day"]).filter_by(resolution=key)
    days = {found.stage: found.day for found in connection.execute(marked)}
    effective, ends = days.get(Stage.IN_FORCE), days.get(Stage.EXPIRED)
    return RegisterFacts(row.title, row.kind, row.day, row.period_end, effective, ends)


def _facts_in(parsed: ParsedAct) -> dict[str, Any]:
    last = parsed.expires
    ends = last + timedelta(days=1) if last and last < date.max else None
    days = parsed.day, parsed.period_end, parsed.effective, ends
    return asdict(RegisterFacts(parsed.title, parsed.kind, *days))


def _revised(facts: RegisterFacts, old: ParsedAct, new: ParsedAct) -> RegisterFacts:
    """Return the facts, updated where the new text differs from the old one.

    A clerk's corrections of the other facts stay.
    """
    before = _facts_in(old)
    changed = {name: value for name, value in _facts_in(new).items() if value != before[name]}
    if new.day is None:
        changed.pop("day", None)
    if "no_title" in new.doubts:
        changed.pop("title", None)
    return replace(facts, **changed)

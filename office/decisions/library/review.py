"""What a person decides about imported acts and their proposed relations."""

from collections.abc import Collection
from datetime import date
from textwrap import shorten
from typing import Unpack

from msgspec import UNSET, UnsetType
from sqlalchemy import Connection, Text, cast, select

from hub.errors import UserError
from office.decisions.library.doubts import load_questioned
from office.decisions.library.tables import WAITING, other_texts
from office.decisions.record.life import operations
from office.decisions.record.life.queries import life_of
from office.decisions.record.life.rules import AFTER_CHECK, LinkState, Stage, entered_key
from office.decisions.record.life.tables import entered, link_passages, links, own_readings
from office.decisions.record.resolutions.effect import Effects, IssuedResolution, Relation
from office.decisions.record.resolutions.register import (
    DOUBTED,
    NUMBERED,
    OWN_DOUBTED,
    VOID_KEYS,
    ActIndex,
)
from office.decisions.record.resolutions.store import KEPT
from office.decisions.record.resolutions.tables import resolutions
from office.kit.changes import Change
from office.kit.shortcuts import or_404
from office.papers.outgoing.operations import State
from office.papers.outgoing.tables import outgoing

NAME_LENGTH = 120
UNCHECKED = ~entered.c.checked
DOUBTFUL = (UNCHECKED & (entered.c.doubts != "")) | DOUBTED
_ISSUED = (
    select(resolutions.c.id).select_from(KEPT).where(NUMBERED, outgoing.c.state == State.ISSUED)
)
DOUBTFUL_OWN = OWN_DOUBTED & own_readings.c.id.in_(_ISSUED)
PROPOSED = links.c.state == LinkState.PROPOSED
# What an act without a standing number proposes needs no decision.
TO_DECIDE = PROPOSED & (
    (links.c.resolution.startswith("n") & links.c.resolution.not_in(VOID_KEYS))
    | links.c.resolution.in_(_ISSUED.with_only_columns(cast(resolutions.c.id, Text)))
)


def correct_act(
    tx: Change,
    id: int,
    *,
    effective: date | UnsetType | None = UNSET,
    **facts: Unpack[operations.ActColumns],
) -> None:
    """Save a clerk's corrections of an entered act. An empty `issuer` is an unknown one."""
    if "issuer" in facts:
        facts["issuer"] = operations.stored_issuer(tx.connection, facts["issuer"])
    if effective is not UNSET:
        operations.set_stage_day(tx, entered_key(id), Stage.IN_FORCE, effective)
    if facts:
        operations.update_act(tx, id, **facts)


def confirm_acts(tx: Change, ids: Collection[int]) -> int:
    """Mark acts as checked, and return how many were unchecked or newly doubted.

    Their relations stay proposals.
    """
    query = select(*entered.c["id", "doubts"]).where(UNCHECKED | DOUBTED, entered.c.id.in_(ids))
    found = tx.connection.execute(query).all()
    for id, doubts in found:
        seen = " ".join(code for code in doubts.split() if code != AFTER_CHECK)
        tx.update(entered, id, checked=True, doubts=seen)
    return len(found)


def confirm_own(tx: Change, ids: Collection[int]) -> int:
    """Note that a clerk has read the questions on sessions' resolutions. Return their count."""
    query = select(*own_readings.c["id", "doubts"]).where(OWN_DOUBTED, own_readings.c.id.in_(ids))
    found = tx.connection.execute(query).all()
    for id, doubts in found:
        seen = " ".join(code for code in doubts.split() if code != AFTER_CHECK)
        tx.update(own_readings, id, doubts=seen)
    return len(found)


def remove_act(tx: Change, id: int) -> None:
    """Delete an act with its text, stages and relations. Undo cannot bring the text back."""
    key = entered_key(id)
    operations.remove(tx, life_of(tx.connection, Effects(tx.connection, [key]), key))


def refuse_if_text_waits(connection: Connection, key: str) -> None:
    """Raise a `UserError` if another text of this act waits for a decision.

    Removing the act would delete that text unseen.
    """
    waiting = select(other_texts.c.file_name).filter_by(act=key, state=WAITING)
    if (name := connection.scalar(waiting)) is not None:
        raise UserError("act_import.other_waits", name=name)


def load_other_files(connection: Connection, key: str) -> list[str]:
    return list(filter(None, connection.scalars(select(other_texts.c.file).filter_by(act=key))))


def name_acts(connection: Connection, keys: Collection[str]) -> dict[str, str]:
    acts = ActIndex.load(connection, [], keys).by_key
    return {
        key: shorten(f"{act.notation} {act.title}", NAME_LENGTH, placeholder="…")
        for key, act in acts.items()
    }


def load_relations(connection: Connection, ids: Collection[int]) -> list[Relation]:
    """Return the relations with these ids, except the rejected ones."""
    sources = connection.scalars(select(links.c.resolution).where(links.c.id.in_(ids))).all()
    effects, wanted = Effects(connection, sources), set(ids)
    made = (relation for key in set(sources) for relation in effects.made_by(key, proposed=True))
    found = (relation for relation in made if not relation.recorded and relation.id in wanted)
    return sorted(found, key=lambda relation: relation.id)


def load_passages(connection: Connection, ids: Collection[int]) -> dict[int, str]:
    rows = connection.execute(select(link_passages).where(link_passages.c.id.in_(ids)))
    return {row.id: row.text for row in rows}


def confirm_relation(tx: Change, id: int, target: str = "") -> None:
    """Confirm a relation, or refuse if it still needs a target or a date.

    `target` is the key of one of the relation's candidates.
    """
    relation = or_404(next(iter(load_relations(tx.connection, [id])), None))
    chosen = next((act for act in relation.candidates if act.key == target), None)
    if not chosen and (target or relation.ambiguous):
        raise UserError("life.choose_target", number=relation.label)
    if not relation.dated:
        raise UserError("life.since_needed", number=relation.label)
    _confirm(tx, id, chosen or relation.to)


def confirm_relations(tx: Change, ids: Collection[int]) -> int:
    """Confirm those of these proposed relations that raise no question. Return their count.

    One is skipped if it has no date, could mean several acts, or comes from an unclear sentence.
    """
    relations = load_relations(tx.connection, ids)
    questioned = load_questioned(tx.connection, relations)
    clear = [
        relation
        for relation in relations
        if relation.proposed
        and relation.dated
        and not (relation.ambiguous or relation.id in questioned)
    ]
    for relation in clear:
        _confirm(tx, relation.id, relation.to)
    return len(clear)


def unconfirm_relation(tx: Change, id: int) -> None:
    """Turn a relation back into a proposal, and forget its target."""
    tx.update(links, id, state=LinkState.PROPOSED, target="")


def reject_relations(tx: Change, ids: Collection[int]) -> None:
    for id in tx.connection.scalars(select(links.c.id).where(links.c.id.in_(ids))).all():
        tx.update(links, id, state=LinkState.REJECTED)


def _confirm(tx: Change, id: int, target: IssuedResolution | None) -> None:
    """Confirm a relation and store its target, so that a later import cannot change that."""
    tx.update(links, id, state=LinkState.CONFIRMED, target=target.key if target else "")

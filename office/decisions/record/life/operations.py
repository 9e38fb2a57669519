"""Enters resolutions, their stages and their relations."""

from datetime import date
from typing import NotRequired, TypedDict, Unpack

from sqlalchemy import Connection, select

from hub.errors import UserError
from office.decisions.record.life.matching import Reference, across_merger, best_matches
from office.decisions.record.life.names import issuer_key
from office.decisions.record.life.queries import Life
from office.decisions.record.life.renumbering import former_names
from office.decisions.record.life.rules import LinkState, Stage, entered_key
from office.decisions.record.life.tables import drafts, entered, link_passages, links, stages
from office.decisions.record.resolutions.effect import Effects, IssuedResolution
from office.decisions.record.resolutions.register import UNDATED, ActIndex
from office.kit.changes import Change
from office.kit.council.profile import COUNCIL
from office.kit.council.store import read_profile
from office.papers.outgoing.operations import State
from office.papers.outgoing.series import RESOLUTION, check_typed_number

MOST_LINKS = 200


class ActColumns(TypedDict, total=False):
    """Columns of `entered`. One that is left out stays as it is."""

    title: str
    notation: str
    day: date | None
    kind: str
    issuer: str | None
    period_end: date | None


class LinkColumns(TypedDict):
    """The columns of `links` that a clerk types. One that is left out stays as it is."""

    kind: str
    notation: str
    year: int
    issuer: str
    part: str
    day: date | None
    until: date | None
    area: NotRequired[str]
    places: NotRequired[str]
    origins: NotRequired[str]
    redates: NotRequired[str]
    new_day: NotRequired[date | None]


def stored_issuer(connection: Connection, name: str | None) -> str | None:
    """Return an issuer as the register stores it: empty for this council, None if unknown."""
    if not name:
        return None
    return "" if issuer_key(name) == issuer_key(read_profile(connection).name or COUNCIL) else name


def keep(tx: Change, effects: Effects, life: Life | None, **typed: Unpack[ActColumns]) -> str:
    """Save a typed act or proposal, and return its key. `life` is None for a new one.

    A proposal that gets the number of a session's resolution is merged into that resolution. Raise
    UserError for any other number that is taken or annulled.
    """
    issuer = typed.setdefault("issuer", life.issued.issuer if life and life.issued else "")
    has_text = bool(life and life.issued and life.issued.file_name)
    notation = typed["notation"]
    day = typed["day"] if notation else None
    same = _same_number(tx.connection, effects, life, notation, day, issuer) if day else None
    if same and same.state == State.ANNULLED:
        raise UserError("outgoing.number_annulled", number=same.notation)
    if same and life and same.kept and not has_text:
        hand_over(tx, life, same.key)
        return same.key
    if same and not (life and life.key == same.key):
        raise UserError("life.known_already", number=same.notation)
    if day and issuer == "" and not (same or has_text):
        check_typed_number(tx.connection, RESOLUTION, notation, day)
    if life is None:
        return entered_key(int(tx.insert(entered, **typed)))
    update_act(tx, life.id, **typed)
    return life.key


def update_act(tx: Change, id: int, **facts: Unpack[ActColumns]) -> None:
    """Update an entered act's columns.

    If its number changes, relations that were read from a text and cite the old number stop
    pointing to this act.
    """
    if "notation" in facts:
        outdated = select(links.c.id).where(
            links.c.target == entered_key(id),
            links.c.notation.not_in(("", facts["notation"])),
            links.c.notation == select(entered.c.notation).filter_by(id=id).scalar_subquery(),
            links.c.id.in_(select(link_passages.c.id)),
        )
        for link in tx.connection.scalars(outdated).all():
            tx.update(links, link, target="")
    tx.update(entered, id, **facts)


def _same_number(
    connection: Connection,
    effects: Effects,
    life: Life | None,
    notation: str,
    day: date,
    issuer: str | None,
) -> IssuedResolution | None:
    """Return the same issuer's act that has the typed number, or None.

    If several have it, prefer the act that is being edited.
    """
    if issuer is None:
        return None
    reference = Reference(notation, day.year)
    wanted = issuer_key(issuer or effects.council or COUNCIL)
    found = {
        act.key: act
        for act in ActIndex.load(connection, [reference]).candidates(reference)
        if issuer_key(effects.issuer_of(act)) == wanted
        and not (act.file_name and across_merger(day, act.day))
    }
    return found.get(life.key if life else "") or next(reversed(found.values()), None)


def hand_over(tx: Change, life: Life, key: str) -> None:
    """Move a proposal's stages and relations to the act with this key, and delete the proposal.

    What that act has already stays as it is.
    """
    for table, names in (
        (stages, ("stage",)),
        (links, ("notation", "year", "kind", "issuer", "part")),
    ):
        rows = select(table.c.id, *table.c[names])
        existing = {entry[1:] for entry in tx.connection.execute(rows.filter_by(resolution=key))}
        for row in tx.connection.execute(rows.filter_by(resolution=life.key)).all():
            if row[1:] not in existing:
                tx.update(table, row.id, resolution=key)
    remove(tx, life)


def remove(tx: Change, life: Life) -> None:
    """Delete an entered act with its stages and relations. Its drafts keep its title."""
    own_links = select(links.c.id).filter_by(resolution=life.key)
    tx.connection.execute(link_passages.delete().where(link_passages.c.id.in_(own_links)))
    for table in (stages, links):
        for id in tx.connection.scalars(select(table.c.id).filter_by(resolution=life.key)).all():
            tx.delete(table, id)
    for id in tx.connection.scalars(select(drafts.c.id).filter_by(proposal=life.id)).all():
        tx.update(drafts, id, proposal=None, title=life.title)
    tx.delete(entered, life.id)


def mark(tx: Change, key: str, stage: str, day: date, paper: str) -> None:
    identity = {"resolution": key, "stage": stage}
    if known := tx.connection.scalar(select(stages.c.id).filter_by(**identity)):
        tx.update(stages, known, day=day, paper=paper)
    else:
        tx.insert(stages, **identity, day=day, paper=paper)


def set_stage_day(tx: Change, key: str, stage: Stage, day: date | None) -> None:
    """Set the day of an act's stage, or delete the stage if there is no day."""
    row = tx.connection.execute(select(stages).filter_by(resolution=key, stage=stage)).first()
    if day:
        mark(tx, key, stage, day, row.paper if row else "")
    elif row:
        tx.delete(stages, row.id)


def relate(
    tx: Change, effects: Effects, life: Life, link: int = 0, **typed: Unpack[LinkColumns]
) -> None:
    """Add a confirmed relation, or correct and confirm the row `link`."""
    made = effects.made_by(life.key, proposed=True)
    edited = next((found for found in made if not found.recorded and found.id == link), None)
    others = [found for found in made if found is not edited and not found.proposed]
    to = Reference(typed["notation"], typed["year"], typed["issuer"])
    name = to.notation, to.year
    values: dict[str, object] = {**typed}
    if edited and (edited.name, edited.cited.issuer) == (name, to.issuer):
        other = edited.to
    else:
        other = _checked_target(tx.connection, effects, life, to)
        values |= {"issued_on": None, "title": ""}
    # Refuse a duplicate: the same kind of relation to the same act, part, end and area.
    if any(
        (found.kind, found.name, found.part, found.until, found.area)
        == (typed["kind"], name, typed["part"], typed["until"], typed.get("area", ""))
        and (found.to == other if other else found.cited.issuer == to.issuer)
        for found in others
    ):
        raise UserError("life.related_already")
    if life.issued and life.issued.effective == UNDATED and not typed["day"]:
        raise UserError("life.since_needed", number=to.notation)
    # The council's own numbers are unique, and a change of them is followed up on Today.
    target = other.key if other and (other.issuer != "" or other.file_name) else ""
    if edited:
        tx.update(links, link, **values, target=target, state=LinkState.CONFIRMED)
    elif len(others) >= MOST_LINKS:
        raise UserError("resolutions.too_many", most=MOST_LINKS)
    else:
        tx.insert(links, resolution=life.key, **values, target=target)


def date_part(tx: Change, life: Life, link: int = 0, **typed: Unpack[LinkColumns]) -> None:
    """Give a part of an act its own first or last day, or correct the row `link` to that."""
    values: dict[str, object] = {
        **typed,
        "notation": "",
        "year": 0,
        "issuer": "",
        "title": "",
        "target": "",
    }
    values |= {"issued_on": None, "state": LinkState.CONFIRMED}
    confirmed = select(links.c.id).filter_by(resolution=life.key, state=LinkState.CONFIRMED)
    same = confirmed.filter_by(kind=typed["kind"], part=typed["part"]).where(links.c.id != link)
    if tx.connection.scalar(same.limit(1)):
        raise UserError("life.related_already")
    if link:
        tx.update(links, link, **values)
    elif len(tx.connection.scalars(confirmed).all()) >= MOST_LINKS:
        raise UserError("resolutions.too_many", most=MOST_LINKS)
    else:
        tx.insert(links, resolution=life.key, **values)


def _checked_target(
    connection: Connection, effects: Effects, life: Life, to: Reference
) -> IssuedResolution | None:
    """Return the one act that a typed citation means, or None.

    Raise UserError if that is the citing act itself, or was issued after it.
    """
    citing = life.issued
    candidates = ActIndex.load(connection, [to]).candidates(to)
    found = best_matches(to, candidates, citing.issuer if citing else "", effects.council)
    other = found[0] if len(found) == 1 else None
    if other and other.key == life.key:
        raise UserError("resolutions.relates_to_itself")
    # A resolution that was issued again may be dated after one that named its former number.
    former, relations = former_names(connection), effects.made_by(life.key)
    is_known = other and any(former.get(relation.name) == other.key for relation in relations)
    dated = other.day if other else date(to.year, 1, 1)
    if citing and UNDATED < citing.day < dated and not is_known:
        raise UserError("life.other_is_later", number=to.notation)
    return other

"""Write terms and mandates. A change applies from a day, and leaves the days before it alone."""

from collections.abc import Iterable
from datetime import date, timedelta

from msgspec.structs import replace
from sqlalchemy import Table, select

from hub.errors import UserError
from office.council.roster import queries
from office.council.roster.reverting import take_back_departure
from office.council.roster.rules import DETAILS, Delegate, Position, Term, compare
from office.council.roster.tables import Mandate, MandateDetail, details, mandates, terms
from office.council.roster.titles import current_title
from office.council.units import appointments
from office.kit.changes import Change
from office.kit.database.records import fetch_all, fetch_one
from office.kit.derived_columns import derived_values
from office.kit.rights.actors import covers
from office.kit.rights.tables import HeldPost, post, suspension, unit

ONE_DAY = timedelta(days=1)

_Dated = Term | Mandate | HeldPost | queries.Suspension | MandateDetail


def begin_term(
    tx: Change, name: str, years: str, first_day: date, election_day: date | None = None
) -> Term:
    """Add a term after the last one, whose mandates and posts end the day before."""
    for previous in queries.list_terms(tx.connection)[:1]:
        served = _mandates_of(tx, previous.id)
        latest = max([previous.first_day, *(mandate.first_day for mandate in served)])
        if first_day <= latest:
            raise UserError("roster.term_too_early", day=f"{latest:%d/%m/%Y}")
        tx.update(terms, previous.id, last_day=first_day - ONE_DAY)
        for mandate in served:
            if (mandate.last_day or date.max) >= first_day:
                end_mandate(tx, mandate, first_day)
    id = tx.insert(terms, name=name, years=years, first_day=first_day, election_day=election_day)
    return Term(id, name, years, first_day, None, election_day)


def delete_empty_terms(tx: Change) -> list[Term]:
    """Delete and return the terms of a roster without delegates, the latest first."""
    deleted = queries.list_terms(tx.connection)
    for term in deleted:
        tx.delete(terms, term.id)
    return deleted


def move_term(tx: Change, term: Term, first_day: date) -> None:
    """Move a term's first day, with all that begins on it or ends the day before."""
    previous = queries.term_on(tx.connection, term.first_day - ONE_DAY)
    ending = dated_rows(tx, previous) if previous else []
    _move_boundary(tx, dated_rows(tx, term), "first_day", term.first_day, first_day)
    _move_boundary(tx, ending, "last_day", term.first_day - ONE_DAY, first_day - ONE_DAY)


def _move_boundary(
    tx: Change, rows: list[tuple[Table, _Dated]], column: str, old: date, new: date
) -> None:
    """Set `column` to `new` wherever it is `old`. Refuse if that would skip any other day."""
    for table, row in rows:
        days = {key: getattr(row, key, None) for key in ("first_day", "last_day")}
        if days[column] == old:
            tx.update(table, row.id, **{column: new})
            del days[column]
        for other in filter(None, days.values()):
            is_skipped = old <= other < new if column == "first_day" else new < other <= old
            if is_skipped:
                raise UserError("roster.term_in_the_way", day=f"{other:%d/%m/%Y}")


def dated_rows(tx: Change, term: Term) -> list[tuple[Table, _Dated]]:
    connection = tx.connection
    stored = Term(*connection.execute(select(terms).filter_by(id=term.id)).one())
    rows: list[tuple[Table, _Dated]] = [(terms, stored)]
    for mandate in _mandates_of(tx, term.id):
        rows.append((mandates, mandate))
        rows += [(post, held) for held in queries.posts_during(connection, mandate)]
        rows += [(suspension, period) for period in queries.suspensions_during(connection, mandate)]
    query = select(details).join(mandates).where(mandates.c.term == term.id)
    rows += [(details, detail) for detail in fetch_all(connection, MandateDetail, query)]
    return rows


def _mandates_of(tx: Change, term: int) -> list[Mandate]:
    return fetch_all(tx.connection, Mandate, select(mandates).filter_by(term=term))


def save_list(tx: Change, term: Term, day: date, delegates: Iterable[Delegate]) -> None:
    """Make these the delegates from a day of the term on. Everybody else leaves."""
    differences = compare(queries.delegates_on(tx.connection, day).values(), delegates)
    for delegate in differences.gone:
        end_mandate(tx, _mandate_on(tx, delegate.person, day), day)
    for before, after in differences.changed:
        update_delegate(tx, day, before, after)
    for delegate in differences.new:
        add_delegate(tx, term, day, delegate)


def add_delegate(tx: Change, term: Term, day: date, delegate: Delegate) -> int:
    """Begin a mandate, or bring forward one that begins later in the term. Return its id."""
    own = select(mandates.c.id).filter_by(term=term.id, person=delegate.person)
    if tx.connection.scalar(own.where(covers(mandates, day))):
        raise UserError("roster.serves_already", name=delegate.name)
    values = {"person": delegate.person, "name": delegate.name, "sex": delegate.sex}
    id = tx.connection.scalar(own.where(mandates.c.first_day > day).order_by(mandates.c.first_day))
    if id:
        tx.update(mandates, id, first_day=day)
    else:
        days = {"first_day": day, "last_day": term.last_day}
        id = tx.insert(mandates, term=term.id, reason="", **values, **days)
    blank = Delegate(person=delegate.person, name=delegate.name, sex=delegate.sex)
    update_delegate(tx, day, blank, delegate)
    return int(id)


def update_delegate(tx: Change, day: date, before: Delegate, after: Delegate) -> None:
    """Write what differs. Name and sex are corrections, so they have no date."""
    mandate = _mandate_on(tx, after.person, day)
    if (before.name, before.sex) != (after.name, after.sex):
        tx.update(mandates, mandate.id, name=after.name, sex=after.sex)
    for field in DETAILS:
        if getattr(before, field) != getattr(after, field):
            _set_detail(tx, mandate.id, field, getattr(after, field), day)
    if before.positions != after.positions:
        _set_positions(tx, mandate, day, after.positions)


def end_mandate(tx: Change, mandate: Mandate, day: date, reason: str = "") -> None:
    """End a mandate, its posts and a suspension before `day`. What has no day left is deleted."""
    for held in queries.posts_during(tx.connection, mandate):
        end_post(tx, held, day)
    for period in queries.suspensions_during(tx.connection, mandate):
        if day <= period.first_day:
            tx.delete(suspension, period.id)
        elif day <= (period.last_day or date.max):
            tx.update(suspension, period.id, last_day=day - ONE_DAY, end_paper="")
    later = select(details.c.id).where(details.c.mandate == mandate.id, details.c.first_day >= day)
    for id in tx.connection.scalars(later).all():
        tx.delete(details, id)
    if day <= mandate.first_day:
        tx.delete(mandates, mandate.id)
    else:
        tx.update(mandates, mandate.id, last_day=day - ONE_DAY, reason=reason)


def resume_mandate(tx: Change, mandate: Mandate, term: Term) -> None:
    """Take back a departure, with all that ended with it."""
    later = select(mandates.c.id).filter_by(term=term.id, person=mandate.person)
    rejoined = tx.connection.scalar(later.where(mandates.c.first_day > mandate.first_day))
    if rejoined or mandate.last_day == term.last_day:
        raise UserError("roster.serves_already", name=mandate.name)
    assert mandate.last_day is not None  # it has ended before its term
    take_back_departure(tx, mandate, term.last_day)
    # What was entered meanwhile could last only as long as the mandate.
    for held in queries.posts_during(tx.connection, mandate):
        if held.last_day == mandate.last_day:
            tx.update(post, held.id, last_day=term.last_day)
    for period in queries.suspensions_during(tx.connection, mandate):
        if period.last_day == mandate.last_day and not period.end_paper:
            tx.update(suspension, period.id, last_day=term.last_day)
    tx.update(mandates, mandate.id, last_day=None, reason="")
    if term.last_day:
        end_mandate(tx, replace(mandate, last_day=term.last_day), term.last_day + ONE_DAY)


def save_suspension(tx: Change, mandate: Mandate, new: queries.Suspension) -> None:
    """Add a suspension, or replace the one with its id. It must not overlap another."""
    for other in queries.suspensions_during(tx.connection, mandate):
        first = max(new.first_day, other.first_day)
        if other.id != new.id and first <= min(new.last_day or first, other.last_day or first):
            raise UserError("roster.suspended_already", day=f"{first:%d/%m/%Y}")
    values = new._asdict()
    if id := values.pop("id"):
        tx.update(suspension, id, **values)
    else:
        tx.insert(suspension, person=mandate.person, **values)


def end_post(tx: Change, held: HeldPost, day: date) -> None:
    """End a post on the eve of `day`, or delete it if it would have no day left."""
    if day <= held.first_day:
        appointments.remove(tx, appointments.POST, held.id)
    elif day <= (held.last_day or date.max):
        tx.update(post, held.id, last_day=day - ONE_DAY)


def retitle(tx: Change, day: date, before: Delegate) -> None:
    """Reword a delegate's title after a post was deleted.

    A post that has only ended needs no change: `queries.delegates_on` drops it from the title.
    """
    after = queries.delegates_on(tx.connection, day)[before.person]
    title = current_title(after, set(before.positions) - set(after.positions))
    if after.title == before.title != title:
        _set_detail(tx, _mandate_on(tx, after.person, day).id, "title", title, day)


def get_or_create_unit(tx: Change, kind: str, name: str, day: date) -> int:
    """Return the id of the unit of this kind and name that has not ended, adding it if need be."""
    lasting = unit.c.last_day.is_(None) | (unit.c.last_day >= day)
    query = select(unit.c.id).filter_by(kind=kind, name=name).where(lasting).order_by(unit.c.id)
    values = {"kind": kind, "name": name, "first_day": None}
    id = tx.connection.scalar(query) or tx.insert(unit, **values, **derived_values(unit, values))
    return int(id)


def _mandate_on(tx: Change, person: str, day: date) -> Mandate:
    query = select(mandates).where(mandates.c.person == person, covers(mandates, day))
    return fetch_one(tx.connection, Mandate, query)


def _set_detail(tx: Change, mandate: int, field: str, value: str, day: date) -> None:
    key = {"mandate": mandate, "field": field, "first_day": day}
    tx.update_or_insert(details, key, value=value)


def _set_positions(tx: Change, mandate: Mandate, day: date, wanted: Iterable[Position]) -> None:
    """Make `wanted` a delegate's posts from a day on. Posts that begin later stay."""
    missing = set(wanted)
    later = []
    for held in queries.posts_during(tx.connection, mandate):
        position = held.position
        if held.first_day > day:
            later.append(held)
        elif position in missing and day <= (held.last_day or date.max):
            missing.remove(position)
        else:
            end_post(tx, held, day)
    for position in sorted(missing):
        # A later post in the same body, or in any other group, takes over on its own day.
        ends = (
            held.first_day - ONE_DAY
            for held in later
            if held.name == position.body or held.kind == position.kind == "group"
        )
        tx.insert(
            post,
            unit=get_or_create_unit(tx, position.kind, position.body, day),
            person=mandate.person,
            title=position.title,
            rank=position.rank,
            first_day=day,
            last_day=min(ends, default=mandate.last_day),
        )

"""Loads who is on the council, or in one of its bodies, on a day."""

from collections import defaultdict
from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any, NamedTuple

from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, Select, select

from office.council.roster.rules import Delegate, Officer, Position, Roster, Term, is_same_term
from office.council.roster.tables import Mandate, MandateDetail, details, mandates, terms
from office.council.roster.titles import current_title
from office.kit.council.cached_sql import cached_sql
from office.kit.database.records import fetch_all
from office.kit.database.tables import changed_rows
from office.kit.rights.actors import covers, post_in_force, post_is_held, suspended_on
from office.kit.rights.tables import BODY_KINDS, HeldPost, Unit, post, suspension, unit
from office.kit.tabular.words import normalize_text

_BODY_POSTS = select(post, unit.c.kind, unit.c.name).join(unit).where(unit.c.kind.in_(BODY_KINDS))


class PostInUnit(HeldPost, frozen=True):
    kind: str
    name: str

    @property
    def position(self) -> Position:
        return Position(self.kind, self.name, self.title, self.rank)


class _OfficerPost(PostInUnit, frozen=True):
    unit_last_day: date | None


class Member(NamedTuple):
    """Somebody who holds posts in a body. `accounts.names` has the person's name."""

    person: str
    titles: tuple[str, ...]
    head: bool
    delegate: bool


class Suspension(NamedTuple):
    """A period in which a delegate may not act. Without `end_paper`, it ends with the mandate."""

    id: int
    first_day: date
    last_day: date | None
    paper: str
    end_paper: str

    @property
    def back_day(self) -> date | None:
        """The day of reinstatement, if there is one."""
        return self.last_day + timedelta(days=1) if self.last_day and self.end_paper else None


def list_terms(connection: Connection) -> list[Term]:
    """Return all terms, the latest first."""
    rows = connection.execute(select(terms).order_by(terms.c.first_day.desc()))
    return [Term(*row) for row in rows]


def term_on(connection: Connection, day: date) -> Term | None:
    row = connection.execute(select(terms).where(covers(terms, day))).first()
    return Term(*row) if row else None


def nearest_term(connection: Connection, day: date) -> Term | None:
    """Return the term of a day, or the first term if that has yet to begin."""
    return term_on(connection, day) or next(reversed(list_terms(connection)), None)


def list_mandates(connection: Connection, *conditions: ColumnElement[bool]) -> list[Mandate]:
    """Return the mandates that meet the conditions, the earliest first."""
    query = select(mandates).where(*conditions).order_by(mandates.c.first_day)
    return fetch_all(connection, Mandate, query)


def has_delegates(connection: Connection) -> bool:
    return connection.scalar(select(mandates.c.id).limit(1)) is not None


def roster_on(
    connection: Connection, day: date, names: Mapping[str, str] | None = None
) -> Roster | None:
    """Return the roster of a day, or None if it lists nobody then.

    To plan a session with it, pass the accounts' `names`: a respondent need not be a delegate.
    """
    term = term_on(connection, day)
    delegates = tuple(delegates_on(connection, day).values()) if term else ()
    if not (term and delegates):
        return None
    suspended = frozenset(connection.scalars(suspended_on(day)))
    known = {**(names or {}), **{delegate.person: delegate.name for delegate in delegates}}
    return Roster(term, day, delegates, suspended, _officers_until(connection, day), known)


def _officers_until(connection: Connection, day: date) -> tuple[Officer, ...]:
    """Return the posts in the People's Committee and its departments that have begun by a day."""
    query = select(post, unit.c.kind, unit.c.name, unit.c.last_day.label("unit_last_day")).join(
        unit
    )
    query = query.where(
        unit.c.kind.in_(("peoples_committee", "department")), post.c.first_day <= day
    )
    officers = []
    for held in fetch_all(
        connection, _OfficerPost, query.where(post.c.title != "").order_by(post.c.id)
    ):
        last = min(held.last_day or date.max, held.unit_last_day or date.max)
        officers.append(
            Officer(
                person=held.person,
                kind=held.kind,
                body=held.name,
                title=held.title,
                rank=held.rank,
                since=held.first_day,
                ended=last if last < day else None,
            )
        )
    return tuple(officers)


def is_complete(connection: Connection, roster: Roster, term: str, listed: int) -> bool:
    """Return whether a roster may replace a session's list of `listed` delegates.

    One that is still being typed in, or lacks the session's `term`, must not wipe that list.
    """
    has_term = any(is_same_term(term, known.label) for known in list_terms(connection))
    return has_term and 2 * len(roster.delegates) > listed


def roster_spans(connection: Connection) -> list[tuple[date, date]]:
    """Return the ranges of days on which there is a roster. They may overlap."""
    rows = connection.execute(select(mandates.c.first_day, mandates.c.last_day).distinct())
    return sorted((first, last or date.max) for first, last in rows)


def delegates_on(connection: Connection, day: date) -> dict[str, Delegate]:
    serving = covers(mandates, day)
    values: dict[int, dict[str, Any]] = defaultdict(dict)
    dated = select(details).join(mandates).where(serving, details.c.first_day <= day)
    titled: dict[int, date] = {}
    for detail in fetch_all(connection, MandateDetail, dated.order_by(details.c.first_day)):
        values[detail.mandate][detail.field] = detail.value
        if detail.field == "title":
            titled[detail.mandate] = detail.first_day
    positions = positions_on(connection, day)
    ended = _ended_posts(connection, day)
    delegates = {}
    in_order = select(mandates).where(serving).order_by(mandates.c.id)
    for mandate in fetch_all(connection, Mandate, in_order):
        delegate = Delegate(
            person=mandate.person,
            name=mandate.name,
            sex=mandate.sex,
            positions=positions.get(mandate.person, ()),
            **values[mandate.id],
        )
        # A title that was typed after a post had ended is meant as it stands.
        typed = titled.get(mandate.id, day)
        # So drop only the posts that lasted until the eve of that day, or longer.
        since = max(typed.toordinal() - 1, mandate.first_day.toordinal())
        former = [held for last, held in ended[mandate.person] if last.toordinal() >= since]
        delegates[mandate.person] = replace(delegate, title=current_title(delegate, former))
    return delegates


def last_known(connection: Connection) -> dict[str, tuple[Term, Delegate]]:
    """Return everybody who was ever a delegate, as of their last mandate, without posts.

    A date of birth may come from an earlier mandate.
    """
    values: dict[int, dict[str, Any]] = defaultdict(dict)
    in_order = select(details).order_by(details.c.first_day)
    for detail in fetch_all(connection, MandateDetail, in_order):
        values[detail.mandate][detail.field] = detail.value
    by_id = {term.id: term for term in list_terms(connection)}
    known: dict[str, tuple[Term, Delegate]] = {}
    for mandate in list_mandates(connection):
        delegate = Delegate(
            person=mandate.person, name=mandate.name, sex=mandate.sex, **values[mandate.id]
        )
        earlier = known[mandate.person][1].born if mandate.person in known else ""
        if earlier.startswith(delegate.born):
            delegate = replace(delegate, born=earlier)
        known[mandate.person] = by_id[mandate.term], delegate
    return known


def acting_delegates(connection: Connection, day: date) -> dict[str, Delegate]:
    """Return `delegates_on` without those who are suspended."""
    suspended = set(connection.scalars(suspended_on(day)))
    delegates = delegates_on(connection, day).items()
    return {person: delegate for person, delegate in delegates if person not in suspended}


def suspensions_during(connection: Connection, mandate: Mandate) -> list[Suspension]:
    """Return the suspensions of a mandate, the earliest first."""
    query = select(*suspension.c[Suspension._fields]).where(
        suspension.c.person == mandate.person,
        suspension.c.first_day.between(mandate.first_day, mandate.last_day or date.max),
    )
    return [Suspension(*row) for row in connection.execute(query.order_by(suspension.c.first_day))]


def _ended_posts(connection: Connection, day: date) -> dict[str, list[tuple[date, Position]]]:
    """Return the posts that ended before a day with their last days, by person."""
    ended = defaultdict(list)
    for held in fetch_all(connection, PostInUnit, _BODY_POSTS.where(post.c.last_day < day)):
        assert held.last_day is not None  # the query has compared it
        ended[held.person].append((held.last_day, held.position))
    return ended


def positions_on(connection: Connection, day: date) -> dict[str, tuple[Position, ...]]:
    """Return everybody's posts in the council's bodies by person, even without a mandate."""
    positions = defaultdict(set)
    query = _BODY_POSTS.where(covers(post, day), covers(unit, day))
    for held in fetch_all(connection, PostInUnit, query):
        positions[held.person].add(held.position)
    return {person: tuple(sorted(theirs)) for person, theirs in positions.items()}


def former_leaders(connection: Connection, day: date) -> set[str]:
    """Return those who were the council's chair or a vice-chair before a day, and are no longer."""
    leaders = select(post.c.person).join(unit)
    leaders = leaders.where(unit.c.kind == "standing", post.c.rank == "head")
    ended = leaders.where(post.c.last_day < day)
    return set(connection.scalars(ended.except_(leaders.where(post_is_held(day)))))


def posts_during(connection: Connection, mandate: Mandate) -> list[PostInUnit]:
    query = select(post, unit.c.kind, unit.c.name).join(unit)
    query = query.where(
        post.c.person == mandate.person,
        unit.c.kind.in_(BODY_KINDS),
        post.c.first_day <= (mandate.last_day or date.max),
        post.c.last_day.is_(None) | (post.c.last_day >= mandate.first_day),
    )
    return fetch_all(connection, PostInUnit, query.order_by(post.c.first_day, post.c.id))


def bodies_on(connection: Connection, day: date, *kinds: str) -> list[Unit]:
    """Return the units of these kinds that exist on a day."""
    return fetch_all(connection, Unit, _units_on(day, kinds))


@cached_sql
def _units_on(day: date, kinds: tuple[str, ...]) -> Select[Any]:
    query = select(unit).where(unit.c.kind.in_(kinds), covers(unit, day))
    return query.order_by(unit.c.name_order, unit.c.id)


def body_kinds(connection: Connection, day: date) -> dict[str, str]:
    """Return the kinds of the council's bodies that have not ended, by name, the newest first."""
    lasting = unit.c.last_day.is_(None) | (unit.c.last_day >= day)
    query = select(unit).where(unit.c.kind.in_(BODY_KINDS), lasting).order_by(unit.c.id.desc())
    return {body.name: body.kind for body in fetch_all(connection, Unit, query)}


def members_on(
    connection: Connection, unit_id: int, day: date, *, with_suspended: bool = False
) -> list[Member]:
    """Return each member of any unit once: its head, the deputy heads, then the others."""
    serving = set(connection.scalars(select(mandates.c.person).where(covers(mandates, day))))
    held = post_is_held(day) if with_suspended else post_in_force(day)
    query = select(post).join(unit).where(unit.c.id == unit_id, held)
    posts = defaultdict(list)
    for each in sorted(fetch_all(connection, HeldPost, query), key=seniority):
        posts[each.person].append(each)
    return [
        Member(
            person,
            tuple(each.title for each in theirs),
            theirs[0].rank == "head",
            person in serving,
        )
        for person, theirs in posts.items()
    ]


def seniority(held: HeldPost) -> tuple[bool, bool, int]:
    """Return the sort key that puts a body's head first, then deputy heads, then members."""
    is_head = held.rank == "head"
    is_deputy_head = is_head and "pho" in normalize_text(held.title).split()[:2]
    return not is_head, is_deputy_head, held.id


def changed_since(connection: Connection, change_id: int) -> bool:
    """Return whether any change after this one has touched terms, mandates or suspensions."""
    query = select(changed_rows.c.change).where(
        changed_rows.c.change > change_id,
        changed_rows.c.table_name.in_(
            [table.name for table in (terms, mandates, details, suspension)]
        ),
    )
    return connection.scalar(query.limit(1)) is not None

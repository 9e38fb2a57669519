"""Stores the links from subjects to agenda items, and finds the items again.

It has at most one item in each meeting. `wording` is a fingerprint of the title that the item was
given.
"""

from collections.abc import Iterable
from typing import NamedTuple

from sqlalchemy import ColumnElement, Connection, ScalarSelect, or_, select

from db.reader import read_connection
from hub.meeting.agenda.programme import DropItem
from hub.meeting.kinds import ItemStage
from hub.meeting.sitting.schedule import Schedule, Timing
from hub.meeting.state.meeting import Item, Meeting
from hub.web.requests import PageRequest
from hub.web.users import Site
from office.kit.database.records import fetch_all
from office.planning.agenda.tables import AgendaLink, links


class Placement(NamedTuple):
    subject: str
    session: int
    name: str
    item: Item
    wording: str


def save_link(
    connection: Connection, subject: str, session: int, item: str, wording: str = ""
) -> None:
    """Link a subject to an item, in place of its earlier one there. An empty `item` unlinks it."""
    place = {"subject": subject, "session": session}
    connection.execute(links.delete().filter_by(**place))
    if item:
        connection.execute(links.insert().values(**place, item=item, wording=wording))


def forget_links(connection: Connection, subject: str) -> None:
    """Unlink a subject in all meetings. Its items stay."""
    connection.execute(links.delete().filter_by(subject=subject))


def item_column(
    subject: str | ColumnElement[str], session: int | ColumnElement[int]
) -> ScalarSelect[str]:
    """Return an SQL expression for the id of the linked item, which may have been dropped."""
    query = select(links.c.item).where(links.c.subject == subject, links.c.session == session)
    return query.correlate_except(links).scalar_subquery()


def linked_item(
    connection: Connection, subject: str, session: int, meeting: Meeting
) -> Item | None:
    """Return the subject's item in a meeting, unless that was dropped."""
    item = meeting.items.get(connection.scalar(select(item_column(subject, session))) or "")
    return item if item and item.stage is not ItemStage.DROPPED else None


def linked_sessions(connection: Connection, subjects: Iterable[str]) -> dict[str, list[int]]:
    """Return for each subject the meetings that it is linked in, the oldest link first."""
    found: dict[str, list[int]] = {subject: [] for subject in subjects}
    query = select(links).where(links.c.subject.in_(found)).order_by(links.c.id)
    for link in fetch_all(connection, AgendaLink, query):
        found[link.subject].append(link.session)
    return found


def linked_subjects(
    connection: Connection, session: int, items: Iterable[str], prefix: str
) -> list[str]:
    """Return the subjects with a prefix that these items of a meeting stand for."""
    query = select(links.c.subject).filter_by(session=session).where(links.c.item.in_(list(items)))
    return list(connection.scalars(query.where(links.c.subject.startswith(prefix))))


def is_coming(schedule: Schedule, session: int) -> bool:
    """Say whether a meeting has not opened, and its day has not passed."""
    return not schedule.outlines[session].begun and schedule.timing[session] <= Timing.UPCOMING


def placements(site: Site, subjects: Iterable[str]) -> list[Placement]:
    """Return these subjects' items that are on an agenda, the earliest meeting first."""
    return _placements(site, links.c.subject.in_(list(subjects)))


def placements_in(site: Site, sessions: Iterable[int], *prefixes: str) -> list[Placement]:
    """Return the items of these meetings whose subjects start with one of the prefixes."""
    of_kind = or_(*(links.c.subject.startswith(prefix) for prefix in prefixes))
    return _placements(site, links.c.session.in_(list(sessions)) & of_kind)


def removable_placements(request: PageRequest, *prefixes: str) -> list[Placement]:
    """Return the items of such subjects that the user may take off a coming meeting's agenda."""
    schedule = request.site.sessions.schedule()
    coming = (number for number in schedule.order if is_coming(schedule, number))
    allowed = (number for number in coming if request.user.roles_in(number) & DropItem.allowed)
    return placements_in(request.site, allowed, *prefixes)


def _placements(site: Site, condition: ColumnElement[bool]) -> list[Placement]:
    """Return the linked items that are on an agenda and whose links meet the condition."""
    query = select(links).where(condition).order_by(links.c.id)
    stored = fetch_all(read_connection(site.office), AgendaLink, query)
    schedule = site.sessions.schedule()
    found = [
        Placement(link.subject, link.session, schedule.names[link.session], item, link.wording)
        for link in stored
        if link.session in schedule.outlines
        for item in site.sessions.items(link.session)
        if item.id == link.item and item.stage is not ItemStage.DROPPED
    ]
    return sorted(found, key=lambda placed: -schedule.latest_first.index(placed.session))

"""Finds the supervision work that a body of the council has done, or plans, in a period.

Its monthly and yearly reports list that work.
"""

from collections.abc import Iterator
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Connection, Select, select, true

from hub.clock import localtime
from hub.meeting.kinds import ItemKind
from hub.meeting.state.host_state import MeetingPurpose
from hub.web.users import Site
from office.decisions.record.life.draft_items import DRAFTS_WITH_ITEMS
from office.kit.council.workspace_sql import in_workspace
from office.kit.database.records import fetch_all
from office.kit.registry import implementations_of
from office.kit.rights.tables import Unit, post, unit
from office.kit.tabular.words import normalize_text
from office.oversight.supervision.rules import DELEGATE, STANDING_COMMITTEE, Kind
from office.oversight.supervision.tables import members, papers, supervisions
from office.oversight.supervision.year.dates import opening_of
from office.oversight.supervision.year.rules import Period
from office.oversight.supervision.year.store import ProgrammeBody
from office.oversight.supervision.year.work import SUPERVISION_WORK, SupervisionWork
from office.papers.paperwork.drafts import say
from office.sessions.documents.access import select_versions
from office.sessions.documents.rules import Kind as FileKind
from office.sessions.documents.rules import State as FileState
from office.sessions.documents.tables import documents, renditions, versions


def under_way(period: Period) -> ColumnElement[bool]:
    """Return the condition that a supervision runs during a period.

    It runs from its first day to its conclusion. One that was closed before it began never ran.
    """
    columns = supervisions.c
    concluded = select(papers.c.supervision).where(
        papers.c.kind == Kind.CONCLUSION, papers.c.day < period.first
    )
    lasting = columns.closed_on.is_(None) | (
        (columns.closed_on >= period.first) & (columns.closed_on >= columns.first_day)
    )
    return (
        in_workspace(supervisions)
        & (columns.first_day <= period.last)
        & lasting
        & columns.id.not_in(concluded)
    )


def _held_in(period: Period) -> ColumnElement[bool]:
    lasting = post.c.last_day.is_(None) | (post.c.last_day >= period.first)
    return (post.c.first_day <= period.last) & lasting


def _through_groups(period: Period) -> Select[Any]:
    """Select each delegate's own supervision with the group through which they report."""
    return (
        select(members.c.supervision, post.c.unit)
        .join_from(members, post, post.c.person == members.c.person)
        .join(unit, unit.c.id == post.c.unit)
        .join(supervisions, supervisions.c.id == members.c.supervision)
        .where(members.c.rank == "head", unit.c.kind == "group", supervisions.c.kind == DELEGATE)
        .where(_held_in(period))
        .correlate(None)
    )


def carried_out_by(body: ProgrammeBody, period: Period) -> ColumnElement[bool]:
    """Return the condition that a supervision belongs in a body's reports.

    Those of the Standing Committee cover all supervisions.
    """
    if body.kind == STANDING_COMMITTEE:
        return true()
    own = _through_groups(period).where(post.c.unit == body.unit)
    return (supervisions.c.unit == body.unit) | supervisions.c.id.in_(
        own.with_only_columns(members.c.supervision)
    )


def active_units(connection: Connection, period: Period) -> set[int]:
    own = select(supervisions.c.unit).where(under_way(period), supervisions.c.unit.is_not(None))
    of_delegates = _through_groups(period).where(under_way(period))
    return {*connection.scalars(own), *(row.unit for row in connection.execute(of_delegates))}


def hearings_and_questioning(
    site: Site, body: ProgrammeBody, period: Period
) -> Iterator[tuple[date, str, str]]:
    """Yield the day, kind and holder of each hearing or questioning of a body in a period.

    The name of a private meeting is not copied.
    """
    schedule = site.sessions.schedule()
    for number in reversed(schedule.latest_first):
        outline = schedule.outlines[number]
        host, day = outline.host, opening_of(outline)
        if not (outline.begun and day and period.first <= day <= period.last):
            continue
        if not (host.office_serves if host else number in schedule.plenary):
            continue
        units = {holder.unit for holder in host.bodies if holder.kind != "team"} if host else ()
        if body.kind != STANDING_COMMITTEE and body.unit not in units:
            continue
        holder = host.name if host else schedule.names[number]
        if host and host.purpose is MeetingPurpose.HEARING:
            yield day, "hearing", holder
        elif any(item.kind is ItemKind.QUESTIONING for item in site.sessions.items(number)):
            yield day, "questioning", holder


def other_work(
    connection: Connection, site: Site, body: ProgrammeBody, period: Period
) -> list[SupervisionWork]:
    """Return a body's appraisals and the supervision work of other packages, sorted by day."""
    found = list(_appraisals(connection, site, period))
    for work_in in implementations_of(SUPERVISION_WORK):
        found += work_in(connection, *period)
    if body.kind != STANDING_COMMITTEE:
        serving = select(post.c.person).filter_by(unit=body.unit).where(_held_in(period))
        delegates = set(connection.scalars(serving)) if body.kind == "group" else set()
        found = [work for work in found if work.unit == body.unit or work.person in delegates]
    return sorted(found, key=lambda work: (work.day, work.title))


def _appraisals(connection: Connection, site: Site, period: Period) -> Iterator[SupervisionWork]:
    """Yield each verification report of the period, as the sessions' dossiers have them.

    Its title is not copied, because its item may become a secret.
    """
    schedule = site.sessions.schedule()
    committees = fetch_all(connection, Unit, select(unit).filter_by(kind="committee"))
    assigned = {
        (row.session, row.item): row.committee for row in connection.execute(DRAFTS_WITH_ITEMS)
    }
    query = select_versions(
        (documents.c.kind == FileKind.VERIFICATION)
        & documents.c.session.in_(schedule.plenary)
        & (versions.c.state != FileState.WITHDRAWN)
        & renditions.c.state.in_(("working", "ready"))
    )
    seen_documents, seen_renditions = set(), set()
    for row in connection.execute(query.order_by(versions.c.id)).all():
        # A later version is the same report, and so is the copy that follows a postponed draft.
        is_repeat = row.document in seen_documents or row.rendition in seen_renditions
        seen_documents.add(row.document)
        seen_renditions.add(row.rendition)
        day = row.day or localtime(row.added_at).date()
        if is_repeat or not period.first <= day <= period.last:
            continue
        by = row.body or assigned.get((row.session, row.item), "")
        named = (
            committee.id
            for committee in committees
            if normalize_text(committee.name) in normalize_text(by)
        )
        name = schedule.names[row.session]
        title = say("year.paper_appraisal", number=row.document_number, session=name)
        yield SupervisionWork(day, " ".join(title.split()), by, max(named, default=None))

"""Takes the council's programme to a session: its draft resolution, and its later changes."""

from __future__ import annotations

import io
from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import select

from hub.meeting.agenda.programme import InsertItem
from hub.meeting.base import UserError
from hub.meeting.kinds import ItemKind, Mark, Stage
from hub.meeting.sitting.schedule import Timing
from office.documents.operations import Facts, add_document, add_version, refuse_paper_item
from office.documents.pipeline.erasure import discard
from office.documents.pipeline.queue import start_rendition
from office.documents.rules import Kind
from office.documents.tables import documents
from office.kit.changes import change
from office.kit.download import make_file
from office.kit.files.content import save_file
from office.kit.fingerprints import fingerprint_of
from office.official.files import official_pdf
from office.paperwork.drafts import say
from office.session.access import get_session_by_number
from office.session.agenda import agenda_items, insert_item
from office.supervision.rules import COUNCIL
from office.supervision.year import operations, store
from office.supervision.year.papers import draft_resolution

if TYPE_CHECKING:
    from hub.meeting.sitting.schedule import Schedule
    from hub.meeting.state.meeting import Item
    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.supervision.year.store import Programme

MINUTES = 10


class Filing(NamedTuple):
    """`session` has the draft, and `current` says that its words are still the programme's."""

    choices: dict[int, str]
    session: int | None = None
    name: str = ""
    current: bool = False


class Unreported(NamedTuple):
    """The rounds that changed the council's programme, and the session that is to hear of them."""

    rounds: list[int]
    session: int
    name: str


def unreported_changes(schedule: Schedule, programme: Programme) -> Unreported | None:
    rounds = [
        number
        for number, decision in programme.adopted.items()
        if number and decision.session not in schedule.outlines
    ]
    if programme.body.kind != COUNCIL or not rounds:
        return None
    for number in schedule.order:
        outline = schedule.outlines[number]
        is_ahead = schedule.timing[number] <= Timing.UPCOMING and not outline.begun
        if number in schedule.plenary and is_ahead and outline.mark is not Mark.REHEARSAL:
            return Unreported(rounds, number, outline.session.name)
    return None


def report_changes(request: PageRequest, programme: Programme) -> None:
    """A year's changes share one item, so a second press adds none."""
    unreported = unreported_changes(request.site.sessions.schedule(), programme)
    if unreported is None:
        return
    context = get_session_by_number(request, unreported.session)
    title = say("year.item_changes", year=programme.year)
    item = next((item for item in agenda_items(context.meeting) if item.title == title), None)
    if item is None:
        presenter = say("supervision.by_standing")
        command = InsertItem(
            title=title, kind=ItemKind.REPORT, presenter=presenter, minutes=MINUTES
        )
        item = insert_item(request, context, command, (ItemKind.QUESTIONING, ItemKind.CLOSING))
    with change(request.site.office, request.acting_user, request.now) as tx:
        programme = store.get_programme(tx.connection, request)
        for number in programme.adopted.keys() & unreported.rounds:
            operations.set_decision(tx, programme, number, session=context.number, item=item.id)


def filing_of(request: PageRequest, programme: Programme) -> Filing | None:
    if not (programme.is_for_council(programme.round) and programme.pending):
        return None
    schedule = request.site.sessions.schedule()
    choices = {
        number: outline.session.name
        for number in schedule.order
        if number in schedule.plenary
        and (outline := schedule.outlines[number]).session.stage is not Stage.CLOSED
        and outline.mark is not Mark.REHEARSAL
    }
    decision = programme.decisions.get(0)
    if decision is None or decision.session not in schedule.outlines:
        return Filing(choices)
    words = fingerprint_of(draft_resolution(programme, request.site.council()))
    name = schedule.outlines[decision.session].session.name
    return Filing(choices, decision.session, name, decision.filed == words)


def file_draft(request: PageRequest, programme: Programme, session: int) -> None:
    """Each step is skipped if it is done, so a second press changes nothing."""
    filing = filing_of(request, programme)
    if filing is None or session not in filing.choices:
        raise UserError("year.moved_on")
    office, settings = request.site.office, request.site.auth.settings
    official = draft_resolution(programme, request.site.council())
    title = say("year.item", year=programme.year)
    item = _item(request, programme, session, title)
    pdf = io.BytesIO(make_file(official_pdf, official))
    digest = save_file(office, settings, pdf, request.now)
    facts = Facts(session=session, item=item.id, title=title, kind=Kind.DRAFT_RESOLUTION)
    try:
        with change(office, request.acting_user, request.now) as tx:
            programme = store.get_programme(tx.connection, request)
            _add_to_dossier(tx, programme, facts, digest, fingerprint_of(official))
    finally:
        discard(office, settings, [digest])


def _item(request: PageRequest, programme: Programme, session: int, title: str) -> Item:
    context, decision = get_session_by_number(request, session), programme.decisions.get(0)
    for item in agenda_items(context.meeting):
        known = decision and (decision.session, decision.item) == (session, item.id)
        if known or operations.names_programme(item.title, programme.year):
            return item
    if context.meeting.session.stage is not Stage.PLANNED:
        raise UserError("year.begun")
    command = InsertItem(title=title, kind=ItemKind.DRAFT_RESOLUTION, minutes=MINUTES)
    return insert_item(request, context, command)


def _add_to_dossier(
    tx: Change, programme: Programme, facts: Facts, digest: str, words: str
) -> None:
    refuse_paper_item(tx, facts.session, facts.item)
    place = {"session": facts.session, "item": facts.item}
    document = tx.connection.scalar(select(documents.c.id).filter_by(**place, title=facts.title))
    if document and (decision := programme.decisions.get(0)) and decision.filed == words:
        operations.set_decision(tx, programme, 0, **place)
        return
    rendition = start_rendition(tx.connection, digest, f"{facts.title}.pdf", tx.by.actor)
    if document:
        add_version(tx, document, rendition, say("year.why_newer"))
    else:
        add_document(tx, facts, rendition)
    operations.set_decision(tx, programme, 0, **place, filed=words)

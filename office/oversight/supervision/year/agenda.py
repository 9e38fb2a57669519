"""Takes the council's programme to a session: its draft resolution, and its later changes."""

from collections.abc import Collection
from typing import NamedTuple

from sqlalchemy import select

from hub.errors import UserError
from hub.meeting.kinds import ItemKind, Mark, Stage
from hub.web.requests import PageRequest
from hub.web.users import Site
from office.kit.changes import Change, change
from office.kit.fingerprints import fingerprint_of
from office.oversight.supervision.rules import COUNCIL
from office.oversight.supervision.year import operations, store
from office.oversight.supervision.year.papers import draft_resolution
from office.oversight.supervision.year.store import Programme
from office.papers.paperwork.drafts import say
from office.papers.paperwork.secrecy import withhold_paper
from office.planning.agenda.links import is_coming, linked_subjects, placements
from office.planning.agenda.operations import Agenda, Matter
from office.sessions.documents.filing import file_version, typeset_draft
from office.sessions.documents.operations import Facts, refuse_paper_item
from office.sessions.documents.pipeline.queue import start_rendition
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import documents
from office.sessions.session.access import get_session_by_number

MINUTES = 10


class Filing(NamedTuple):
    """Where the council's draft resolution can be filed, and the `session` that has it.

    `current` says that the filed words are still those of the programme.
    """

    choices: dict[int, str]
    session: int | None = None
    name: str = ""
    current: bool = False


class Unreported(NamedTuple):
    """The rounds that changed the council's programme, and the session that is to hear of them."""

    rounds: list[int]
    session: int
    name: str


def unreported_changes(site: Site, programme: Programme) -> Unreported | None:
    """Return the adopted changes that no agenda has yet, if a session is coming to hear them."""
    changes = {programme.agenda_subject(number): number for number in programme.adopted if number}
    if programme.body.kind != COUNCIL or not changes:
        return None
    reported = {placed.subject for placed in placements(site, changes)}
    if not (rounds := [number for subject, number in changes.items() if subject not in reported]):
        return None
    schedule = site.sessions.schedule()
    for number in schedule.order:
        outline = schedule.outlines[number]
        is_ahead = is_coming(schedule, number)
        if number in schedule.plenary and is_ahead and outline.mark is not Mark.REHEARSAL:
            return Unreported(rounds, number, schedule.names[number])
    return None


def report_changes(request: PageRequest, programme: Programme) -> None:
    """Put the unreported changes on the next session's agenda, where they share one item."""
    if (unreported := unreported_changes(request.site, programme)) is None:
        return
    session = get_session_by_number(request, unreported.session).number
    subjects = [programme.agenda_subject(number) for number in programme.decisions if number]
    shared = {
        placed.item.id for placed in placements(request.site, subjects) if placed.session == session
    }
    for number in unreported.rounds:
        matter = Matter(
            programme.agenda_subject(number),
            say("year.item_changes", year=programme.year),
            ItemKind.REPORT,
            say("supervision.by_standing"),
            MINUTES,
            before=(ItemKind.QUESTIONING,),
            fits=lambda item: item.id in shared,
        )
        shared.add(Agenda.of(request, session).place(matter).id)


def filing_of(request: PageRequest, programme: Programme) -> Filing | None:
    """Return where the council's draft resolution stands, or None if none is to be filed."""
    if not (programme.is_for_council(programme.round) and programme.pending):
        return None
    schedule = request.site.sessions.schedule()
    choices = {
        number: schedule.names[number]
        for number in schedule.order
        if number in schedule.plenary
        and (outline := schedule.outlines[number]).session.stage is not Stage.CLOSED
        and outline.mark is not Mark.REHEARSAL
    }
    decision = programme.decisions.get(0)
    placed = placements(request.site, [programme.agenda_subject(0)])
    if not (decision and decision.filed and placed):
        return Filing(choices)
    words = fingerprint_of(draft_resolution(programme, request.site.council()))
    return Filing(choices, placed[-1].session, placed[-1].name, decision.filed == words)


def file_draft(request: PageRequest, programme: Programme, session: int) -> None:
    """Put the council's programme on a session's agenda, and file its draft resolution.

    Each step is skipped if it is done, so a second press changes nothing.
    """
    filing = filing_of(request, programme)
    if filing is None or session not in filing.choices:
        raise UserError("year.moved_on")
    official = draft_resolution(programme, request.site.council())
    title = say("year.item", year=programme.year)
    matter = Matter(
        programme.agenda_subject(0),
        title,
        ItemKind.DRAFT_RESOLUTION,
        minutes=MINUTES,
        fits=lambda item: operations.names_programme(item.title, programme.year),
    )
    get_session_by_number(request, session)  # the user needs a role there
    item = Agenda.of(request, session).move(matter)
    facts = Facts(session=session, item=item.id, title=title, kind=Kind.DRAFT_RESOLUTION)
    with (
        typeset_draft(request, official) as digest,
        change(request.site.office, request.acting_user, request.now) as tx,
    ):
        programme = store.get_programme(tx.connection, request)
        _add_to_dossier(tx, programme, facts, digest, fingerprint_of(official))


def _add_to_dossier(
    tx: Change, programme: Programme, facts: Facts, digest: str, words: str
) -> None:
    """File the typeset draft as a new version, unless these `words` are filed already."""
    refuse_paper_item(tx, facts.session, facts.item)
    place = {"session": facts.session, "item": facts.item}
    document = tx.connection.scalar(select(documents.c.id).filter_by(**place, title=facts.title))
    if document and (decision := programme.decisions.get(0)) and decision.filed == words:
        return
    rendition = start_rendition(tx.connection, digest, f"{facts.title}.pdf", tx.by.actor)
    file_version(tx, facts, rendition, document, say("year.why_newer"))
    operations.set_decision(tx, programme, 0, filed=words)


def made_secret(tx: Change, session: int, items: Collection[str]) -> None:
    """Withhold the papers of the programmes and changes that these items stand for."""
    for subject in linked_subjects(tx.connection, session, items, "programme:"):
        withhold_paper(tx, subject)

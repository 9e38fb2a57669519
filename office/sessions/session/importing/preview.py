"""Renders the page on which a clerk checks an imported session before it is stored."""

from msgspec.structs import replace
from starlette.responses import Response

from hub.errors import UserError
from hub.meeting.kinds import Convener
from hub.meeting.sitting.outline import Outline
from hub.web.requests import PageRequest
from office.council.roster.queries import roster_on
from office.kit.preview.view import View
from office.kit.rendering import render
from office.sessions.session.convener import convener_of, guess_convener
from office.sessions.session.importing.changes import changes, format_sitting
from office.sessions.session.importing.contacts import ContactChange, contact_changes
from office.sessions.session.importing.differences import differences, resolved_differences
from office.sessions.session.importing.labels import labels_in
from office.sessions.session.importing.operations import open_to
from office.sessions.session.importing.placement import lists_offered
from office.sessions.session.importing.plan import PreparedImport
from office.sessions.session.importing.rules import retained_staff
from office.sessions.session.membership.plans import off_roster
from office.sessions.session.seats.picture import picture_of

MOST_OFFERED = 12  # sessions to be replaced, the latest; any other is opened first


def preview_page(
    request: PageRequest, prepared: PreparedImport, error: UserError | None = None
) -> Response:
    work, plan, language = prepared.work, prepared.plan, request.user.language
    reading, stored = work.placed.reading, open_to(request)
    waiting = [number for number, outline in stored.items() if not outline.begun][:MOST_OFFERED]
    contacts = contact_changes(request, work, prepared.match)
    return render(
        request,
        "importing/preview.html",
        400 if error else 200,
        **prepared._replace(refusal=error or prepared.refusal)._asdict(),
        **_changes(prepared, contacts, language),
        contacts=contacts,
        marks={"seen": prepared.seen, "over": prepared.over},
        upload=request.path["upload"],
        again="again" in request.query,
        form=request.form,
        view=View(
            reading.review, reading.problems, work.decisions, labels_in(language), request.query
        ),
        targets={
            key: outline for key, outline in stored.items() if key in (*waiting, work.placed.target)
        },
        lists={key: stored[key] for key in lists_offered(stored, plan.session.starts)},
        **_membership(request, prepared),
        kept=retained_staff(prepared.match.plan, prepared.before) if prepared.before else (),
        sittings=[format_sitting(sitting) for sitting in plan.sittings],
        picture=picture_of(plan.seats, plan.people),
    )


def _membership(request: PageRequest, prepared: PreparedImport) -> dict[str, object]:
    now = {person.id: person.name for person in prepared.plan.people if person.mandate}
    new = Outline(session=prepared.plan.session, delegates=len(now), convener=prepared.convener)
    number, before = prepared.work.placed.target, prepared.before
    smaller = bool(now) and convener_of(request, number, new) is Convener.OTHER
    whose = {
        "smaller": smaller,
        "off_roster": [] if smaller or not now else _off_roster(request, prepared),
        "convener": new.convener,
        "guess": guess_convener(request, number, new),
    }
    is_new_council_session = not (smaller or prepared.target)
    if not (is_new_council_session and before and now and prepared.work.placed.reading.acceptable):
        return {**whose, "left": (), "joined": ()}
    was = {person.id: person.name for person in before.people.values() if person.mandate}
    return {
        **whose,
        "left": [name for key, name in was.items() if key not in now],
        "joined": [name for key, name in now.items() if key not in was],
    }


def _off_roster(request: PageRequest, prepared: PreparedImport) -> list[str]:
    day = prepared.work.placed.roster_day
    if day is None or prepared.match.open:
        return []
    roster = roster_on(request.db, day)
    return off_roster(prepared.plan, roster) if roster else []


def _changes(
    prepared: PreparedImport, contacts: list[ContactChange], language: str
) -> dict[str, object]:
    if prepared.target is None or not prepared.work.placed.reading.acceptable:
        return {"differences": None}
    old = prepared.target.meeting
    differing = resolved_differences(differences(old, prepared.plan), prepared.match)
    beside_plan = {
        "office.convener": prepared.convener != prepared.stored_convener,
        "roster.contact": any(contact.allowed for contact in contacts),
    }
    others = (key for key, is_changed in beside_plan.items() if is_changed)
    differing = replace(differing, others=(*differing.others, *others))
    return {
        "differences": differing,
        "changes": changes(differing, old, prepared.plan, language),
    }

"""What is left to do after personnel votes: for the page, the session's checklist and Today."""

from collections.abc import Iterator
from functools import partial

from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.meeting.kinds import ItemKind, Mark, Stage
from hub.meeting.people import Role
from hub.meeting.state.meeting import Meeting
from hub.web.requests import PageRequest
from office.council.roster.permissions import KEEPERS
from office.decisions.personnel.following import lacking
from office.decisions.personnel.papers import request_topic
from office.decisions.personnel.queries import Matter, PersonnelBusiness
from office.decisions.personnel.roster import Update
from office.decisions.personnel.rules import Decision, files_for, read_decisions
from office.kit.roles import ORGANIZERS, RECORD_KEEPERS
from office.kit.today import Todo
from office.papers.paperwork.drafts import paper_path
from office.sessions.session.access import SessionContext
from office.sessions.session.start.hooks import ChecklistItem, Phase

# Older sessions are not opened for a to-do. Their checklist still shows what is left.
RECENT = 90 * 24 * 3600 * SECOND


def page_path(session: int) -> str:
    return f"/office/sessions/{session}/personnel"


def _todo(
    request: PageRequest, business: PersonnelBusiness, key: str, anchor: str
) -> partial[Todo]:
    """Return a maker of the to-do `key`, which links to an anchor of the personnel page."""
    t = partial(text, request.user.language)
    return partial(
        Todo,
        title=t(f"personnel.todo_{key}"),
        detail=business.meeting.session.name,
        path=f"{page_path(business.number)}#{anchor}",
        act=t("personnel.go_to_step"),
    )


def proposed(request: PageRequest, business: PersonnelBusiness) -> list[Decision]:
    if not request.user.may(KEEPERS) or business.wrongly_entered:
        return []
    is_administrator = Role.ADMINISTRATOR in request.user.roles
    waiting = lacking(request.site, business, by_administrator=is_administrator)
    # One that changes nothing now may do so after another, as a re-election after a relief.
    return (
        waiting if any(business.updates[decision.key] != Update() for decision in waiting) else []
    )


def next_steps(request: PageRequest, business: PersonnelBusiness) -> Iterator[Todo]:
    """Yield this user's steps: resolutions, then the roster, then requests for ratification.

    The roster comes before the requests, because it names who signs them.
    """
    keeps_roster = request.user.may(KEEPERS)
    matters = business.matters if request.user.roles_in(business.number) & RECORD_KEEPERS else []
    if keeps_roster and business.wrongly_entered:
        yield _todo(request, business, "restore", "roster")(urgent=True)
    for matter in matters:
        yield from _resolution_steps(request, business, matter)
    if proposed(request, business):
        yield _todo(request, business, "roster", "form-roster")()
    for matter in matters:
        yield from _ratification_steps(request, business, matter)


def _resolution_steps(
    request: PageRequest, business: PersonnelBusiness, matter: Matter
) -> Iterator[Todo]:
    is_open = business.meeting.session.stage is not Stage.CLOSED
    anchor = f"m{matter.key}"
    # An election's resolution needs no draft: its text follows from the result.
    if matter.targets and any(not decision.election for decision in matter.undrafted):
        yield _todo(request, business, "draft", f"form-{matter.key}")()
    elif is_open and any(filing.outdated for filing in matter.filings):
        yield _todo(request, business, "outdated", anchor)()
    elif is_open and not all(filing.adopted for filing in matter.filings):
        yield _todo(request, business, "vote", anchor)()


def _ratification_steps(
    request: PageRequest, business: PersonnelBusiness, matter: Matter
) -> Iterator[Todo]:
    for ratification in matter.requests:
        todo = partial(_todo, request, business, anchor=f"m{matter.key}")
        detail = f"{ratification.authority}: {request_topic(ratification)}"
        if ratification.void:
            yield todo("void")(path=paper_path(ratification.subject))
        elif ratification.waiting and ratification.sent:
            yield todo("answer")(detail=detail, waiting=True)
        elif ratification.waiting:
            yield todo("request")(
                detail=detail, path=paper_path(ratification.subject), due=ratification.due
            )


def _recent_sessions(request: PageRequest) -> Iterator[tuple[int, Meeting]]:
    sessions = request.site.sessions
    schedule, loaded = sessions.schedule(), sessions.meetings()
    for number in sorted(schedule.plenary):
        outline = schedule.outlines[number]
        sat = max((sitting.opened_at or 0 for sitting in outline.timetable), default=0)
        if sat < request.now - RECENT or outline.mark is Mark.REHEARSAL:
            continue
        if not request.user.roles_in(number) & ORGANIZERS:
            continue
        if number in loaded:
            yield number, loaded[number]
        elif any(
            item.kind is ItemKind.PERSONNEL or files_for(item.title)
            for item in sessions.items(number)
        ):
            try:
                yield number, sessions.meeting(number)
            except UserError:  # still loading, or damaged
                continue


def today(request: PageRequest) -> Iterator[Todo]:
    for number, meeting in _recent_sessions(request):
        if read_decisions(meeting)[0]:
            business = PersonnelBusiness(request.db, number, meeting)
            yield from next_steps(request, business)


def checklist(request: PageRequest, context: SessionContext) -> Iterator[ChecklistItem]:
    meeting = context.meeting
    announced = any(files_for(item.title) for item in meeting.items.values())
    if meeting.host or not context.roles & ORGANIZERS:
        return
    if not (announced or read_decisions(meeting)[0]):
        return
    business = PersonnelBusiness(request.db, context.number, meeting)
    if not business.matters:
        return
    t = partial(text, request.user.language)
    parts = [part for matter in business.matters for part in matter.parts if part.required]
    present = sum(part.in_dossier or part.held for part in parts)
    step = next(next_steps(request, business), None)
    yield ChecklistItem(
        phase=Phase.RECORD if business.decisions else Phase.PAPERS,
        title=t("personnel.title"),
        detail=step.title if step else t("personnel.parts_count", count=present, total=len(parts)),
        act=t("personnel.go_to_step"),
        path=page_path(context.number),
        done=step is None if business.decisions else present == len(parts),
        optional=True,
    )

"""The one form that sets up a meeting and later changes it."""

from collections.abc import Iterator, Sequence
from typing import Any

from starlette.responses import Response

from db.journal import meeting_of
from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.state.host_state import BodyKind, Host, MeetingPurpose
from hub.web.requests import PageRequest
from office.council.deadlines.calculator import load_deadlines
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.kit.forms import with_ticks
from office.kit.rendering import render
from office.planning.agenda.operations import Matter
from office.planning.invitations import operations, queries
from office.planning.invitations.access import get_managed, get_unopened
from office.planning.invitations.clashes import find_clashes
from office.planning.invitations.forms import MeetingForm
from office.planning.invitations.operations import Occurrence
from office.planning.invitations.paths import MEETINGS
from office.planning.invitations.rules import MONTH, Repeat, occurrence
from office.sessions.meetings.operations import draft_of, host_of, plan_meeting
from office.sessions.meetings.permissions import known_meetings, may_organize
from office.sessions.meetings.queries import list_bodies
from office.sessions.meetings.rules import possible_chairs, without_substitutes
from office.sessions.session.access import SessionContext, command_id

CHECKBOXES = ("online", "guests", "joint")


def create(request: PageRequest) -> Response:
    """Show or save the form for a new meeting. `?like=` names a meeting to copy."""
    like = parse_id(request.query.get("like", ""))
    model = get_managed(request, like) if like else None
    form = _build_form(request, None, model)
    if not form.body.choices:
        return render(request, "invitations/no_body.html", 403 if request.form else 200)
    if not request.form:
        form.process(data=_initial_values(request, form, model))
    return _handle(request, form, None)


def edit(request: PageRequest) -> Response:
    """Show or save the form of a meeting that has not opened."""
    context = get_unopened(request)
    stored = operations.form_values(context.meeting)
    announcement = queries.get_announcement(request.db, context.number)
    form = _build_form(
        request, stored | {"repeat": announcement.repeat if announcement else ""}, context
    )
    return _handle(request, form, context)


def _initial_values(
    request: PageRequest, form: MeetingForm, model: SessionContext | None
) -> dict[str, Any]:
    """Return the values with which a new form starts.

    They are copied from `model`, if given. After the last meeting of a series, they continue it.
    """
    if model is None:
        only = next(iter(form.body.choices)) if len(form.body.choices) == 1 else ""
        return {"body": request.query.get("body", only)}
    values: dict[str, Any] = operations.form_values(model.meeting) | {
        "day": None,
        "agenda": (),
        "chair": "",
    }
    values["name"] = MONTH.sub("", values["name"])
    guests = without_substitutes(draft_of(model.meeting).guests)
    values["guests"] = tuple(guest.person for guest in guests)
    announcement = queries.get_announcement(request.db, model.number)
    if announcement and announcement.series and not queries.later_in_series(request, model.number):
        assert announcement.usual_day is not None  # it is stored together with `series`
        day = occurrence(announcement.usual_day, Repeat(announcement.repeat), 1)
        values |= {"day": day, "repeat": announcement.repeat, "holidays": announcement.holidays}
    return values


def _build_form(
    request: PageRequest, stored: dict[str, Any] | None, model: SessionContext | None
) -> MeetingForm:
    """Return the form with the bodies and people that this user may choose.

    `model` is the meeting that is edited or copied. `stored` is given only when editing.
    """
    form = MeetingForm(request.user.language, with_ticks(request, *CHECKBOXES), stored)
    bodies = list_bodies(request.db, request.today)
    current = host_of(model.meeting).bodies if model else ()
    organized = [body for body in bodies.values() if may_organize(request, body)]
    leading = current[:1] if stored else organized
    others = [body for body in bodies.values() if body.kind is not BodyKind.TEAM]
    people = queries.directory(request)
    listed = {key: person.name for key, person in model.meeting.people.items()} if model else {}
    guests = draft_of(model.meeting).guests if model else ()
    hosts = [
        Host(bodies=(body,)) for lead in leading for body in (lead, bodies.get(lead.key, lead))
    ]
    chairs = {key for host in hosts for key in possible_chairs(host)}
    form.body.choices = {body.key: body.name for body in leading}
    form.joint.choices = {body.key: body.name for body in (*others, *organized, *current)}
    form.online.choices = {"yes": str(form.online.label.text)}
    form.guests.choices = {guest.person: guest.name for guest in guests} | people
    form.secretary.choices = listed | people
    form.chair.choices = {key: name for key, name in (listed | people).items() if key in chairs}
    return form


def _handle(request: PageRequest, form: MeetingForm, context: SessionContext | None) -> Response:
    """Save the form once its warnings have been shown. With `check`, only show them."""
    accepted = bool(request.form) and form.accepted()
    carried = [] if context else _carried_matters(request, form)
    occurrences: list[Occurrence] = []
    warnings: list[str] = []
    refusal = None
    try:
        if request.form and not form.errors:
            occurrences = _occurrences(request, form, context, carried)
            occurrences, repeats = operations.without_repeated_guests(request, form, occurrences)
            warnings = list(dict.fromkeys((*repeats, *_warnings(request, occurrences))))
        if accepted and not (form.venue.data or form.online.data):
            raise UserError("invitations.place_needed")
        if accepted and (not warnings or request.form.get("warned") == fingerprint_of(warnings)):
            number = operations.save(request, form, occurrences, carried)
            return request.redirect(f"{MEETINGS}/{number}?saved")
    except UserError as error:
        refusal = error
    works = load_deadlines(request.db).works
    return render(
        request,
        "invitations/form.html",
        form=form,
        sent=request.form,
        edited=context,
        later=queries.later_in_series(request, context.number) if context else (),
        refusal=refusal,
        carried=carried,
        occurrences=occurrences,
        warnings=warnings,
        works=works,
        rooms=sorted({outline.session.venue for outline in known_meetings(request).values()}),
    )


def _carried_matters(request: PageRequest, form: MeetingForm) -> list[Matter]:
    """Return the waiting matters with which a new meeting's agenda starts. A hearing has none."""
    if form.body.data not in form.body.choices or form.purpose.data == MeetingPurpose.HEARING:
        return []
    return queries.agenda_start(request, form.bodies)


def _occurrences(
    request: PageRequest, form: MeetingForm, context: SessionContext | None, carried: list[Matter]
) -> list[Occurrence]:
    if context:
        return operations.edited_occurrences(request, form, context)
    return operations.new_occurrences(request, form, carried)


def _warnings(request: PageRequest, occurrences: Sequence[Occurrence]) -> Iterator[str]:
    """Yield warnings about a day in the past and about double bookings.

    Every meeting is planned here, so that none is stored if a later one is impossible.
    """
    replaced = [context.number for _, _, context in occurrences if context]
    if not replaced and "check" not in request.form:
        replaced = list(_already_created(request, len(occurrences)))
    if occurrences[0].draft.starts.date() < request.today:
        yield text(request.user.language, "invitations.in_the_past")
    for draft, _, _ in occurrences:
        plan = plan_meeting(request.site, request.session.person, draft)
        host = plan.host or Host()
        yield from find_clashes(request, host, plan.sittings[0], draft.venue, plan.people, replaced)


def _already_created(request: PageRequest, count: int) -> Iterator[int]:
    """Yield the meetings that this form has created if it was sent before.

    A form that is sent twice must not clash with its own meetings.
    """
    with request.site.auth.engine.connect() as connection:
        for step in range(count):
            number = meeting_of(connection, command_id(request, step))
            if number is None:
                return
            yield number

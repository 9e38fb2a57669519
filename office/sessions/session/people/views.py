"""The pages of a session's people: the list, one person, the end of a mandate."""

from starlette.responses import Response

from hub.auth import accounts
from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR, CommandContext
from hub.meeting.conditions import has_begun
from hub.meeting.kinds import Stage
from hub.meeting.people import Person, Role
from hub.meeting.sitting.membership import STAFF, AddPerson, ChangePerson, without_mandate
from hub.meeting.sitting.rooms import AppointPresiding
from hub.web.requests import PageRequest
from office.kit.doubles import check_new_name
from office.kit.fingerprints import fingerprint_of
from office.kit.hooks import Slot
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.roles import ADMINISTRATOR, CARD_ISSUERS
from office.kit.same_person import comparable_name
from office.sessions.session.access import (
    SessionContext,
    command_id,
    get_session,
    require_unchanged,
    run_commands,
)
from office.sessions.session.clerks import office_clerks, with_role
from office.sessions.session.people import rules
from office.sessions.session.start.rules import has_card_and_pin


def people(request: PageRequest) -> Response:
    return render_people(request, get_session(request))


def add(request: PageRequest) -> Response:
    """Add a person to the session. Their account is created automatically."""
    context = get_session(request)
    person = rules.parse_person_form(request.form, request.form_lists.get("role", []), None)
    try:
        if person.id not in context.meeting.people:
            _refuse_anothers_account(request, person)
            check_new_name(person.name, (listed.name for listed in context.meeting.people.values()))
        run_commands(
            request, context, AddPerson(person=person, reason=request.form.get("reason", ""))
        )
    except UserError as error:
        return render_people(request, context, error)
    return request.redirect(f"{context.path}/people/{person.id}")


def add_clerk(request: PageRequest) -> Response:
    context = get_session(request)
    if clerk := _unlisted_clerks(request, context).get(request.form.get("person", "")):
        known = context.meeting.people.get(clerk.id)
        language = request.site.auth.settings.language
        reason = text(language, "office.clerk_listed_by", name=request.user.name)
        command = (
            ChangePerson(was=known, person=with_role(known, Role.CLERK), reason=reason)
            if known
            else AddPerson(person=clerk, reason=reason)
        )
        # Nobody may change their own roles, but an administrator has already given this one.
        hub = CommandContext(
            HUB_ACTOR,
            request.now,
            standing=ADMINISTRATOR,
            address=request.user.address,
            requested_by=request.session.person,
        )
        request.site.sessions.ask(context.number, hub, [(command_id(request), command)])
    return request.redirect(context.path)


def _unlisted_clerks(request: PageRequest, context: SessionContext) -> dict[str, Person]:
    """Return whom the user may add: an administrator any clerk, a clerk themselves."""
    if context.meeting.session.stage is Stage.CLOSED:
        return {}
    user = request.session.person if Role.CLERK in context.roles else None
    return {
        id: clerk
        for id, clerk in office_clerks(request).items()
        if Role.CLERK not in context.meeting.roles_of(id)
        and (id == user or Role.ADMINISTRATOR in context.roles)
    }


def detail(request: PageRequest) -> Response:
    context = get_session(request)
    return _render_person(request, context, _get_person(request, context))


def change(request: PageRequest) -> Response:
    """Save a person's corrected details, unless somebody has changed them meanwhile."""
    context = get_session(request)
    person = _get_person(request, context)
    return _change(
        request,
        context,
        person,
        rules.parse_person_form(request.form, request.form_lists.get("role", []), person),
    )


def end_mandate(request: PageRequest) -> Response:
    """End a delegate's mandate. The total of delegates is smaller from the next vote on."""
    context = get_session(request)
    person = _get_person(request, context)
    return _change(request, context, person, without_mandate(person))


def appoint_chair(request: PageRequest) -> Response:
    context = get_session(request)
    person = _get_person(request, context)
    try:
        run_commands(request, context, AppointPresiding(to=person.id))
    except UserError as error:
        return _render_person(request, context, person, error)
    return request.redirect(f"{context.path}/people/{person.id}?saved")


def _change(
    request: PageRequest, context: SessionContext, person: Person, wanted: Person
) -> Response:
    try:
        require_unchanged(request, person)
        if wanted.name != person.name:
            _refuse_handing_on(request, person, wanted)
        reason = request.form.get("reason", "")
        run_commands(request, context, ChangePerson(was=person, person=wanted, reason=reason))
    except UserError as error:
        return _render_person(request, context, person, error)
    return request.redirect(f"{context.path}/people/{person.id}?saved")


def _refuse_anothers_account(request: PageRequest, person: Person) -> None:
    """Refuse an id that somebody had in another session: their PIN would open this tablet."""
    holder = accounts.names(request.site.auth).get(person.id, person.name)
    if comparable_name(holder) != comparable_name(person.name):
        raise UserError("office.id_of_another", id=person.id, name=holder)


def _refuse_handing_on(request: PageRequest, person: Person, wanted: Person) -> None:
    """Refuse to rename somebody who can sign in, until the form confirms it is the same person."""
    theirs = (
        account
        for account in accounts.list_accounts(request.site.auth)
        if account.person == person.id
    )
    signs_in = any(account.has_pin or account.has_password for account in theirs)
    if (
        signs_in
        and comparable_name(person.name) != comparable_name(wanted.name)
        and "same" not in request.form
    ):
        raise UserError("office.renamed_or_another", name=person.name)


def _get_person(request: PageRequest, context: SessionContext) -> Person:
    person = context.meeting.people.get(request.path["person"])
    if person is None:
        raise UserError("unknown_person")
    return person


def render_people(
    request: PageRequest, context: SessionContext, error: UserError | None = None
) -> Response:
    asked, kind = request.query.get("q", "").strip()[:60], request.query.get("kind", "")
    kind = kind if kind in rules.KINDS else "everybody"
    known = {account.person: account for account in accounts.list_accounts(request.site.auth)}
    schedule = request.site.sessions.schedule()
    only = request.query.get("person", "")
    listed = [
        candidate
        for candidate in rules.listed(context.meeting, asked, kind)
        if only in ("", candidate.id)
    ]
    issuable = {
        person.id
        for person in listed
        if context.roles & CARD_ISSUERS
        and person.id in known
        and not known[person.id].closed
        and rules.gets_card(context.meeting, person)
    }
    return render(
        request,
        "people/list.html",
        held=context,
        page="people",
        refusal=error,
        people=listed,
        ended={
            person.id: schedule.ended(person.id, context.number, known[person.id].standing)
            for person in listed
            if person.id in known and context.meeting.session.stage is not Stage.CLOSED
        },
        issuable=issuable,
        ticked={person for person in issuable if only or not has_card_and_pin(known, person)},
        what=request.form.get("what", "both"),
        adding=request.user.path.endswith("/people"),
        remote_rooms=rules.remote_rooms(context.meeting),
        about_rooms="rooms" in request.query or request.user.path.endswith("/remote-rooms"),
        room_name=request.form.get("room_name", ""),
        unlisted=_unlisted_clerks(request, context).values(),
        asked=asked,
        sections=load_sections(request, Slot.PEOPLE, f"session:{context.number}"),
        kind=kind,
        kinds=rules.KINDS,
        accounts=known,
        person=None,
        **_choices(request, context, None),
    )


def _render_person(
    request: PageRequest, context: SessionContext, person: Person, error: UserError | None = None
) -> Response:
    accounted = {account.person: account for account in accounts.list_accounts(request.site.auth)}
    return render(
        request,
        "people/person.html",
        held=context,
        page="people",
        refusal=error,
        person=person,
        account=accounted.get(person.id),
        seen=fingerprint_of(person),
        saved="saved" in request.query,
        presides=[
            room.name for room in context.meeting.rooms.values() if room.presiding == person.id
        ],
        **_choices(request, context, person),
    )


def _choices(
    request: PageRequest, context: SessionContext, person: Person | None
) -> dict[str, object]:
    meeting = context.meeting
    shown_person = person
    if request.form and "name" in request.form:
        shown_person = rules.parse_person_form(
            request.form, request.form_lists.get("role", []), person
        )
    return {
        "written": shown_person,
        "given": rules.GIVEN,
        "staff": STAFF,
        "administrator": Role.ADMINISTRATOR in context.roles,
        "groups": [(group.id, group.name) for group in meeting.groups.values()],
        "rooms": [(room.id, room.name) for room in meeting.rooms.values() if not room.aside],
        "seats": [(seat, seat) for seat in rules.free_seats(meeting, person)],
        "delegates": [
            (delegate.id, f"{delegate.name} ({delegate.id})")
            for delegate in rules.listed(meeting, "", "delegates")
        ],
        "open": has_begun(meeting),
    }

"""Sign-in pages: delegates use a number or card and a PIN, staff a password."""

from contextlib import suppress
from functools import partial
from typing import Any

from sqlalchemy.exc import DBAPIError
from starlette.responses import Response
from starlette.routing import Route

from hub.auth import accounts, devices, first_run, forms, rights, sessions, sign_in
from hub.auth.audit import ActingUser
from hub.auth.service import Door
from hub.auth.sessions import NewSession
from hub.errors import UserError
from hub.meeting.sitting.hours import clock_shape
from hub.meeting.sitting.namesakes import with_apart
from hub.web import desks, users
from hub.web.check_in import check_in_if_asked, offer_for
from hub.web.meetings import meeting_now_path
from hub.web.requests import PageRequest, get_endpoint, post_endpoint

CALLER = "caller"


def home(request: PageRequest) -> Response:
    """Redirect to the user's home page."""
    if request.user.session is None:
        return request.redirect("/sign-in")
    return request.redirect(meeting_now_path(request) or desks.home_path(request))


def index(request: PageRequest) -> Response:
    """Ask for the delegate's number, or directly for the PIN on a tablet bound to a seat."""
    auth = request.site.auth
    device_id = request.user.visit.device
    devices.record_seen(auth, request.user.visit, request.now)
    bound = devices.bound_to(auth, device_id)
    if bound is None or "other" in request.query:
        return _render_number_form(request)
    name = accounts.find(auth, bound).name
    return _render_pin_form(
        request,
        bound,
        name,
        without_pin=not sign_in.needs_pin(auth, request.user.visit, request.now),
    )


def submit_number(request: PageRequest) -> Response:
    """Look up a delegate's number or card, and ask for the PIN."""
    try:
        caller = sign_in.identify(
            request.site.auth, request.form.get("number", ""), request.user.visit, request.now
        )
    except UserError as error:
        return _render_number_form(request, _explained(request, error))
    return _render_pin_form(request, caller.person, caller.name)


def _explained(request: PageRequest, error: UserError) -> UserError:
    """Tell a former delegate why their card is no longer known. The day is public."""
    if error.reason != "doors.no_such_number":
        return error
    with request.site.auth.engine.connect() as connection:
        row = accounts.row_by_identifier(connection, request.form.get("number", ""))
    leaver = row and row["closed"] and row["pin"] and request.site.leaver_refusal(row["person"])
    return leaver or error


def submit_pin(request: PageRequest) -> Response:
    """Check the PIN and sign in."""
    auth = request.site.auth
    person = forms.decrypt_field(auth.key, CALLER, request.form.get("caller", ""), request.now)
    try:
        entered_pin = request.form.get("pin", "")
        leads = desks.is_leader(request, person)
        new_session = sign_in.by_pin(
            auth, person, entered_pin, request.user.visit, request.now, leads=leads
        )
    except UserError as error:
        return _render_pin_form(request, person, accounts.find(auth, person).name, error)
    return complete_sign_in(request, new_session, by_card=True)


def submit_seat(request: PageRequest) -> Response:
    """Sign in without a PIN on a tablet bound to the delegate's seat."""
    auth = request.site.auth
    person = forms.decrypt_field(auth.key, CALLER, request.form.get("caller", ""), request.now)
    return complete_sign_in(
        request, sign_in.by_seat(auth, person, request.user.visit, request.now), by_card=True
    )


def staff_form(request: PageRequest) -> Response:
    """Show the staff form, and register the device whose short id it displays."""
    with suppress(DBAPIError):  # a full disk must not hide the page
        devices.record_seen(request.site.auth, request.user.visit, request.now)
    return render_staff_form(request)


def submit_password(request: PageRequest) -> Response:
    """Check user name, password and TOTP code, and sign in."""
    login, secret, code = (request.form.get(name, "") for name in ("login", "password", "code"))
    try:
        new_session = sign_in.by_password(
            request.site.auth,
            login,
            secret,
            code,
            request.user.visit,
            request.now,
            is_exempt=partial(users.is_exempt, request.site),
        )
    except UserError as error:
        return render_staff_form(request, login, error)
    return complete_staff_sign_in(request, new_session)


def complete_staff_sign_in(request: PageRequest, new_session: NewSession) -> Response:
    """Complete a sign-in by password or single sign-on, and sign out another person's seat."""
    acting_user = ActingUser(new_session.session.person, request.user.visit.address)
    sessions.revoke_other_seats(request.site.auth, new_session.session, acting_user, request.now)
    return complete_sign_in(request, new_session)


def complete_sign_in(
    request: PageRequest, new_session: NewSession, *, by_card: bool = False
) -> Response:
    """Set the session's cookies, restore the user's preferences and redirect."""
    users.set_session_cookie(request.site, request.user, new_session)
    if by_card:
        check_in_if_asked(request, new_session.session)
    if rights.is_only_room_operator(request.user.roles):
        # Otherwise the tablet page would open as the seat's previous user.
        users.clear_session_cookie(request.site, request.user, Door.SEAT)
    if not new_session.session.is_display:
        account = accounts.find(request.site.auth, new_session.session.person)
        users.set_preference_cookies(request.user, account.language, account.theme)
    if next_path := users.pop_next_path(request.site, request.user) or meeting_now_path(request):
        return request.redirect(next_path)
    if by_card and desks.needs_desk(request):
        return request.redirect(desks.INSTRUCTIONS_PATH)
    path = desks.home_path(request)
    return request.redirect(first_run.BACKUPS if _sheet_comes_first(request, path) else path)


def _sheet_comes_first(request: PageRequest, home_path: str) -> bool:
    """Return whether to lead an administrator to the recovery sheet. A desk in use goes first."""
    site = request.site
    session = site.sessions.current()
    if home_path.startswith("/desk") and session and site.sessions.schedule().is_today(session):
        return False
    return (
        first_run.BACKUPS in site.pages.rules
        and first_run.must_be_led_to_sheet(site.auth, request.user.roles)
        and not site.at_hand().demonstration
    )


def _render_number_form(request: PageRequest, error: UserError | None = None) -> Response:
    status = 400 if error else 200
    return request.render(
        "sign_in.html",
        status,
        refusal=error,
        mark=_device_short_id(request),
        desk=desks.is_desk(request),
    )


def _render_pin_form(
    request: PageRequest,
    person: str,
    name: str,
    error: UserError | None = None,
    *,
    without_pin: bool = False,
) -> Response:
    return request.render(
        "pin.html",
        400 if error else 200,
        **pin_form_values(request, person, name, error),
        without=without_pin,
        desk=not without_pin and desks.is_desk(request) and desks.is_leader(request, person),
    )


def pin_form_values(
    request: PageRequest, person: str, name: str, error: UserError | None
) -> dict[str, Any]:
    """Return what every page that asks for a PIN shows."""
    offer = offer_for(request, person)
    return {
        "refusal": error,
        "mark": _device_short_id(request),
        "caller": forms.encrypt_field(request.site.auth.key, CALLER, person, request.now),
        "name": with_apart(request.site.council_session(), person, name),
        "check_in": offer,
        "ticked": "check_in" in request.form if error else offer and offer.ticked,
    }


def render_staff_form(
    request: PageRequest, login: str = "", error: UserError | None = None
) -> Response:
    status = 400 if error else 200
    session = request.site.sessions.current()
    clock_warning = session is not None and clock_shape(request.site.sessions.meetings()[session])
    return request.render(
        "staff.html",
        status,
        refusal=error,
        mark=_device_short_id(request),
        login=login,
        hour=request.now,
        amiss=clock_warning,
    )


def _device_short_id(request: PageRequest) -> str:
    return devices.short_id(request.user.visit.device)


ROUTES = [
    Route("/", get_endpoint(home)),
    Route("/sign-in", get_endpoint(index)),
    Route("/sign-in/number", post_endpoint(submit_number), methods=["POST"]),
    Route("/sign-in/pin", post_endpoint(submit_pin), methods=["POST"]),
    Route("/sign-in/seat", post_endpoint(submit_seat), methods=["POST"]),
    Route("/sign-in/staff", get_endpoint(staff_form), methods=["GET"]),
    Route("/sign-in/staff", post_endpoint(submit_password), methods=["POST"]),
]

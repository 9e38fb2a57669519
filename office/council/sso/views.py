"""Send the browser to the provider, and sign in or link an account when it returns."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from threading import BoundedSemaphore
from typing import TYPE_CHECKING
from urllib.parse import urlencode

from starlette.responses import Response

from hub.auth import identities, policy, rights, sessions
from hub.auth.identities import CodeRequired, Identity
from hub.auth.limits import address_key
from hub.errors import UserError
from hub.settings import Settings
from hub.web.desks import is_desk
from hub.web.requests import RATE_LIMIT_REASONS, PageRequest
from hub.web.sign_in import complete_staff_sign_in, render_staff_form
from hub.web.users import is_exempt
from office.council.accounts.reauthentication import reauthenticated
from office.council.sso import attempts
from office.council.sso.urls import CODE, FINISH, issuer_of, redirect_uri
from office.kit.connections import ServiceError, current_settings, record_error, record_success
from office.kit.rendering import render
from office.kit.slice import Handler

if TYPE_CHECKING:
    from office.council.sso.provider import Provider

CONNECTION = "sso"
# A silent provider must not take the threads that local sign-in needs.
MAX_WAITING = 12
_waiting = BoundedSemaphore(MAX_WAITING)


def or_password_form(handler: Handler) -> Handler:
    """Wrap a handler so that a failed sign-in shows the password form with the error."""

    def wrapper(request: PageRequest) -> Response:
        try:
            return handler(request)
        except UserError as error:
            if request.user.session:
                raise
            return render_staff_form(request, error=error)

    return wrapper


@or_password_form
def start(request: PageRequest) -> Response:
    return _send_to_provider(request, None)


def link(request: PageRequest) -> Response:
    _require_staff(request)
    return reauthenticated(lambda confirmed: _send_to_provider(confirmed, confirmed.session.id))(
        request
    )


def unlink(request: PageRequest) -> Response:
    _require_staff(request)
    must_confirm = request.site.auth.settings.has_security_level
    return reauthenticated(_unlink)(request) if must_confirm else _unlink(request)


def _unlink(request: PageRequest) -> Response:
    identities.unlink(request.site.auth, request.session.person, request.acting_user, request.now)
    return request.redirect("/sign-in/staff" if request.session.by_sso else "/account")


def callback(request: PageRequest) -> Response:
    """Forward the provider's answer to `finish` from a page of our own.

    A request that comes from the provider's site has no SameSite cookies.
    """
    request.user.cookies.clear()  # a new device cookie would replace the one that was not sent
    return _forward(request, f"{FINISH}?{urlencode(request.query)}")


@or_password_form
def finish(request: PageRequest) -> Response:
    auth = request.site.auth
    settings = _settings(request)
    attempt = attempts.find(request, issuer_of(settings), verified=False)
    if error := request.query.get("error"):
        # Only the code is shown: anybody can write this address.
        raise UserError("sso.declined", code=error if re.fullmatch("[a-z_]{1,40}", error) else "?")
    with _connect(request, settings) as provider:
        if not attempts.end(request):
            raise UserError("sso.expired")
        fresh = _must_ask_again(request, settings, linking=bool(attempt.session))
        asked_at = attempt.expires_at - attempts.LIFETIME if fresh else None
        identity, multi_factor = provider.redeem(auth.key, request.query, request.now, asked_at)
    record_success(request.site.office, CONNECTION, request.now)
    if attempt.session:
        return _finish_linking(request, attempt.session, identity)
    try:
        new_session = identities.authenticate(
            auth,
            identity,
            request.user.visit,
            request.now,
            multi_factor=multi_factor,
            is_exempt=partial(is_exempt, request.site),
        )
    except CodeRequired:
        state = attempts.begin(request, identity.issuer, subject=identity.subject)
        return request.redirect(f"{CODE}?state={state}")
    return complete_staff_sign_in(request, new_session)


@or_password_form
def code_form(request: PageRequest) -> Response:
    _verified_identity(request)
    return _render_code_form(request, 200)


@or_password_form
def submit_code(request: PageRequest) -> Response:
    identity = _verified_identity(request)
    code = request.form.get("code", "")
    try:
        new_session = identities.authenticate(
            request.site.auth,
            identity,
            request.user.visit,
            request.now,
            code=code,
            is_exempt=partial(is_exempt, request.site),
        )
    except UserError as error:
        return _render_code_form(request, 429 if error.reason in RATE_LIMIT_REASONS else 400, error)
    attempts.end(request)
    return complete_staff_sign_in(request, new_session)


def _send_to_provider(request: PageRequest, linking_session: str | None) -> Response:
    settings = _settings(request)
    fresh = _must_ask_again(request, settings, linking=linking_session is not None)
    with _connect(request, settings) as provider:
        state = attempts.begin(request, issuer_of(settings), session=linking_session)
        url = provider.authorization_url(request.site.auth.key, state, fresh=fresh)
    return _forward(request, url)  # `form-action` forbids a redirect to another site


def _must_ask_again(request: PageRequest, settings: Settings, *, linking: bool) -> bool:
    """Return whether the provider must check the credentials anew.

    Its own session will not do where another person may be at the machine by now.
    """
    return (
        linking
        or policy.requires_fresh_sign_on(settings)
        or is_desk(request)
        or identities.has_ended_on(request.site.auth, request.user.visit.device)
    )


def _finish_linking(request: PageRequest, session_id: str, identity: Identity) -> Response:
    """Link the identity with the user's account, if the sign-in that asked is still active."""
    auth = request.site.auth
    current = request.user.session
    # Read again: the session may have been ended while the provider was asked.
    active = sessions.of_person(auth, current.person, request.now) if current else []
    if session_id not in {session.id for session in active}:
        raise UserError("sso.expired")
    identities.link(auth, request.session.person, identity, request.acting_user, request.now)
    return request.redirect("/account")


@contextmanager
def _connect(request: PageRequest, settings: Settings) -> Iterator[Provider]:
    """Yield the provider. Only the administrator learns the details of its errors."""
    from office.council.sso.provider import Provider  # slow to import

    if not request.site.auth.addresses.take(address_key(request.user.address), request.now):
        raise UserError("doors.too_many")
    if not _waiting.acquire(blocking=False):
        raise UserError("doors.busy")
    try:
        yield Provider(settings, redirect_uri(settings, request.user.host))
    except ServiceError as error:
        record_error(request.site.office, CONNECTION, request.now, error)
        raise UserError("sso.unavailable") from None
    finally:
        _waiting.release()


def _settings(request: PageRequest) -> Settings:
    """Return the current settings. Refuse if single sign-on is not set up."""
    settings = current_settings(request.site.office, request.site.auth.settings)
    if not settings.has_sso:
        raise UserError("sso.off")
    return settings


def _require_staff(request: PageRequest) -> None:
    """Refuse a sign-in by PIN or by a room's link. It must not lead to a full staff sign-in."""
    if not rights.grants_posts(request.session):
        raise UserError("doors.not_allowed")


def _verified_identity(request: PageRequest) -> Identity:
    """Return the identity of the attempt that only lacks its TOTP code. Refuse if there is none."""
    attempt = attempts.find(request, issuer_of(_settings(request)), verified=True)
    assert attempt.subject is not None  # it is verified
    return Identity(attempt.issuer, attempt.subject)


def _render_code_form(
    request: PageRequest, status: int, error: UserError | None = None
) -> Response:
    action = f"{CODE}?state={request.query['state']}"
    return render(request, "sso/code.html", status, refusal=error, action=action)


def _forward(request: PageRequest, url: str) -> Response:
    return request.render("again.html", target=url)

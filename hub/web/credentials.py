"""The pages on which staff change their own password or phone."""

from starlette.responses import Response
from starlette.routing import Route

from hub.auth import accounts, credentials, links, rights, totp
from hub.auth.accounts import Account
from hub.auth.credentials import Proof
from hub.errors import UserError
from hub.web.links import enrolment_context, password_context, read_new_password, read_new_secret
from hub.web.requests import PageRequest, get_endpoint, post_endpoint
from hub.web.users import replace_session_cookie


def password_form(request: PageRequest) -> Response:
    return _render(request, _own_account(request))


def change_password(request: PageRequest) -> Response:
    account = _own_account(request)
    try:
        credentials.change_password(
            request.site.auth,
            request.session,
            _proof(request),
            read_new_password(request.form),
            request.user.address,
            request.now,
        )
    except UserError as error:
        return _render(request, account, error=error)
    return _changed(request, "password")


def phone_form(request: PageRequest) -> Response:
    return _render(request, _own_account(request), totp.new_secret())


def change_phone(request: PageRequest) -> Response:
    account = _own_account(request)
    secret = read_new_secret(request)
    try:
        credentials.change_phone(
            request.site.auth,
            request.session,
            _proof(request),
            links.verify_enrolment(secret, request.form.get("code", ""), request.now),
            request.user.address,
            request.now,
        )
    except UserError as error:
        return _render(request, account, secret, error)
    return _changed(request, "phone")


def _changed(request: PageRequest, what: str) -> Response:
    replace_session_cookie(request.site, request.user, request.session)
    return request.redirect(f"/account?door=desk&changed={what}")


def _own_account(request: PageRequest) -> Account:
    """Return the user's account, if it has a password and this is a staff sign-in."""
    if not rights.grants_posts(request.session):
        raise UserError("doors.change_needs_staff")
    account = accounts.find(request.site.auth, request.session.person)
    if not account.has_password:
        raise UserError("doors.no_password_yet")
    return account


def _proof(request: PageRequest) -> Proof:
    return Proof(request.form.get("old_password", ""), request.form.get("old_code", ""))


def _render(
    request: PageRequest, account: Account, secret: str = "", error: UserError | None = None
) -> Response:
    """Render the form for a new phone if there is a `secret`, and else for a new password."""
    return request.render(
        "credentials.html",
        400 if error else 200,
        refusal=error,
        account=account,
        what="phone" if secret else "password",
        expired=accounts.has_expired_password(request.site.auth, account.person, request.now),
        **password_context(request.site.auth.settings),
        **(
            enrolment_context(
                request.site.auth.key, secret, account.login, request.now, request.site.council()
            )
            if secret
            else {}
        ),
    )


ROUTES = [
    Route("/account/password", get_endpoint(password_form), methods=["GET"]),
    Route("/account/password", post_endpoint(change_password), methods=["POST"]),
    Route("/account/phone", get_endpoint(phone_form), methods=["GET"]),
    Route("/account/phone", post_endpoint(change_phone), methods=["POST"]),
]

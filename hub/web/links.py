"""Pages of sign-in and set-up links. A GET only shows the link; a POST redeems it."""

from collections.abc import Mapping
from typing import Any

import segno
from starlette.responses import Response
from starlette.routing import Route

from hub.auth import accounts, devices, first_run, forms, links, totp
from hub.auth.keys import Key
from hub.auth.links import LinkInfo, Purpose
from hub.auth.policy import password_length, policy_of
from hub.auth.unicode_forms import canonical_password
from hub.errors import UserError
from hub.meeting.people import Role
from hub.settings import Settings
from hub.web.rehearsal import join_rehearsal
from hub.web.requests import PageRequest, get_endpoint, post_endpoint
from hub.web.sign_in import complete_sign_in
from hub.web.typed_text import within

SECRET = "totp"
NAME_LENGTH = 100
MAX_PASSWORD = 200  # what the sign-in page takes


def show_link(request: PageRequest) -> Response:
    """Show whose link this is. It changes nothing, so a link preview signs nobody in."""
    token = request.path["token"]
    link = links.look_up(request.site.auth, token, request.now)
    if link.purpose is Purpose.SET_UP:
        return request.redirect(f"/set-up/{token}")
    if link.purpose is Purpose.REHEARSAL:
        return request.render("rehearsing.html", link=token)
    return request.render("link.html", found=link, link=token, wall=link.purpose is Purpose.WALL)


def redeem_link(request: PageRequest) -> Response:
    """Redeem the link and sign in."""
    auth = request.site.auth
    token = request.form.get("link", "")
    if links.look_up(auth, token, request.now).purpose is Purpose.REHEARSAL:
        return complete_sign_in(request, join_rehearsal(request, token))
    return complete_sign_in(request, links.redeem(auth, token, request.user.visit, request.now))


def set_up_form(request: PageRequest) -> Response:
    """Show the page on which a password is chosen and a phone enrolled."""
    token = request.path["token"]
    link = links.look_up(request.site.auth, token, request.now)
    if link.purpose is not Purpose.SET_UP:
        return request.redirect(f"/in/{token}")
    return _render_set_up(request, token, link, totp.new_secret())


def submit_set_up(request: PageRequest) -> Response:
    """Store the password and the TOTP secret, and sign in."""
    auth = request.site.auth
    token = request.form.get("link", "")
    link = links.look_up(auth, token, request.now)
    secret = read_new_secret(request)
    try:
        new_session = links.set_up(
            auth,
            token,
            read_new_password(request.form),
            _enrolment(request, secret),
            request.user.visit,
            request.now,
            first=_first_account(request, link),
        )
    except UserError as error:
        return _render_set_up(request, token, link, secret, error)
    return complete_sign_in(request, new_session)


def _is_first(request: PageRequest, link: LinkInfo) -> bool:
    auth = request.site.auth
    roles = accounts.standing_roles(auth, link.person)
    return roles == {Role.ADMINISTRATOR} and first_run.is_new(auth)


def _first_account(request: PageRequest, link: LinkInfo) -> first_run.FirstAccount | None:
    """Read the fields that only a new installation's administrator may send."""
    if "name" not in request.form or not _is_first(request, link):
        return None
    name = within(" ".join(request.form["name"].split()), NAME_LENGTH)
    if not name or not name.isprintable():
        raise UserError("doors.first_name_needed")
    devices.record_seen(request.site.auth, request.user.visit, request.now)
    return first_run.FirstAccount(
        name=name, clerk="clerk" in request.form, desk="desk" in request.form
    )


def read_new_secret(request: PageRequest) -> str:
    """Return the TOTP secret that `enrolment_context` put into the form."""
    sealed = request.form.get("secret", "")
    return forms.decrypt_field(request.site.auth.key, SECRET, sealed, request.now)


def read_new_password(form: Mapping[str, str]) -> str:
    """Return the password that was typed twice."""
    password = canonical_password(form.get("password", ""))
    if password != canonical_password(form.get("again", "")):
        raise UserError("doors.passwords_differ")
    if len(password) > MAX_PASSWORD:
        raise UserError("parts.too_long", count=len(password), limit=MAX_PASSWORD)
    return password


def _enrolment(request: PageRequest, secret: str) -> totp.Enrolment | None:
    """Verify the TOTP enrolment. Return None if it is optional and no code was entered."""
    code = request.form.get("code", "").strip()
    if not code and not request.site.auth.settings.totp_required:
        return None
    return links.verify_enrolment(secret, code, request.now)


def _render_set_up(
    request: PageRequest, token: str, link: LinkInfo, secret: str, error: UserError | None = None
) -> Response:
    settings = request.site.auth.settings
    return request.render(
        "set_up.html",
        400 if error else 200,
        refusal=error,
        found=link,
        first=_is_first(request, link),
        form=request.form,
        link=token,
        code_needed=settings.totp_required,
        **password_context(settings),
        **enrolment_context(
            request.site.auth.key, secret, link.login, request.now, request.site.council()
        ),
    )


def password_context(settings: Settings) -> dict[str, int]:
    """Return the rules that a form for a new password shows."""
    return {"length": password_length(settings), "kinds": policy_of(settings).password_kinds}


def enrolment_context(
    key: Key, secret: str, login: str, now: int, council: str = ""
) -> dict[str, Any]:
    """Return a new TOTP secret for a form: sealed, spelled out and as a QR code."""
    return {
        "secret": forms.encrypt_field(key, SECRET, secret, now),
        "spelled": " ".join(secret[start : start + 4] for start in range(0, len(secret), 4)),
        "picture": qr_data_uri(totp.provisioning_uri(secret, login, council, key.fingerprint[:4])),
    }


def qr_data_uri(content: str) -> str:
    """Return a QR code as a data URI."""
    code = segno.make(content, error="m", micro=False)
    return code.svg_data_uri(scale=5, border=3, dark="#000", light="#fff")


ROUTES = [
    Route("/in/{token}", get_endpoint(show_link), methods=["GET"]),
    Route("/in", post_endpoint(redeem_link), methods=["POST"]),
    Route("/set-up/{token}", get_endpoint(set_up_form), methods=["GET"]),
    Route("/set-up", post_endpoint(submit_set_up), methods=["POST"]),
]

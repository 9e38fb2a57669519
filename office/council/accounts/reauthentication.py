"""Ask for the second factor again before a handler runs, without losing the submitted form."""

from base64 import urlsafe_b64decode, urlsafe_b64encode
from urllib.parse import quote, urlencode

from msgspec import Struct, msgpack, structs
from starlette.responses import Response

from hub.auth import reauthentication
from hub.auth.keys import Key
from hub.auth.policy import policy_of
from hub.errors import UserError
from hub.web.rendering import with_cookies
from hub.web.requests import RATE_LIMIT_REASONS, PageRequest, Upload
from hub.web.users import replace_session_cookie
from office.kit.rendering import render
from office.kit.slice import Handler

PENDING = "pending_form"
MAX_KEPT_BYTES = 4 << 20  # larger uploads must be chosen again


class PendingForm(Struct, frozen=True):
    """The interrupted request. It travels encrypted, because it may hold a password or a key."""

    fields: dict[str, list[str]]
    uploads: tuple[Upload, ...]


def reauthenticated(handler: Handler) -> Handler:
    """Wrap a handler so that it first asks for the second factor again.

    The answer is posted to the same URL, so wrap the page's POST handler too.
    """

    def guarded(request: PageRequest) -> Response:
        if PENDING in request.form:
            return _resume(request, handler)
        if is_confirmed(request):
            return handler(request)
        size = sum(len(upload.content) for upload in request.uploads)
        uploads = request.uploads if size <= MAX_KEPT_BYTES else ()
        return _ask(request, PendingForm(request.form_lists, uploads))

    return guarded


def is_confirmed(request: PageRequest) -> bool:
    """Return whether the user need not be asked. A demonstration's accounts have no secrets."""
    auth = request.site.auth
    if reauthentication.is_recent(auth, request.session, request.now):
        return True
    return (
        request.site.at_hand().demonstration
        and not auth.settings.totp_required
        and reauthentication.factor_of(auth, request.session.person) == "none"
    )


def _resume(request: PageRequest, handler: Handler) -> Response:
    """Check the submitted answer, and then continue the interrupted request."""
    try:
        content = _key(request).unseal(urlsafe_b64decode(request.form[PENDING]))
    except ValueError:
        raise UserError("doors.form_expired") from None
    pending = msgpack.decode(content, type=PendingForm)
    if is_confirmed(request):
        return _continue(request, handler, pending)
    site, user, answer = request.site, request.user, request.form.get("answer", "")
    try:
        reauthentication.verify(site.auth, request.session, answer, user.address, request.now)
    except UserError as error:
        return _ask(request, pending, error)
    replace_session_cookie(site, user, request.session)
    response = _continue(request, handler, pending)
    return response if "set-cookie" in response.headers else with_cookies(site, user, response)


def _continue(request: PageRequest, handler: Handler, pending: PendingForm) -> Response:
    """Run the handler with the interrupted form. Without one, redirect to the same URL."""
    if not pending.fields:
        return request.redirect(_url(request))
    form = {name: values[-1] for name, values in pending.fields.items()}
    return handler(
        structs.replace(request, form=form, form_lists=pending.fields, uploads=pending.uploads)
    )


def _ask(request: PageRequest, pending: PendingForm, error: UserError | None = None) -> Response:
    """Show the page that asks for the second factor, with the interrupted form sealed in it."""
    status = 200
    if error:
        status = 429 if error.reason in RATE_LIMIT_REASONS else 400
    return render(
        request,
        "accounts/reauthenticate.html",
        status,
        refusal=error,
        action=_url(request),
        factor=reauthentication.factor_of(request.site.auth, request.session.person),
        minutes=policy_of(request.site.auth.settings).admin_confirm_minutes,
        has_form=bool(pending.fields),
        has_files=bool(pending.uploads),
        pending=urlsafe_b64encode(_key(request).seal(msgpack.encode(pending))).decode(),
    )


def _key(request: PageRequest) -> Key:
    """Return the key of one person, browser and page. It outlasts a sign-in that went idle."""
    session = request.session
    scope = f"{session.person} {session.device} {request.user.path}"
    return request.site.auth.key.derive(PENDING, scope.encode())


def _url(request: PageRequest) -> str:
    return f"{quote(request.user.path)}?{urlencode(request.query)}".removesuffix("?")

"""Lets a council's only administrator back in, with the recovery sheet at the server itself."""

from hmac import compare_digest

from starlette.responses import Response

from hub.addresses import LOOPBACK, lan_addresses
from hub.auth import links, recovery, shared_recovery
from hub.auth.audit import sheet_holder
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.rendering import render


def show(request: PageRequest, error: UserError | None = None) -> Response:
    return render(
        request,
        "backups/reset.html",
        refusal=error,
        at_server=_is_at_server(request),
        form=request.form,
    )


def submit(request: PageRequest) -> Response:
    try:
        person, code = _authenticate(request)
    except UserError as error:
        return show(request, error)
    acting_user = sheet_holder(recovery.sheet_number(code), request.user.address)
    token = links.issue(request.site.auth, person, links.Purpose.SET_UP, acting_user, request.now)
    return request.redirect(f"/set-up/{token}")


def _authenticate(request: PageRequest) -> tuple[str, str]:
    """Check the form, and return the administrator's id and the sheet's code.

    The code has 120 random bits, so attempts need no limit.
    """
    auth = request.site.auth
    if not _is_at_server(request):
        raise UserError("backups.reset_elsewhere")
    code = recovery.parse_code(request.form.get("code", ""))
    if not compare_digest(code, shared_recovery.read_state(auth.settings, auth.engine).code):
        raise UserError("backups.reset_other_sheet")
    administrators = links.administrators(auth)
    login = request.form.get("login", "").strip().casefold()
    if login not in administrators:
        raise UserError("backups.reset_whom", logins=", ".join(administrators))
    return administrators[login], code


def _is_at_server(request: PageRequest) -> bool:
    """Return whether the request comes from the server's own machine.

    Whoever is there also has the backup disk. Behind a proxy the answer is always no, since every
    visitor may look local.
    """
    if request.site.auth.settings.behind_proxy:
        return False
    return request.user.address in (*LOOPBACK, *lan_addresses())

"""The page of the certificate authorities that are trusted for signatures.

Its libraries are slow to load, so the handlers import them.
"""

from starlette.responses import Response

from hub.catalogue.errors import describe_os_error
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.administration.admin.log import log_action
from office.administration.admin.pages import PATH, is_open_demonstration
from office.administration.admin.uploads import MAX_BYTES, uploaded_files
from office.kit.rendering import render


def show(request: PageRequest, error: UserError | None = None) -> Response:
    from office.administration.admin import authorities

    return render(
        request,
        "admin/authorities.html",
        refusal=error,
        authorities=authorities.list_trusted(request.site.auth.settings.signing_roots_dir),
        today=request.today,
        saved="saved" in request.query,
    )


def change(request: PageRequest) -> Response:
    try:
        if request.site.auth.settings.signing_roots_at:
            raise UserError("admin.authorities_fixed")
        if "confirmed" in request.form and is_open_demonstration(request):
            raise UserError("admin.open_demonstration")
        return _remove(request) if "remove" in request.form else _add(request)
    except UserError as error:
        return show(request, error)
    except OSError as error:
        why = describe_os_error(request.user.language, error)
        return show(request, UserError("admin.not_written", why=why))


def _add(request: PageRequest) -> Response:
    from office.administration.admin import authorities

    folder = request.site.auth.settings.signing_roots_dir
    confirmed = request.form.get("confirmed", "")[: 2 * MAX_BYTES]
    found = authorities.parse(
        [("PEM", confirmed.encode())] if confirmed else uploaded_files(request)
    )
    trusted = authorities.list_trusted(folder)
    new = [authority for authority in found if authority not in trusted]
    if not new:
        raise UserError("admin.already_trusted")
    if not confirmed:
        return render(
            request, "admin/authority.html", authorities=new, action="trust", today=request.today
        )
    for authority in new:
        authorities.add(folder, authority)
        log_action(
            request, "admin.authority_added", authority.name, fingerprint=authority.fingerprint
        )
    return request.redirect(f"{PATH}/authorities?saved")


def _remove(request: PageRequest) -> Response:
    from office.administration.admin import authorities

    folder = request.site.auth.settings.signing_roots_dir
    trusted = authorities.list_trusted(folder)
    chosen = [entry for entry in trusted if entry.fingerprint == request.form["remove"]]
    if not chosen:
        raise UserError("admin.authority_gone")
    if "confirmed" not in request.form:
        return render(
            request,
            "admin/authority.html",
            authorities=chosen,
            action="distrust",
            today=request.today,
        )
    authority = chosen[0]
    authorities.remove(folder, authority)
    log_action(
        request, "admin.authority_removed", authority.name, fingerprint=authority.fingerprint
    )
    return request.redirect(f"{PATH}/authorities?saved")

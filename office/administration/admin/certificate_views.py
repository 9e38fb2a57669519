"""The server's certificate: see it, renew it, install another, and go back.

Each handler imports what needs `cryptography`, which the worker and a hub behind a proxy can spare.
"""

from datetime import UTC, datetime
from pathlib import Path
from tempfile import TemporaryDirectory
from urllib.parse import urlsplit

from starlette.responses import Response

from hub.auth.keys import BadKey, write_private
from hub.catalogue.errors import describe_os_error
from hub.errors import UserError
from hub.web.links import qr_data_uri
from hub.web.requests import PageRequest
from office.administration.admin.log import log_action
from office.administration.admin.pages import PATH, is_sitting, refuse_on_province_server
from office.administration.admin.uploads import uploaded_files
from office.kit.processes import apart
from office.kit.rendering import render
from office.kit.shortcuts import or_404

MAX_HOST_LENGTH = 253


def show(request: PageRequest, error: UserError | None = None) -> Response:
    from hub.auth import certificates
    from hub.auth.installed_certificate import FILE, load_installed
    from hub.auth.name_constraints import beyond_local, subtrees_of
    from office.administration.admin.server_certificate import summarize

    refuse_on_province_server(request, "admin.province_certificate")
    settings = request.site.auth.settings
    folder, now = settings.keys_dir, datetime.now(UTC)
    authority = certificates.find(folder, certificates.AUTHORITY)
    subtrees = subtrees_of(authority) if authority else None
    installed = load_installed(folder)
    link = f"{request.origin}/certificate"
    return render(
        request,
        "admin/certificate.html",
        refusal=error,
        summarize=summarize,
        server=certificates.find(folder, certificates.SERVER),
        authority=authority,
        is_constrained=subtrees is not None,
        own_hosts=beyond_local(subtrees),
        uncovered=certificates.uncovered(folder, settings.allowed_origins.names, now),
        installed=installed,
        has_file=(folder / FILE).exists(),
        in_use=installed and installed.is_valid(now),
        link=link,
        picture=qr_data_uri(link),
        host=request.form.get("host", ""),
        saved="saved" in request.query,
    )


def change(request: PageRequest) -> Response:
    refuse_on_province_server(request, "admin.province_certificate")
    actions = {"renew": _renew, "install": _install, "remove": _remove}
    action = or_404(actions.get(request.form.get("action", "")))
    try:
        if not request.site.auth.settings.own_certificate:
            raise UserError("doors.no_certificate")
        action(request)
    except UserError as error:
        return show(request, error)
    except OSError as error:
        why = describe_os_error(request.user.language, error)
        return show(request, UserError("admin.not_written", why=why))
    return request.redirect(f"{PATH}/certificate?saved")


def _renew(request: PageRequest) -> None:
    from hub.auth import certificates

    settings = request.site.auth.settings
    try:
        pair = certificates.renew(
            settings.keys_dir, settings.allowed_origins.names, datetime.now(UTC)
        )
    except BadKey:
        raise UserError("admin.key_missing") from None
    fingerprint = certificates.fingerprint(pair.certificate)
    log_action(request, "admin.certificate_renewed", fingerprint=fingerprint)


def _install(request: PageRequest) -> None:
    from hub.auth.installed_certificate import FILE, load_installed
    from office.administration.admin.server_certificate import Addresses, build_file, summarize

    _refuse_during_sitting(request)
    settings = request.site.auth.settings
    typed = request.form.get("host", "").strip().lower().removeprefix("https://").rstrip("/")
    addresses = Addresses(
        current=[
            urlsplit(url).hostname or "" for url in (*settings.public_origins, settings.portal_url)
        ],
        typed=typed.partition(":")[0][:MAX_HOST_LENGTH],
        fixed=bool(settings.origins),
    )
    password = request.form.get("password", "")
    content = apart(bytes, build_file, uploaded_files(request), password, addresses)
    with TemporaryDirectory(dir=settings.keys_dir) as trial:
        write_private(Path(trial, FILE), content)
        installed = load_installed(Path(trial))
    if installed is None:
        raise UserError("admin.certificate_unusable")
    write_private(settings.keys_dir / FILE, content)
    fingerprint = summarize(installed.chain[0]).fingerprint
    log_action(
        request, "admin.certificate_installed", ", ".join(installed.hosts), fingerprint=fingerprint
    )


def _refuse_during_sitting(request: PageRequest) -> None:
    """Raise a `UserError` during a sitting.

    A tablet that does not trust the new issuer could not reconnect.
    """
    if is_sitting(request):
        raise UserError("admin.certificate_in_sitting")


def _remove(request: PageRequest) -> None:
    from hub.auth.installed_certificate import FILE

    file = request.site.auth.settings.keys_dir / FILE
    if file.exists():
        file.unlink()
        log_action(request, "admin.certificate_removed")

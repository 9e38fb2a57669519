"""The page on which the holder of the first set-up link, or an administrator, restores a backup.

Nothing is replaced until the user confirms it.
"""

import os
import signal
from threading import Lock, Timer

from starlette.responses import Response

from hub.auth import links, recovery
from hub.auth.audit import sheet_holder
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.administration.admin.backups import restoring
from office.administration.admin.pages import is_open_demonstration, refuse_on_province_server
from office.kit.jobs.display import in_language
from office.kit.rendering import render

STOP_SECONDS = 5.0  # the browser still has to fetch the last page's styles
_finishing = Lock()


def show(request: PageRequest) -> Response:
    _authorize(request)
    preparation = restoring.current(request.site.auth.settings)
    if preparation is None or "again" in request.query:
        return _render_form(request)
    running = preparation.is_alive()
    if error := preparation.error:
        values = in_language(error.values, request.user.language)
        return _render_form(request, UserError(error.reason, **values))
    return render(request, "backups/restoring.html", preparation=preparation, running=running)


def submit(request: PageRequest) -> Response:
    _authorize(request)
    if "confirm" in request.form:
        return _finish(request)
    settings = request.site.auth.settings
    wanted = request.form.get("backup", "")
    sources = [source for source in restoring.find_sources(settings) if wanted in ("", source.id)]
    try:
        code = recovery.parse_code(request.form.get("code", ""))
        source, key_files = restoring.unlock(sources, code)
    except UserError as error:
        return _render_form(request, error)
    # Whoever is signed in has an account of this PC, whose id is somebody else's in the backup.
    holder = sheet_holder(recovery.sheet_number(code), request.user.address)
    seals = recovery.damaged_seals(source.path.parent, code)
    restoring.start(settings, restoring.Preparation(settings, source, key_files, holder, seals))
    return request.redirect(request.user.path)


def _finish(request: PageRequest) -> Response:
    """Confirm the prepared backup.

    The hub stops after the response. `serve` then starts again with the restored record.
    """
    preparation = restoring.current(request.site.auth.settings)
    if not (
        preparation and preparation.counts and preparation.source.id == request.form["confirm"]
    ):
        return request.redirect(request.user.path)
    with _finishing:
        preparation.issue_set_up_link(request.site.auth, request.form.get("reset", ""), request.now)
        preparation.confirm(replace_accounts="token" not in request.path)
    Timer(STOP_SECONDS, os.kill, (os.getpid(), signal.SIGTERM)).start()
    return render(request, "backups/restored.html", link=preparation.set_up_token)


def _authorize(request: PageRequest) -> None:
    """Raise a `UserError` unless this request may restore a backup.

    An administrator may while the installation has no sessions or office work. The holder of the
    first set-up link may while it has no passwords either.
    """
    refuse_on_province_server(request, "backups.province_no_restore")
    auth = request.site.auth
    if "token" not in request.path:  # this route admits administrators only
        if is_open_demonstration(request):
            raise UserError("backups.demonstration")
        if not restoring.is_empty(auth.settings, ignore_accounts=True):
            raise UserError("backups.in_use")
        return
    link = links.look_up(auth, request.path["token"], request.now)
    if link.purpose is not links.Purpose.SET_UP or link.person != links.FIRST_ADMINISTRATOR:
        raise UserError("doors.link_ended")
    if not restoring.is_empty(auth.settings):
        raise UserError("backups.not_empty")


def _render_form(request: PageRequest, error: UserError | None = None) -> Response:
    return render(
        request,
        "backups/restore.html",
        refusal=error,
        sources=restoring.find_sources(request.site.auth.settings),
        unreadable=restoring.unreadable_folders(request.site.auth.settings),
        form=request.form,
        link=request.path.get("token"),
    )

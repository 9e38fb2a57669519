"""Shows the models, and starts their download, upload, export and removal."""

from typing import Any

from sqlalchemy import Select, select
from starlette.responses import Response

from db.engine import write
from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.web.download import download, safe_name
from hub.web.requests import PageRequest
from office.administration.admin.log import log_action
from office.administration.admin.models.jobs import DOWNLOAD, RECEIVE, DownloadArgs
from office.administration.admin.pages import (
    MODELS_PATH,
    is_open_demonstration,
    refuse_on_province_server,
)
from office.council.accounts.reauthentication import is_confirmed
from office.kit.database.records import fetch_all
from office.kit.files.attachments import pending_uploads
from office.kit.files.uploads import error_response, start_upload
from office.kit.jobs import enqueue
from office.kit.jobs.display import describe
from office.kit.jobs.tables import ACTIVE, State, StoredJob, jobs
from office.kit.rendering import render
from office.text.ml_models import store
from office.text.ml_models.archive import pack
from office.text.ml_models.choices import PURPOSES, choices_for
from office.text.ml_models.files import MAX_MEGABYTES, standard_name
from office.text.ml_models.processor import require_processor
from office.text.ml_models.status import model_status


def show(request: PageRequest, error: UserError | None = None) -> Response:
    refuse_on_province_server(request, "models.province")
    return render(
        request,
        "models/index.html",
        sections=[_section(request, purpose) for purpose in PURPOSES],
        limit_mb=MAX_MEGABYTES,
        refusal=error,
    )


def _section(request: PageRequest, purpose: str) -> dict[str, object]:
    """Load what the page shows for one purpose: its jobs, status and choices.

    The jobs are read first, so a model that is installed meanwhile shows at the next refresh.
    """
    path = f"{MODELS_PATH}/{purpose}"
    unfinished, shown = pending_uploads(request, f"{path}/files")
    query = _last_download(purpose).filter_by(owner=request.session.person)
    last = fetch_all(request.db, StoredJob, query)
    shown += [describe(request, job) for job in last if job.state != State.DONE]
    return {
        "path": path,
        "jobs": shown,
        "unfinished": unfinished,
        "status": model_status(request.site.auth.settings, purpose),
        "choices": choices_for(purpose).values(),
    }


def _last_download(purpose: str) -> Select[*tuple[Any, ...]]:
    query = select(jobs).filter_by(kind=DOWNLOAD.name).order_by(jobs.c.id.desc()).limit(1)
    return query.where(jobs.c.args["purpose"].as_string() == purpose)


def change(request: PageRequest) -> Response:
    try:
        purpose = _purpose_to_change(request)
        if "discard" in request.form:
            store.remove(request.site.auth.settings, purpose, keep_installed=True)
        else:
            _start_download(request, purpose)
    except UserError as error:
        return show(request, error)
    return request.redirect(f"{MODELS_PATH}#{purpose}")


def _start_download(request: PageRequest, purpose: str) -> None:
    require_processor()
    if not (choice := choices_for(purpose).get(request.form.get("model", ""))):
        raise UserError("doors.form_expired")
    with write(request.site.office) as connection:
        if connection.execute(_last_download(purpose).where(jobs.c.state.in_(ACTIVE))).first():
            raise UserError("ml_models.busy")
        args = DownloadArgs(purpose, choice.name, choice.title)
        enqueue(connection, DOWNLOAD, args, owner=request.session.person)
    log_action(request, "models.log_download", choice.repository)


def upload(request: PageRequest) -> Response:
    """Start the upload of a model's file, if the second factor was given recently."""
    name = safe_name(request.form.get("name", ""))
    try:
        purpose = _purpose_to_change(request)
        require_processor()
        if not is_confirmed(request):
            raise UserError("models.confirm_again")
        if not (standard_name(name) or name.lower().endswith(".zip")):
            raise UserError("ml_models.not_a_model", file=name)
    except UserError as error:
        return error_response(request, error)
    response = start_upload(request, RECEIVE, {"purpose": purpose}, limit_mb=MAX_MEGABYTES)
    if response.status_code == 201:
        log_action(request, "models.log_upload", name)
    return response


def export(request: PageRequest) -> Response:
    if not (folder := store.installed_folder(request.site.auth.settings, _purpose(request))):
        raise UserError("ml_models.not_installed")
    return download(request, pack(folder), f"{folder.name}.zip")


def confirm_removal(request: PageRequest) -> Response:
    language = request.user.language
    return render(
        request,
        "office/confirm.html",
        heading=f"{text(language, 'models.remove')}?",
        act=text(language, "models.remove"),
        means=text(language, "models.remove_means"),
        about=model_status(request.site.auth.settings, _purpose(request)).title(language),
        origin=MODELS_PATH,
        asks_why=False,
        refusal=None,
    )


def remove(request: PageRequest) -> Response:
    settings = request.site.auth.settings
    purpose = _purpose_to_change(request)
    if folder := store.installed_folder(settings, purpose):
        store.remove(settings, purpose)
        log_action(request, "models.log_removed", folder.name)
    return request.redirect(MODELS_PATH)


def _purpose(request: PageRequest) -> str:
    refuse_on_province_server(request, "models.province")
    if request.path["purpose"] not in PURPOSES:
        raise NotFound
    return request.path["purpose"]


def _purpose_to_change(request: PageRequest) -> str:
    """Return the path's purpose, refusing also in an open demonstration."""
    if is_open_demonstration(request):
        raise UserError("admin.open_demonstration")
    return _purpose(request)

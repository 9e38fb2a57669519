"""The administrator's pages for the backup disk and the recovery sheet."""

from contextlib import suppress

from sqlalchemy import func, select
from starlette.responses import Response

from db.engine import write
from hub.auth import first_run, keys, recovery, shared_recovery
from hub.auth.backups import backed_up_folders
from hub.errors import UserError
from hub.record import disks, installations
from hub.web.requests import PageRequest
from office.administration.admin.backups.jobs import BACK_UP, HOURLY, MOVE, TRY_RESTORE
from office.administration.admin.backups.status import BACKUPS_PATH, RECOVERY_PATH, backup_status
from office.administration.admin.log import log_action
from office.administration.admin.pages import (
    is_open_demonstration,
    is_sitting,
    refuse_on_province_server,
)
from office.kit.database.records import fetch_all
from office.kit.jobs import JobKind, enqueue
from office.kit.jobs.display import JobSummary, describe
from office.kit.jobs.tables import State, StoredJob, jobs
from office.kit.rendering import render

SHEET_PATH = f"{RECOVERY_PATH}/sheet"


def show_backups(request: PageRequest, error: UserError | None = None) -> Response:
    auth = request.site.auth
    status = backup_status(auth.settings, auth.engine)
    code = _recovery_state(request).code
    number = recovery.sheet_number(code) if code else ""
    if auth.settings.on_province_server:
        return render(request, "backups/province.html", refusal=error, backup=status, number=number)
    return render(
        request,
        "backups/backups.html",
        refusal=error,
        backup=status,
        number=number,
        disks=[] if is_open_demonstration(request) else disks.detect_disks(auth.settings),
        jobs=_latest_jobs(request),
        has_recordings=_includes_recordings(request),
    )


def show_progress(request: PageRequest) -> Response:
    """Render only the backup's progress, without asking for the second factor.

    A backup may outlast the few minutes for which that counts.
    """
    auth = request.site.auth
    if auth.settings.on_province_server:
        return request.redirect(BACKUPS_PATH)
    status = backup_status(auth.settings, auth.engine)
    return render(request, "backups/progress.html", backup=status, jobs=_latest_jobs(request))


def update_backups(request: PageRequest) -> Response:
    """Carry out the action of the pressed button. Without one, choose a disk."""
    _refuse_in_open_demonstration(request)
    refuse_on_province_server(request, "backups.province_no_disks")
    match request.form.get("act"):
        case "back_up":
            _start(request, BACK_UP)
        case "move":
            return _start_move(request)
        case "try":
            _start(request, TRY_RESTORE)
        case "include_recordings" | "omit_recordings" as act:
            _choose_recordings(request, include=act == "include_recordings")
        case "forget":
            disks.forget_disk(request.site.auth.settings)
            log_action(request, "backups.forget")
        case _:
            return _choose_disk(request)
    return request.redirect(BACKUPS_PATH)


def _choose_disk(request: PageRequest) -> Response:
    auth = request.site.auth
    if not _recovery_state(request).encrypts:
        return show_backups(request, UserError("backups.sheet_first"))
    detected = {disk.id: disk for disk in disks.detect_disks(auth.settings)}
    disk = detected.get(request.form.get("disk", ""))
    if disk is None:
        return show_backups(request, UserError("backups.unplugged"))
    try:
        name = installations.folder_name(auth.settings, disk.mount / disks.FOLDER)
        disks.choose_disk(auth.settings, disk.mount, name)
    except OSError:
        return show_backups(request, UserError("backups.disk_failed"))
    log_action(request, "backups.choose", str(disk.mount))
    _start(request, BACK_UP)
    return request.redirect(first_run.guide_or(auth, request.user.roles, BACKUPS_PATH))


def _recovery_state(request: PageRequest) -> recovery.RecoveryState:
    return shared_recovery.read_state(request.site.auth.settings, request.site.auth.engine)


def _includes_recordings(request: PageRequest) -> bool:
    from office.administration.admin.backups import recordings  # slow to load

    return recordings.are_included(request.site.auth.settings)


def _choose_recordings(request: PageRequest, *, include: bool) -> None:
    from office.administration.admin.backups import recordings

    file = request.site.auth.settings.data_dir / recordings.OMITTED_FILE
    if include:
        file.unlink(missing_ok=True)
    else:
        keys.write_private(file, b"")
    log_action(request, "backups.include_recordings" if include else "backups.omit_recordings")


def _start_move(request: PageRequest) -> Response:
    """Start a backup for a move, unless the sheet is unprinted or a sitting is open."""
    if not _recovery_state(request).is_printed:
        return show_backups(request, UserError("backups.move_no_sheet"))
    if is_sitting(request):  # its recordings are growing, and a secret vote would be lost
        return show_backups(request, UserError("backups.move_in_sitting"))
    _start(request, MOVE)
    return request.redirect(BACKUPS_PATH)


def _start(request: PageRequest, kind: JobKind) -> None:
    """Queue a backup job, unless one of its kind is waiting, and log that."""
    if disks.chosen_disk(request.site.auth.settings) is None:
        raise UserError("backups.no_disk")
    waiting = select(jobs.c.id).filter_by(kind=kind.name, state=State.WAITING)
    with write(request.site.office) as connection:
        if connection.execute(waiting).first() is None:
            enqueue(connection, kind, owner=request.session.person)
    log_action(request, kind.name)


def _latest_jobs(request: PageRequest) -> list[JobSummary]:
    kinds = BACK_UP.name, MOVE.name, TRY_RESTORE.name
    own = jobs.c.kind.in_(kinds) & (jobs.c.owner == request.session.person)
    # Until a disk was chosen, the hourly job ended well without backing up.
    hourly = (jobs.c.periodic == HOURLY.name) & (jobs.c.state != State.DONE)
    latest = select(func.max(jobs.c.id)).where(own | hourly)
    query = select(jobs).where(jobs.c.id.in_(latest.group_by(jobs.c.kind)))
    found = fetch_all(request.db, StoredJob, query.order_by(jobs.c.id.desc()))
    return [describe(request, job) for job in found]


def make_sheet(request: PageRequest) -> Response:
    """Create the first recovery code, or replace the one that the form names.

    A form sent twice therefore replaces it only once.
    """
    _refuse_in_open_demonstration(request)
    code = _recovery_state(request).code
    if not code or request.form.get("replace") == recovery.sheet_number(code):
        with shared_recovery.changing(request.site.auth) as keys_dir:
            code = recovery.create_code(keys_dir)
        log_action(request, "backups.make_sheet", recovery.sheet_number(code))
    _save_keys(request)
    return request.redirect(SHEET_PATH)


def _save_keys(request: PageRequest) -> None:
    """Seal the keys with the current code on the chosen disk, and wherever an old code has them."""
    auth, state = request.site.auth, _recovery_state(request)
    chosen = disks.chosen_disk(auth.settings)
    plugged = chosen.folder if chosen and disks.find_plugged(auth.settings, chosen) else None
    for folder in {*backed_up_folders(auth.engine), *([plugged] if plugged else [])}:
        with suppress(OSError):  # Health says so, and the next backup tries again
            if folder == plugged or recovery.own_keys_in(folder, state):
                recovery.save_keys(auth.settings.keys_dir, folder, state=state)


def show_sheet(request: PageRequest) -> Response:
    """Show the recovery sheet for printing, and log that it was seen."""
    auth = request.site.auth
    code = _recovery_state(request).code
    if not code or is_open_demonstration(request):
        return request.redirect(BACKUPS_PATH)
    number = recovery.sheet_number(code)
    log_action(request, "backups.show_sheet", number)
    status = backup_status(auth.settings, auth.engine)
    return render(request, "backups/sheet.html", code=code, number=number, backup=status)


def confirm_sheet(request: PageRequest) -> Response:
    """Check the code that was typed from the sheet, and encrypt every backup from now on."""
    _refuse_in_open_demonstration(request)
    auth = request.site.auth
    try:
        code = recovery.parse_code(request.form.get("code", ""))
        with shared_recovery.changing(auth) as keys_dir:
            if code != recovery.read_code(keys_dir):
                raise UserError("backups.sheet_replaced")
            recovery.mark_printed(keys_dir)
            recovery.start_encrypting(keys_dir)
    except UserError as error:
        return show_backups(request, error)
    with write(auth.engine) as connection:
        shared_recovery.log_encryption(auth.settings, connection, request.acting_user, request.now)
    _save_keys(request)
    log_action(request, "backups.confirm_sheet", recovery.sheet_number(code))
    if disks.chosen_disk(auth.settings):
        _start(request, BACK_UP)
    elif not auth.settings.on_province_server:
        return request.redirect(BACKUPS_PATH)  # the step goes on with the disk
    return request.redirect(first_run.guide_or(auth, request.user.roles, BACKUPS_PATH))


def _refuse_in_open_demonstration(request: PageRequest) -> None:
    """Refuse where any visitor could act as the administrator."""
    if is_open_demonstration(request):
        raise UserError("backups.demonstration")

"""Registers the pages and jobs for backups."""

from starlette.responses import Response

from hub.auth.restores import REVIEW_PATH
from hub.web.access import ANYBODY
from hub.web.requests import PageRequest
from office.administration.admin.backups import jobs, reset_views, review_views, views
from office.administration.admin.backups.status import BACKUPS_PATH, RECOVERY_PATH
from office.administration.admin.pages import admin_page
from office.kit.roles import ADMINISTRATOR
from office.kit.shortcuts import redirect_to
from office.kit.slice import Page, Slice


def restore(request: PageRequest) -> Response:
    from office.administration.admin.backups import restore_views  # slow to load, and used once

    return restore_views.submit(request) if request.form else restore_views.show(request)


SLICE = Slice(
    pages=[
        admin_page(BACKUPS_PATH, views.show_backups, views.update_backups),
        Page(f"{BACKUPS_PATH}/progress", ADMINISTRATOR, get=views.show_progress),
        admin_page(f"{BACKUPS_PATH}/restore", restore, restore),
        admin_page(
            REVIEW_PATH, review_views.show, review_views.confirm, fields=review_views.FIELDS
        ),
        # Stored health problems link to this address.
        admin_page(RECOVERY_PATH, redirect_to(f"{BACKUPS_PATH}#recovery"), views.make_sheet),
        admin_page(views.SHEET_PATH, views.show_sheet, views.confirm_sheet),
        Page("/set-up/{token}/restore", ANYBODY, get=restore, post=restore, doors=()),
        Page("/sign-in/reset", ANYBODY, get=reset_views.show, post=reset_views.submit, doors=()),
    ],
    jobs=[jobs.HOURLY, jobs.BACK_UP, jobs.MOVE, jobs.REMOVE_UNENCRYPTED, jobs.TRY_RESTORE],
    manual="backup",
)

"""Registers the administrator's pages."""

from office.administration.admin import (
    authority_views,
    certificate_views,
    connection_views,
    mail_views,
    settings_views,
    zalo_views,
)
from office.administration.admin.pages import (
    CONNECTIONS_PATH,
    CURES,
    LABELS,
    PATH,
    SERVER_JOBS_PATH,
    SETTINGS_PATH,
    admin_page,
    first_tab,
    menu_entries,
)
from office.kit.connections import SERVICE_CONNECTIONS
from office.kit.hooks import MACRO_VALUES
from office.kit.roles import ADMINISTRATOR
from office.kit.shortcuts import redirect_to
from office.kit.slice import Page, Slice

SLICE = Slice(
    pages=[
        Page(PATH, ADMINISTRATOR, get=first_tab),
        # Stored health problems link to this address.
        admin_page(CONNECTIONS_PATH, redirect_to(f"{SETTINGS_PATH}#connections")),
        admin_page(f"{CONNECTIONS_PATH}/{{group}}", connection_views.edit, connection_views.edit),
        admin_page(f"{CONNECTIONS_PATH}/mail", mail_views.show, mail_views.save),
        Page(zalo_views.CALLBACK, ADMINISTRATOR, get=zalo_views.callback),
        admin_page(f"{zalo_views.PATH}/disconnect", post=zalo_views.disconnect),
        admin_page(f"{zalo_views.PATH}/resend", post=zalo_views.resend),
        admin_page(f"{PATH}/mail", mail_views.show, mail_views.save),
        admin_page(f"{PATH}/authorities", authority_views.show, authority_views.change, file=True),
        admin_page(
            f"{PATH}/certificate", certificate_views.show, certificate_views.change, file=True
        ),
        admin_page(SETTINGS_PATH, settings_views.index, settings_views.index),
        admin_page(f"{PATH}/settings/{{group}}", settings_views.edit, settings_views.edit),
    ],
    entries=list(menu_entries()),
    hooks=[
        SERVICE_CONNECTIONS.implement([mail_views.CONNECTION, zalo_views.CONNECTION]),
        MACRO_VALUES.implement(
            {"admin_labels": LABELS | {SERVER_JOBS_PATH: "jobs.title"}, "admin_cures": CURES}
        ),
    ],
    manual="administrator",
)

"""Registers the administrator's pages."""

from office.admin import (
    authority_views,
    certificate_views,
    connection_views,
    log,
    mail_views,
    settings_views,
    zalo_views,
)
from office.admin.pages import (
    CONNECTIONS_PATH,
    CURES,
    PATH,
    TABS,
    admin_page,
    first_tab,
    tab_entries,
)
from office.kit.roles import ADMINISTRATOR
from office.kit.slice import Page, Slice

SLICE = Slice(
    pages=[
        Page(PATH, ADMINISTRATOR, get=first_tab),
        admin_page(CONNECTIONS_PATH, connection_views.index, connection_views.index),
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
        admin_page(f"{PATH}/settings", settings_views.index),
        admin_page(f"{PATH}/settings/{{group}}", settings_views.edit, settings_views.edit),
        admin_page(f"{PATH}/log", log.show),
    ],
    entries=list(tab_entries()),
    connections=[mail_views.CONNECTION, zalo_views.CONNECTION],
    for_macros={"admin_tabs": TABS, "admin_cures": CURES},
    manual="administrator",
)

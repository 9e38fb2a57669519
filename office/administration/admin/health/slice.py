"""Registers the health page."""

from office.administration.admin.health import alerts, views
from office.administration.admin.health.findings import PATH
from office.administration.admin.pages import admin_page
from office.kit.roles import ADMINISTRATOR
from office.kit.slice import Page, Slice

SLICE = Slice(
    pages=[
        admin_page(f"{PATH}/scanner", views.show_scanner, views.record_scanner_removed),
        # No second factor: a wrong clock or a full disk would make it fail, and they only read.
        Page(PATH, ADMINISTRATOR, get=views.show),
        Page(f"{PATH}/dossier", ADMINISTRATOR, get=views.download_dossier),
        Page(f"{PATH}/support", ADMINISTRATOR, get=views.download_support_file),
    ],
    today=alerts.today,
    manual="health",
)

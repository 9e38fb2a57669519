"""Registers the health page."""

from office.admin.health import alerts, views
from office.admin.health.findings import PATH
from office.kit.roles import ADMINISTRATOR
from office.kit.slice import Page, Slice

SLICE = Slice(
    # No second factor: a wrong clock or a full disk would make it fail, and they change no setting.
    pages=[
        Page(PATH, ADMINISTRATOR, get=views.show),
        Page(f"{PATH}/dossier", ADMINISTRATOR, get=views.download_dossier),
        Page(f"{PATH}/support", ADMINISTRATOR, get=views.download_support_file),
    ],
    today=alerts.today,
    manual="health",
)

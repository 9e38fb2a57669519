"""The list of settings and connections, and the form of one group of settings."""

from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.administration.admin import connection_views
from office.administration.admin.connections import declared_connections, summarize
from office.administration.admin.pages import SETTINGS_PATH
from office.administration.admin.settings_form import SettingsForm
from office.kit.connections import current_settings
from office.kit.council.profile import current_profile
from office.kit.rendering import render

LISTED = ("general", "security", "sign_in", "portal", "signing", "sms")  # others are connections
MODULES = {"sms": "feedback"}  # the module that a group is for


def index(request: PageRequest) -> Response:
    """List everything that can be set up. A POST tests one connection."""
    settings = current_settings(request.site.office, request.site.auth.settings)
    error = None
    if request.form:
        service = connection_views.get_service_or_404(request.form.get("test", ""))
        try:
            connection_views.check_service(request, service, settings)
            return request.redirect(f"{SETTINGS_PATH}?tested={service.name}")
        except UserError as refusal:
            error = refusal
    off = current_profile().modules_off
    services = declared_connections().values()
    return render(
        request,
        "admin/settings.html",
        refusal=error,
        groups=[group for group in LISTED if MODULES.get(group) not in off],
        summaries=[summarize(request, service, settings) for service in services],
        query=request.query,
    )


def edit(request: PageRequest) -> Response:
    if request.path["group"] not in LISTED:
        return connection_views.edit(request)
    form = SettingsForm(request, request.path["group"])
    if request.form and form.save():
        return request.redirect(f"{SETTINGS_PATH}?saved")
    return render(request, "admin/group.html", form=form)

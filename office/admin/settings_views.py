"""The settings that a council changes, one group a page."""

from starlette.responses import Response

from hub.web.requests import PageRequest
from office.admin import connection_views
from office.admin.pages import PATH
from office.admin.settings_form import SettingsForm
from office.kit.council.profile import current_profile
from office.kit.rendering import render

LISTED = ("general", "sign_in", "portal", "signing", "sms")  # the other groups are connections
MODULES = {"sms": "feedback"}  # the module that a group is for


def index(request: PageRequest) -> Response:
    off = current_profile().modules_off
    forms = [SettingsForm(request, group) for group in LISTED if MODULES.get(group) not in off]
    return render(request, "admin/settings.html", forms=forms, saved="saved" in request.query)


def edit(request: PageRequest) -> Response:
    if request.path["group"] not in LISTED:
        return connection_views.edit(request)
    form = SettingsForm(request, request.path["group"])
    if request.form and form.save():
        return request.redirect(f"{PATH}/settings?saved")
    return render(request, "admin/group.html", form=form)

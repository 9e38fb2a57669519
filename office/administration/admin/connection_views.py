"""The page on which one connection is set up and tested."""

from functools import partial

from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.administration.admin.connections import (
    declared_connections,
    require_testable,
    run_test,
    summarize,
)
from office.administration.admin.log import log_action
from office.administration.admin.settings_form import SettingsForm
from office.kit.connections import ServiceConnection
from office.kit.rendering import render


def edit(request: PageRequest) -> Response:
    service = get_service_or_404(request.path["group"])
    form = SettingsForm(request, service.name)
    try:
        if not (request.form and form.save()):
            return render_connection(request, form)
        if "test" not in request.form:
            return request.redirect(f"{request.user.path}?saved")
        check_service(request, service, form.settings)
    except UserError as error:
        return render_connection(request, form, error)
    return request.redirect(f"{request.user.path}?tested={service.name}")


def render_connection(
    request: PageRequest,
    form: SettingsForm,
    error: UserError | None = None,
    template: str = "admin/connection.html",
    **context: object,
) -> Response:
    service = get_service_or_404(form.group)
    return render(
        request,
        template,
        refusal=error,
        form=form,
        summary=summarize(request, service, form.settings),
        extra=service.load(request, form.settings) if service.load else None,
        query=request.query,
        **context,
    )


def get_service_or_404(name: str) -> ServiceConnection:
    if service := declared_connections().get(name):
        return service
    raise NotFound


def check_service(request: PageRequest, service: ServiceConnection, settings: Settings) -> None:
    """Test a connection and log the result. Raise `UserError` only if it can't start."""
    if not (service.test and service.is_set_up(settings)):
        raise UserError("admin.connection_incomplete")
    require_testable(request)
    error = run_test(request, service.name, partial(service.test, request.site.office, settings))
    action = "admin.connection_test_failed" if error else "admin.connection_tested"
    log_action(request, action, setting=service.title)

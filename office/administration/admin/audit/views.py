"""The audit log's page and its export, which take the same filters."""

from starlette.responses import Response

from hub.web.requests import PageRequest
from office.administration.admin.audit.report import HEADINGS, LogReport
from office.administration.admin.pages import LOG_PATH
from office.kit.log_export import export_log
from office.kit.rendering import render


def show(request: PageRequest) -> Response:
    return render(request, "audit/log.html", **_report(request).page_values(LOG_PATH))


def export(request: PageRequest) -> Response:
    return export_log(request, "doors.audit", HEADINGS, _report(request).rows())


def _report(request: PageRequest) -> LogReport:
    site = request.site
    return LogReport(site.auth.engine, site.office, request.user.language, request.query)

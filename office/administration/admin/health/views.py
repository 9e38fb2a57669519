"""The health page, the dossier and the support file. The checks are imported on first use."""

from contextlib import closing, suppress

from sqlalchemy.exc import SQLAlchemyError
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.administration.admin.health.alerts import clear_alerts, on_other_hubs
from office.administration.admin.health.findings import PATH, Status, summarize, with_status
from office.administration.admin.log import log_action
from office.kit.download import download, make_file
from office.kit.files import scanner_memory, viruses
from office.kit.rendering import render
from office.text.official.files import official_docx


def show(request: PageRequest) -> Response:
    from office.administration.admin.health.measures import Verdict, assess_level
    from office.administration.admin.health.runner import check_site, installation_of

    language = request.user.language
    report = check_site(request.site, language)
    with closing(installation_of(request.site, language)) as installation:
        level = assess_level(installation, report)
    elsewhere = []
    with suppress(SQLAlchemyError):  # the page must still say that the disk is full
        clear_alerts(request.site, report)
        elsewhere = on_other_hubs(request.site)
    groups = {status: with_status(report, status) for status in Status}
    return render(
        request,
        "health/index.html",
        groups=groups,
        elsewhere=elsewhere,
        summary=summarize(report, language, problems_elsewhere=len(elsewhere)),
        checked_at=request.now,
        measures=sorted(level.measures, key=lambda measure: list(Verdict).index(measure.verdict)),
        measures_summary=level.summary(language),
    )


def record_scanner_removed(request: PageRequest) -> Response:
    settings = request.site.auth.settings
    if viruses.is_scanner_gone(settings):
        # Log first, so that the change cannot happen without an entry.
        log_action(request, "health.scanner_removed", settings.hub)
        scanner_memory.note_removed(settings)
    return request.redirect(PATH)


def show_scanner(request: PageRequest) -> Response:
    if not viruses.is_scanner_gone(request.site.auth.settings):
        return request.redirect(PATH)
    return render(request, "health/scanner.html")


def download_dossier(request: PageRequest) -> Response:
    """Send the dossier as a Word file. Refuse if no security level is chosen."""
    from office.administration.admin.health.dossier import dossier
    from office.administration.admin.health.measures import CHECKS_USED, assess_level
    from office.administration.admin.health.runner import check_site, installation_of

    language = request.user.language
    with closing(installation_of(request.site, language)) as installation:
        level = assess_level(installation, check_site(request.site, language, CHECKS_USED))
        if not level.measures:
            raise UserError("health.level_needed")
        paper = dossier(request, installation, level)
    content = make_file(official_docx, paper)
    log_action(request, "health.dossier_downloaded")
    return download(request, content, f"thuyet-minh-cap-do-{request.today}.docx")


def download_support_file(request: PageRequest) -> Response:
    from office.administration.admin.health.runner import check_site, installation_of
    from office.administration.admin.health.support import support_file

    with closing(installation_of(request.site, "en")) as installation:
        content = support_file(installation, check_site(request.site, "en"))
    with suppress(SQLAlchemyError):
        log_action(request, "health.support_downloaded")
    return download(request, content, f"nghitruong-support-{request.today}.json")

"""The page that tests the plug-in on this PC. Signing pages report its failures here too."""

import re
from functools import partial

from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.connections import ServiceError, record_error, record_success
from office.kit.processes import apart
from office.papers.signing.access import ScriptAnswer, decode_base64, json_step, page_with_token
from office.papers.signing.child_tasks import describe_certificate
from office.papers.signing.plugin.connection import NAME
from office.papers.signing.stamps import SigningCertificate

FAILURES = ("away", "silent", "unreadable", "declined", "no_upload")


def show(request: PageRequest) -> Response:
    require_plugin(request)
    return page_with_token(request, "plugin")


def report(request: PageRequest) -> Response:
    return json_step(request, partial(_report, request))


def require_plugin(request: PageRequest) -> None:
    if not request.site.auth.settings.signing_plugin:
        raise UserError("signing.plugin_off")


def _report(request: PageRequest) -> ScriptAnswer:
    require_plugin(request)
    try:
        certificate = _certificate(request)
    except UserError as error:
        # A signer who cancels says nothing about the connection.
        if error.reason != "signing.plugin_declined" or not request.form.get("way"):
            record_error(request.site.office, NAME, request.now, error)
        raise
    record_success(request.site.office, NAME, request.now)
    found = {"name": certificate.name, "until": f"{certificate.until:%d/%m/%Y}"}
    return {"found": text(request.user.language, "signing.plugin_found", **found)}


def _certificate(request: PageRequest) -> SigningCertificate:
    """Return the certificate that the page got from the plug-in, or raise the page's failure."""
    failure = request.form.get("failure")
    if failure in FAILURES:
        answer = re.sub(r"/signing-plugin/\S+", "/…", request.form.get("answer", ""))
        raise ServiceError(f"signing.plugin_{failure}", answer)
    certificate = decode_base64(request.form.get("chain", ""))
    trial = request.site.mark() is not None
    settings = request.site.auth.settings
    return apart(SigningCertificate, describe_certificate, certificate, trial, settings)

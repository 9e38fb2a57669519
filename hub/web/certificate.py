"""The hall's own certificate authority, to be installed once on each tablet."""

from starlette.responses import Response
from starlette.routing import Route

from hub.errors import UserError
from hub.web.download import download
from hub.web.requests import PageRequest, get_endpoint

FILE = "nghi-truong.crt"


def instructions(request: PageRequest) -> Response:
    """Show the fingerprint to compare, and how a tablet is made to trust the hub."""
    from hub.auth import certificates  # loads cryptography

    settings = request.site.auth.settings
    file = certificates.authority_file(settings.keys_dir)
    # Behind a proxy the file is a leftover, and trusting it would have no effect.
    fingerprint = (
        certificates.fingerprint(file) if file.exists() and not settings.behind_proxy else ""
    )
    return request.render("certificate.html", mark=fingerprint)


def download_authority(request: PageRequest) -> Response:
    """Send the authority's certificate; there is nothing secret in it."""
    from hub.auth import certificates

    file = certificates.authority_file(request.site.auth.settings.keys_dir)
    if not file.exists():
        raise UserError("doors.no_certificate")
    return download(request, certificates.der(file), FILE)


ROUTES = [
    Route("/certificate", get_endpoint(instructions), methods=["GET"]),
    Route("/certificate/authority.crt", get_endpoint(download_authority), methods=["GET"]),
]

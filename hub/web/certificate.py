"""The hall's own certificate authority, to be installed once on each tablet."""

from starlette.responses import Response
from starlette.routing import Route

from hub.auth import certificates
from hub.meeting.base import Refused
from hub.web.asking import Ask, shown
from hub.web.download import download

FILE = "nghi-truong.crt"


def explained(ask: Ask) -> Response:
    """Show the fingerprint to compare, and how a tablet is made to trust the hub."""
    settings = ask.site.doors.settings
    file = certificates.authority_file(settings.keys_dir)
    # Behind a proxy the file is left from earlier days: trusting it would do nothing for a tablet.
    mark = certificates.fingerprint(file) if file.exists() and not settings.behind_proxy else ""
    return ask.show("certificate.html", mark=mark)


def authority(ask: Ask) -> Response:
    """Send the authority's certificate; there is nothing secret in it."""
    file = certificates.authority_file(ask.site.doors.settings.keys_dir)
    if not file.exists():
        raise Refused("doors.no_certificate")
    return download(ask, certificates.der(file), FILE)


ROUTES = [
    Route("/certificate", shown(explained), methods=["GET"]),
    Route("/certificate/authority.crt", shown(authority), methods=["GET"]),
]

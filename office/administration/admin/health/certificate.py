"""Check the certificates of a hub that serves HTTPS itself."""

from collections.abc import Iterator
from datetime import timedelta
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from hub.auth import certificates, installed_certificate
from hub.clock import localtime
from office.administration.admin.health.findings import Finding, Status, ok, problem, warning

if TYPE_CHECKING:
    from office.administration.admin.health.installation import Installation

CERTIFICATE_PATH = "/office/admin/certificate"
EXPIRY_NOTICE = certificates.RENEW_BEFORE / 2
RENEWAL_OVERDUE = certificates.RENEW_BEFORE - timedelta(days=1)  # a running hub renews at once


def check_own_certificates(installation: Installation) -> Iterator[Finding]:
    yield _own_certificate(installation)
    if (installation.settings.keys_dir / installed_certificate.FILE).exists():
        yield _uploaded_certificate(installation)


def _own_certificate(installation: Installation) -> Finding:
    folder = installation.settings.keys_dir
    if not certificates.authority_file(folder).exists():
        if certificates.valid_period(folder, certificates.SERVER):
            return problem("certificate_authority", place=str(folder))
        return Finding(Status.UNUSED, "at_first_start")
    if not certificates.valid_period(folder, certificates.AUTHORITY):
        return problem("certificate_authority", place=str(folder))
    period = certificates.valid_period(folder, certificates.SERVER)
    now = localtime(installation.now)
    if period and period[0] <= now < period[1] - EXPIRY_NOTICE:
        host = urlsplit(installation.settings.public_origins[0]).hostname or ""  # of all links
        if certificates.uncovered(folder, [host], now):
            return warning("certificate_uncovered", CERTIFICATE_PATH, host=host)
        if installation.running and now >= period[1] - RENEWAL_OVERDUE:
            return warning("certificate_stale", CERTIFICATE_PATH)
        return ok("certificate_ok", day=f"{period[1]:%d/%m/%Y}")
    return (problem if installation.running else warning)("certificate_stale", CERTIFICATE_PATH)


def _uploaded_certificate(installation: Installation) -> Finding:
    installed = installed_certificate.load_installed(installation.settings.keys_dir)
    now = localtime(installation.now)
    if installed is None or not installed.is_valid(now):
        return problem("certificate_invalid", CERTIFICATE_PATH)
    day = f"{installed.chain[0].not_valid_after_utc:%d/%m/%Y}"
    if not installed.is_valid(now + EXPIRY_NOTICE):
        return problem("certificate_expiring", CERTIFICATE_PATH, day=day)
    return ok("certificate_uploaded", day=day)

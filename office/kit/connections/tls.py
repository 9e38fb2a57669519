"""How the certificates of outside services are checked."""

import ssl


def tls_context() -> ssl.SSLContext:
    """Return a TLS context that trusts the machine's authorities, to which a province can add.

    Python's strict mode refuses authorities that browsers accept, such as those that Easy-RSA made
    before 2026. Chain, name and dates are still checked.
    """
    context = ssl.create_default_context()
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context


def certificate_fault(error: BaseException | None) -> str:
    """Return why a certificate was refused, in OpenSSL's words, or "" for any other error."""
    while error:
        if isinstance(error, ssl.SSLCertVerificationError):
            return error.verify_message
        error = error.__cause__ or error.__context__
    return ""

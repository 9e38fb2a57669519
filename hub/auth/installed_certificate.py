"""A server certificate that the administrator has installed beside the hub's own."""

import ssl
from datetime import datetime
from pathlib import Path

from cryptography import x509
from msgspec import Struct

# One file, so that it is replaced atomically: a line of host names, the key, and the chain.
FILE = "installed.key"


class InstalledCertificate(Struct, frozen=True):
    hosts: tuple[str, ...]  # the names and addresses for which it is served
    chain: list[x509.Certificate]
    context: ssl.SSLContext

    def is_valid(self, now: datetime) -> bool:
        return self.chain[0].not_valid_before_utc <= now < self.chain[0].not_valid_after_utc


def load_installed(folder: Path) -> InstalledCertificate | None:
    """Return the certificate in a keys folder, or None if it is missing or cannot be served."""
    try:
        content = (folder / FILE).read_bytes()
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(folder / FILE, password="")  # never prompt on the terminal
        words = content.partition(b"\n")[0].decode("ascii").split()
        chain = x509.load_pem_x509_certificates(content)
    except OSError, ValueError:
        return None
    return (
        InstalledCertificate(tuple(words[1:]), chain, context) if words[:1] == ["hosts"] else None
    )

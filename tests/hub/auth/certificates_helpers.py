"""What `test_certificates.py` shares with other tests."""

import socket
import ssl
import threading
from datetime import UTC, datetime, timedelta
from pathlib import Path

from hub.auth import certificates

NOW = datetime.now(UTC)
HOSTS = ("localhost", "127.0.0.1", "192.168.1.20", "hop.local")
COUNCIL = "Hội đồng nhân dân tỉnh Nghệ An"


def server(
    folder: Path, hosts: tuple[str, ...] = HOSTS, days: int = 0
) -> certificates.CertificateFiles:
    return certificates.ensure_server(folder, COUNCIL, hosts, NOW + timedelta(days=days))


def trusted(pair: certificates.CertificateFiles, authority: str) -> bool:
    """Greet a client that trusts this authority alone, today; say whether it listened."""
    offered = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    offered.load_cert_chain(pair.certificate, pair.key)
    trusting = ssl.create_default_context(cadata=authority)
    trusting.verify_flags |= ssl.VERIFY_X509_STRICT
    with socket.create_server(("127.0.0.1", 0)) as listening:
        thread = threading.Thread(target=_greet, args=(listening, offered))
        thread.start()
        with (
            socket.create_connection(listening.getsockname()) as plain,
            trusting.wrap_socket(plain, server_hostname="127.0.0.1") as line,
        ):
            heard = line.recv(5)
        thread.join()
        return heard == b"hello"


def _greet(listening: socket.socket, offered: ssl.SSLContext) -> None:
    line, _ = listening.accept()
    with offered.wrap_socket(line, server_side=True) as safe:
        safe.sendall(b"hello")

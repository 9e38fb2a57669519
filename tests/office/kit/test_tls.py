"""Certificates of outside services: the same verdict on every Python, and its reason."""

import ssl
from datetime import UTC, datetime, timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer
from io import BytesIO
from threading import Thread

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from office.kit.connections import ServiceError, http
from office.kit.connections.tls import tls_context
from office.papers.exchange.ends.port import Away
from office.papers.exchange.ends.transport import Server


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.send_response_only(204)
        self.end_headers()


def certificate(name, key, signer, extension):
    today = datetime.now(UTC)
    builder = x509.CertificateBuilder(
        issuer_name=x509.Name.from_rfc4514_string("CN=Authority"),
        subject_name=x509.Name.from_rfc4514_string(f"CN={name}"),
        public_key=key.public_key(),
        serial_number=x509.random_serial_number(),
        not_valid_before=today - timedelta(1),
        not_valid_after=today + timedelta(1),
    )
    signed = builder.add_extension(extension, critical=False).sign(signer, SHA256())
    return signed.public_bytes(Encoding.PEM)


@pytest.fixture
def port(tmp_path, monkeypatch):
    """Serve `localhost` under an authority whose basic constraints are not critical."""
    root, key = (ec.generate_private_key(ec.SECP256R1()) for _ in range(2))
    authority = certificate("Authority", root, root, x509.BasicConstraints(True, None))
    (tmp_path / "authority.pem").write_bytes(authority)
    own = certificate("Server", key, root, x509.SubjectAlternativeName([x509.DNSName("localhost")]))
    secret = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    (tmp_path / "server.pem").write_bytes(own + secret)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "server.pem")

    def as_in_python_3_13(create=ssl.create_default_context):
        strict = create()
        strict.verify_flags |= ssl.VERIFY_X509_STRICT
        return strict

    monkeypatch.setattr(ssl, "create_default_context", as_in_python_3_13)
    monkeypatch.setattr(http, "_tls_context", tls_context)  # without its cache
    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server.server_port
        server.shutdown()


def post_to_axis(url):
    with Server(url).post("", {}, BytesIO()) as response:
        return response.status_code


@pytest.mark.parametrize("post", [post_to_axis, lambda url: http.request("POST", url).status])
def test_an_added_authority_is_trusted_for_its_names_only(port, tmp_path, monkeypatch, post):
    def refusal(host):
        with pytest.raises((Away, ServiceError), match="certificate") as caught:
            post(f"https://{host}:{port}")
        return str(caught.value.values)

    assert "unable to get local issuer" in refusal("localhost")
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "authority.pem"))
    assert post(f"https://localhost:{port}") == 204
    assert "mismatch" in refusal("127.0.0.1")

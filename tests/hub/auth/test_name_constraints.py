"""A new authority vouches for the hub, wherever it moves, and for nobody else's website."""

import os
import ssl
import subprocess
from contextlib import suppress
from datetime import timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread

import pytest
from cryptography.hazmat.primitives.asymmetric import ec
from playwright.async_api import Error, async_playwright

from hub.app.address_monitor import AddressMonitor
from hub.auth import certificates
from hub.auth.certificates import CertificateFiles, authority_file
from hub.auth.installed_certificate import FILE
from hub.settings import Settings
from tests.elsewhere.devices import install_authority
from tests.hub.auth.name_constraints_helpers import NOW, make_unconstrained
from tests.support.browsing import CHROMIUM
from tests.support.machine import needs
from tests.support.pace import PATIENCE

OWN = "hop.example.org"
FOREIGN = "bank.example.com"
OUTSIDE = "permitted subtree violation"


def issue(folder, *hosts, days=0):
    return certificates.ensure_server(folder, "HĐND", hosts, NOW + timedelta(days=days))


def forge(folder, host):
    """Sign a certificate as someone who has stolen the authority's key would."""
    issuer = CertificateFiles(authority_file(folder), folder / "authority.key")
    pair = CertificateFiles(folder / "forged.pem", folder / "forged.key")
    key = ec.generate_private_key(ec.SECP256R1())
    forged = certificates._build_server(issuer, {certificates._name(host)}, key, NOW)
    certificates._write(pair, forged, key)
    return pair


def refusal(pair, authority, host):
    """Shake hands in memory, with Python 3.13's flags. Return the client's objection, if any."""
    serving = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    serving.load_cert_chain(pair.certificate, pair.key)
    trusting = ssl.create_default_context(cadata=authority)
    trusting.verify_flags |= ssl.VERIFY_X509_STRICT | ssl.VERIFY_X509_PARTIAL_CHAIN
    up, down = ssl.MemoryBIO(), ssl.MemoryBIO()
    client = trusting.wrap_bio(down, up, server_hostname=host)
    for side in (client, serving.wrap_bio(up, down, server_side=True)):
        with suppress(ssl.SSLWantReadError):
            side.do_handshake()
    try:
        client.do_handshake()
    except ssl.SSLCertVerificationError as error:
        return error.verify_message
    return None


def start(data, *origins):
    settings = Settings(data_dir=data, host="127.0.0.1", origins=origins)
    return AddressMonitor(settings).pair, authority_file(settings.keys_dir).read_text()


@pytest.mark.parametrize(
    "host", [FOREIGN, "bank.vn", "example.org", f"x{OWN}", "203.0.113.8", "2001:db8:1::7"]
)
def test_the_key_is_useless_for_other_hosts(tmp_path, host):
    own = (OWN, "203.0.113.7", "2001:db8::7")
    pair = issue(tmp_path, "vn", *own)
    authority = authority_file(tmp_path).read_text()
    assert [refusal(pair, authority, name) for name in own] == [None] * 3
    assert refusal(forge(tmp_path, host), authority, host) == OUTSIDE


@pytest.mark.parametrize(
    "host", ["10.1.2.3", "172.31.0.9", "192.168.7.2", "169.254.1.1", "fd77::2", "::1", "new.local"]
)
def test_devices_need_nothing_new_after_a_move(tmp_path, host):
    issue(tmp_path, "192.168.1.20", "hop", "hop.local")
    authority = authority_file(tmp_path).read_text()
    assert refusal(issue(tmp_path, host, "new"), authority, host) is None


def test_a_host_outside_is_left_out_and_spoils_no_other(tmp_path):
    issue(tmp_path, "192.168.1.20")
    authority = authority_file(tmp_path).read_text()
    hosts = ("192.168.1.20", "203.0.113.7", OWN, "hop")
    assert refusal(issue(tmp_path, *hosts), authority, "192.168.1.20") is None
    assert authority_file(tmp_path).read_text() == authority
    assert certificates.uncovered(tmp_path, hosts, NOW) == ["203.0.113.7", OWN]
    assert refusal(issue(tmp_path, OWN), authority, "localhost") is None


@pytest.mark.parametrize("host", [OWN, "hoidong", "203.0.113.7"])
def test_a_configured_host_extends_the_authority_once(tmp_path, host):
    _, before = start(tmp_path)
    pair, after = start(tmp_path, f"https://{host}:8000")
    assert refusal(pair, after, host) is None
    # Browsers let the user pass this warning to fetch the new authority, but not a violation.
    assert refusal(pair, before, host) == "unable to get local issuer certificate"
    assert refusal(forge(tmp_path / "keys", FOREIGN), after, FOREIGN) == OUTSIDE
    assert start(tmp_path, f"https://{host}:8000")[1] == after
    assert refusal(start(tmp_path)[0], after, "127.0.0.1") is None


def test_a_host_with_an_installed_certificate_changes_nothing_for_devices(tmp_path):
    _, before = start(tmp_path)
    own = issue(tmp_path / "bought", OWN)
    content = f"hosts {OWN}\n".encode() + own.key.read_bytes() + own.certificate.read_bytes()
    (tmp_path / "keys" / FILE).write_bytes(content)
    pair, _ = start(tmp_path, f"https://{OWN}")
    assert refusal(pair, before, "127.0.0.1") is None
    assert certificates.uncovered(tmp_path / "keys", [OWN], NOW) == []
    assert certificates.uncovered(tmp_path / "keys", [OWN], NOW + timedelta(days=400)) == [OWN]


def test_renewal_keeps_the_constraints(tmp_path):
    pair = issue(tmp_path, OWN)
    before = authority_file(tmp_path).read_text()
    certificates.ensure_authority(tmp_path, "", NOW + timedelta(days=3500))
    after = authority_file(tmp_path).read_text()
    assert after != before
    assert refusal(pair, after, OWN) is None
    assert refusal(forge(tmp_path, FOREIGN), after, FOREIGN) == OUTSIDE


def test_an_older_authority_keeps_vouching_for_any_host(tmp_path):
    keys = tmp_path / "keys"
    make_unconstrained(keys)
    before = authority_file(keys).read_text()
    pair, after = start(tmp_path, f"https://{OWN}")
    assert after == before
    assert refusal(pair, before, OWN) is None
    certificates.ensure_authority(keys, "", NOW + timedelta(days=200))
    renewed = authority_file(keys).read_text()
    assert renewed != before
    assert refusal(issue(keys, "hop", "203.0.113.7"), renewed, "hop") is None
    assert certificates.uncovered(keys, ["203.0.113.7"], NOW) == []


@pytest.mark.slow
@needs("openssl")
def test_openssl_accepts_the_hub_and_refuses_a_foreign_name(tmp_path):
    def verify(pair, host):
        command = ["openssl", "verify", "-x509_strict", "-purpose", "sslserver"]
        command += ["-CAfile", authority_file(tmp_path), "-verify_hostname", host, pair.certificate]
        return subprocess.run(command, capture_output=True, text=True, timeout=PATIENCE)

    assert verify(issue(tmp_path, OWN, "192.168.1.20"), OWN).returncode == 0
    assert OUTSIDE in verify(forge(tmp_path, FOREIGN), FOREIGN).stderr


class Page(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response_only(200)
        self.send_header("content-type", "text/html")
        self.end_headers()


@pytest.mark.slow
@needs("chromium", "certutil")
async def test_chromium_accepts_the_hub_and_refuses_a_foreign_name(tmp_path):
    def choose(connection, name, _context):
        connection.context = contexts[name == FOREIGN]

    hosts = ("127.0.0.1", "hop.local", OWN)
    contexts = []
    for pair in (issue(tmp_path, *hosts), forge(tmp_path, FOREIGN)):
        contexts.append(ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER))
        contexts[-1].load_cert_chain(pair.certificate, pair.key)
    contexts[0].sni_callback = choose
    install_authority(tmp_path / "home", authority_file(tmp_path))
    with ThreadingHTTPServer(("127.0.0.1", 0), Page) as server:
        server.socket = contexts[0].wrap_socket(server.socket, server_side=True)
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        async with async_playwright() as playwright:
            browser = await playwright.chromium.launch(
                executable_path=CHROMIUM,
                args=["--host-resolver-rules=MAP * 127.0.0.1", "--no-proxy-server"],
                env=os.environ | {"HOME": str(tmp_path / "home")},
            )
            page = await browser.new_page()
            for host in hosts:
                assert (await page.goto(f"https://{host}:{server.server_port}")).ok
            with pytest.raises(Error, match="ERR_CERT_INVALID"):
                await page.goto(f"https://{FOREIGN}:{server.server_port}")
        server.shutdown()

"""Trusted authorities and the server's certificate."""

import asyncio
import ssl
from base64 import b64encode
from datetime import UTC, datetime, timedelta

import pytest
import uvicorn
from cryptography import x509
from cryptography.hazmat.primitives.serialization import (
    BestAvailableEncryption,
    Encoding,
    load_pem_private_key,
    pkcs7,
    pkcs12,
)
from msgspec.structs import replace
from starlette.applications import Starlette

from hub.app.address_monitor import AddressMonitor
from hub.auth import certificates
from hub.auth.installed_certificate import FILE, load_installed
from hub.auth.keys import write_private
from hub.errors import UserError
from hub.settings import Settings
from nghitruong.app.server import Server, do_nothing, tls_options
from office.administration.admin import authorities
from office.administration.admin.server_certificate import Addresses, build_file
from office.papers.signing.pdf.certificates import trust_of
from tests.hub.auth.hall import ADMIN, refused
from tests.hub.auth.name_constraints_helpers import make_unconstrained
from tests.hub.web.guests import forms_of
from tests.office.administration.admin.settings_helpers import STALE, administrator
from tests.support.pace import PATIENCE
from tests.support.ports import free_port

AUTHORITIES = "/office/admin/authorities"
CERTIFICATE = "/office/admin/certificate"
HOST = "hop.example.test"


class Issued:
    def __init__(self, folder, hosts=("*.example.test",), days_ago=0):
        now = datetime.now(UTC) - timedelta(days=days_ago)
        pair = certificates.ensure_server(folder, folder.name, hosts, now)
        self.key = pair.key.read_bytes()
        self.leaf = pair.certificate.read_bytes()
        self.root = certificates.authority_file(folder).read_bytes()
        self.fingerprint = certificates.fingerprint(certificates.authority_file(folder))
        self.chain = x509.load_pem_x509_certificates(self.leaf + self.root)

    def pfx(self):
        key = load_pem_private_key(self.key, None)
        encryption = BestAvailableEncryption(b"secret")
        return pkcs12.serialize_key_and_certificates(
            b"", key, self.chain[0], self.chain[1:], encryption
        )


def build(*files, password="", typed=HOST, fixed=False):
    addresses = Addresses(current=["localhost"], typed=typed, fixed=fixed)
    return build_file([("file", content) for content in files], password, addresses)


def test_an_authority_is_read_from_every_usual_format(tmp_path):
    issued = Issued(tmp_path)
    der = issued.chain[1].public_bytes(Encoding.DER)
    bundles = [
        pkcs7.serialize_certificates(issued.chain, form) for form in (Encoding.DER, Encoding.PEM)
    ]
    notepad = issued.root.decode().encode("utf-16")
    marked = [b64encode(der).decode().encode(form) for form in ("utf-8-sig", "utf-16")]
    for content in (issued.key + issued.root, der, b64encode(der), notepad, *marked, *bundles):
        assert [entry.fingerprint for entry in authorities.parse([("a", content)])] == [
            issued.fingerprint
        ]
    assert refused(lambda: authorities.parse([("a", issued.leaf)])) == "admin.not_authority"
    for content in (b"", b"%PDF-1.4", der[:-9], issued.key, issued.pfx()):
        with pytest.raises(UserError, match="no_certificate_in"):
            authorities.parse([("a", content)])


@pytest.mark.slow
def test_an_authority_is_trusted_after_its_fingerprint_and_removed_from_every_file(
    backoffice, tmp_path
):
    def trusted():
        return [root.sha256.hex(":").upper() for root in trust_of(settings)["trust_roots"]]

    settings = backoffice.doors.settings
    first = Issued(tmp_path / "first")
    second = Issued(tmp_path / "second")
    backoffice.staff(ADMIN)
    admin = administrator(backoffice, AUTHORITIES)
    backoffice.later(STALE)
    admin.hand_in(AUTHORITIES, "../root.cer", first.root)
    admin.send(AUTHORITIES, answer=backoffice.code())
    assert first.fingerprint in admin.page
    assert trusted() == []
    admin.follow(admin.send(AUTHORITIES))
    assert trusted() == [first.fingerprint]
    (settings.signing_roots_dir / "both.pem").write_bytes(first.root + second.root)
    admin.send(AUTHORITIES, remove=first.fingerprint)
    admin.follow(admin.send(AUTHORITIES))
    assert trusted() == [second.fingerprint]
    assert admin.open("/office/audit?action=changes").text.count(first.fingerprint) == 2


def test_a_server_certificate_is_checked(tmp_path):
    good = Issued(tmp_path / "good")
    old = Issued(tmp_path / "old", days_ago=400)
    expected = f"hosts {HOST}\n".encode() + good.key + good.leaf + good.root
    assert build(good.pfx(), password="secret") == expected
    assert build(old.root, good.root + good.key, good.leaf, password="unneeded") == expected
    assert refused(lambda: build(good.pfx())) == "admin.key_password"
    assert refused(lambda: build(good.leaf)) == "admin.no_key"
    assert refused(lambda: build(good.leaf, old.key)) == "admin.key_mismatch"
    assert refused(lambda: build(old.leaf, old.key)) == "admin.certificate_dates"
    assert refused(lambda: build(expected, typed=f"a.{HOST}")) == "admin.other_host"
    assert refused(lambda: build(expected, fixed=True)) == "admin.other_origin"
    root_key = (tmp_path / "good/authority.key").read_bytes()
    assert refused(lambda: build(good.root, root_key)) == "admin.not_for_servers"


@pytest.mark.slow
def test_the_page_renews_installs_and_goes_back(backoffice, tmp_path):
    backoffice.set(tls=True)
    backoffice.app.state.site = replace(backoffice.site, auth=backoffice.doors)
    keys = backoffice.doors.settings.keys_dir
    built_in = Issued(keys, ["localhost"])
    own = Issued(tmp_path / "own", ["localhost"])
    admin = administrator(backoffice, CERTIFICATE)
    token = forms_of(admin.page)[CERTIFICATE]

    def post(action, password=""):
        data = token | {"action": action, "password": password}
        return admin.browser.post(CERTIFICATE, data=data, files={"file": ("a.pfx", own.pfx())})

    admin.follow(post("renew"))
    assert built_in.fingerprint in admin.page
    assert (keys / "server.pem").read_bytes() != built_in.leaf
    assert post("install", "wrong").status_code == 400
    admin.follow(post("install", "secret"))
    assert load_installed(keys).chain == own.chain
    admin.follow(post("remove"))
    assert load_installed(keys) is None


@pytest.mark.slow
def test_the_page_says_what_the_authority_vouches_for(backoffice):
    backoffice.set(tls=True)
    backoffice.app.state.site = replace(backoffice.site, auth=backoffice.doors)
    settings = backoffice.doors.settings
    Issued(settings.keys_dir, ["hop.example.org"])
    admin = administrator(backoffice, CERTIFICATE)
    assert "riêng của máy chủ: hop.example.org." in admin.page
    assert "sẽ cảnh báo" not in admin.page
    assert "điện thoại cá nhân" not in admin.page
    settings.allowed_origins._set_origins([*settings.public_origins, "https://203.0.113.7"])
    assert "sẽ cảnh báo khi mở 203.0.113.7," in admin.open(CERTIFICATE).text
    make_unconstrained(settings.keys_dir)
    assert "điện thoại cá nhân" in admin.open(CERTIFICATE).text
    assert "sẽ cảnh báo" not in admin.page


@pytest.mark.slow
async def test_a_running_server_follows_the_files_and_keeps_its_ip_address(tmp_path, monkeypatch):
    async def serves(name, certificate):
        async with asyncio.timeout(PATIENCE):
            served = b""
            while served != ssl.PEM_cert_to_DER_cert(certificate.decode()):
                _, writer = await asyncio.open_connection(
                    "127.0.0.1", port, ssl=client, server_hostname=name
                )
                served = writer.get_extra_info("ssl_object").getpeercert(True)
                writer.close()
                await writer.wait_closed()

    monkeypatch.setattr("hub.app.address_monitor.POLL_SECONDS", 0.01)
    monkeypatch.setattr("nghitruong.app.server.schedule_forced_exit", do_nothing)
    client = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    client.check_hostname = False
    client.verify_mode = ssl.CERT_NONE
    port = free_port()
    settings = Settings(
        data_dir=tmp_path, host="127.0.0.1", port=port, origins=(f"https://{HOST}",)
    )
    keys = settings.keys_dir
    own = Issued(tmp_path / "own")
    old = Issued(tmp_path / "old", days_ago=400)
    write_private(keys / FILE, build(own.leaf, own.key))
    monitor = AddressMonitor(settings)
    assert settings.public_origins == (f"https://{HOST}", f"https://127.0.0.1:{port}")
    config = uvicorn.Config(
        Starlette(), port=port, ws="none", log_config=None, **tls_options(monitor)
    )
    ready = asyncio.Event()
    server = Server(config, monitor, ready.set, do_nothing)
    serving = asyncio.create_task(server.serve())
    try:
        await asyncio.wait_for(ready.wait(), PATIENCE)
        pair = certificates.renew(keys, settings.allowed_origins.names, datetime.now(UTC))
        renewed = pair.certificate.read_bytes()
        for unusable in (b"damaged", f"hosts {HOST}\n".encode() + old.key + old.leaf):
            write_private(keys / FILE, build(own.leaf, own.key))
            await serves(HOST, own.leaf)
            await serves("127.0.0.1", renewed)
            write_private(keys / FILE, unusable)
            await serves(HOST, renewed)
    finally:
        server.should_exit = True
        await asyncio.wait_for(serving, PATIENCE)

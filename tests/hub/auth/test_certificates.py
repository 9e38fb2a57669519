"""The hall's own authority: made once, its server certificate renewed when it must be."""

import ssl
import stat
from datetime import timedelta
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, load_pem_private_key

from hub.auth import certificates
from tests.hub.auth.certificates_helpers import HOSTS, NOW, server, trusted


def test_files_are_private(tmp_path: Path) -> None:
    server(tmp_path / "keys")
    files = list((tmp_path / "keys").iterdir())
    assert sorted(file.name for file in files) == [
        "authority.key",
        "authority.pem",
        "server.key",
        "server.pem",
    ]
    assert {stat.S_IMODE(file.stat().st_mode) for file in files} == {0o600}


def test_certificate_stays_while_it_fits(tmp_path: Path) -> None:
    first = server(tmp_path).certificate.read_bytes()
    assert server(tmp_path, HOSTS[::-1], days=300).certificate.read_bytes() == first


def test_certificate_is_renewed_when_addresses_change_or_its_end_is_near(tmp_path: Path) -> None:
    first = server(tmp_path).certificate.read_bytes()
    moved = server(tmp_path, (*HOSTS, "192.168.1.21")).certificate.read_bytes()
    aged = server(tmp_path, (*HOSTS, "192.168.1.21"), days=370).certificate.read_bytes()
    assert len({first, moved, aged}) == 3


def test_authority_stays_and_a_new_one_renews_the_certificate(tmp_path: Path) -> None:
    first = server(tmp_path)
    mark = certificates.fingerprint(tmp_path / "authority.pem")
    server(tmp_path, ("localhost",))
    assert certificates.fingerprint(tmp_path / "authority.pem") == mark
    assert len(mark.split(":")) == 32
    old = first.certificate.read_bytes()
    (tmp_path / "authority.pem").unlink()
    server(tmp_path, ("localhost",))
    assert certificates.fingerprint(tmp_path / "authority.pem") != mark
    assert first.certificate.read_bytes() != old


def test_browser_that_trusts_the_authority_trusts_the_hub(tmp_path: Path) -> None:
    assert trusted(server(tmp_path), (tmp_path / "authority.pem").read_text())


@pytest.mark.parametrize("wrong", [-20_000, -400, 4_000])
def test_tablets_go_on_trusting_an_authority_made_while_the_clock_was_wrong(
    tmp_path: Path, wrong: int
) -> None:
    server(tmp_path, days=wrong)
    installed = (tmp_path / "authority.pem").read_text()
    assert trusted(server(tmp_path), installed)


@pytest.mark.parametrize(("begins", "ends"), [(-3_400, 252), (900, 4_552)])
def test_an_authority_is_dated_anew_over_the_same_name_and_key(
    tmp_path: Path, begins: int, ends: int
) -> None:
    server(tmp_path)
    redated(tmp_path, begins, ends)  # it nears its end; it was made while the clock was ahead
    installed = (tmp_path / "authority.pem").read_text()
    pair, known = server(tmp_path), (tmp_path / "authority.pem").read_text()
    assert known != installed
    assert trusted(pair, known)
    assert (begins > 0) or trusted(pair, installed)


def test_a_clock_that_was_never_set_ends_no_good_certificate(tmp_path: Path) -> None:
    good = server(tmp_path).certificate.read_bytes()
    assert server(tmp_path, days=-20_000).certificate.read_bytes() == good
    moved = server(tmp_path, (*HOSTS, "192.168.1.21"), days=-20_000)
    assert trusted(moved, (tmp_path / "authority.pem").read_text())


@pytest.mark.parametrize("damaged", ["server.key", "server.pem"])
def test_files_that_do_not_fit_together_are_made_anew(tmp_path: Path, damaged: str) -> None:
    server(tmp_path / "other")
    for left in (b"", (tmp_path / "other" / damaged).read_bytes()):
        server(tmp_path)
        (tmp_path / damaged).write_bytes(left)
        assert trusted(server(tmp_path), (tmp_path / "authority.pem").read_text())


def test_der_is_the_authority_itself(tmp_path: Path) -> None:
    server(tmp_path)
    pem = (tmp_path / "authority.pem").read_text()
    assert certificates.der(tmp_path / "authority.pem") == ssl.PEM_cert_to_DER_cert(pem)


def redated(folder: Path, begins: int, ends: int) -> None:
    """Give the authority other days, counted from today."""
    found = x509.load_pem_x509_certificate((folder / "authority.pem").read_bytes())
    key = load_pem_private_key((folder / "authority.key").read_bytes(), None)
    assert isinstance(key, ec.EllipticCurvePrivateKey)
    made = x509.CertificateBuilder(
        found.issuer,
        found.subject,
        key.public_key(),
        found.serial_number,
        NOW + timedelta(days=begins),
        NOW + timedelta(days=ends),
        list(found.extensions),
    )
    signed = made.sign(key, hashes.SHA256())
    (folder / "authority.pem").write_bytes(signed.public_bytes(Encoding.PEM))

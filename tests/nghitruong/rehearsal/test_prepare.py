"""A rehearsal is vouched for by the authority that the tablets trust, and takes nothing away."""

from datetime import UTC, datetime
from pathlib import Path

from cryptography import x509

from hub.auth import certificates
from hub.auth.certificates import CertificateFiles
from hub.settings import Settings, load
from nghitruong.rehearsal.prepare import certificate_of
from nghitruong.rehearsal.server import FIXED

HOSTS = ("https://localhost:8000", "https://10.0.0.5:8000")


def signed_by(issuer: CertificateFiles, issued: CertificateFiles) -> None:
    """Raise unless one certificate was made by the other's key."""
    read = x509.load_pem_x509_certificate
    read(issued.certificate.read_bytes()).verify_directly_issued_by(
        read(issuer.certificate.read_bytes())
    )


def made(data: Path, real: Path, *, tls: bool = True) -> CertificateFiles | None:
    return certificate_of(Settings(data_dir=data, origins=HOSTS, tls=tls), real)


def test_the_tablets_own_authority_signs_and_its_key_stays_where_it_is(tmp_path: Path) -> None:
    real, data = tmp_path / "real", tmp_path / "rehearsal"
    authority = certificates.ensure_authority(real, "HĐND tỉnh", datetime.now(UTC))
    before = {path.name: path.read_bytes() for path in real.iterdir()}
    pair = made(data, real)
    assert pair is not None
    signed_by(authority, pair)
    assert {path.name: path.read_bytes() for path in real.iterdir()} == before
    keys = data / "keys"
    assert certificates.authority_file(keys).read_bytes() == authority.certificate.read_bytes()
    assert sorted(path.name for path in keys.iterdir()) == [
        "authority.pem",
        "server.key",
        "server.pem",
    ]


def test_without_one_the_rehearsal_has_an_authority_of_its_own(tmp_path: Path) -> None:
    pair = made(tmp_path / "rehearsal", tmp_path / "none")
    assert pair is not None
    signed_by(
        certificates.ensure_authority(tmp_path / "rehearsal/keys", "", datetime.now(UTC)), pair
    )
    assert not (tmp_path / "none").exists()


def test_the_authority_may_come_later_or_go_again(tmp_path: Path) -> None:
    real, data, now = tmp_path / "real", tmp_path / "rehearsal", datetime.now(UTC)
    made(data, real)
    authority = certificates.ensure_authority(real, "HĐND tỉnh", now)
    pair = made(data, real)
    assert pair is not None
    signed_by(authority, pair)
    own = made(data, tmp_path / "none")
    assert own is not None
    signed_by(certificates.ensure_authority(data / "keys", "", now), own)


def test_without_encryption_there_is_no_certificate(tmp_path: Path) -> None:
    assert made(tmp_path / "rehearsal", tmp_path / "none", tls=False) is None


def test_a_rehearsal_leaves_the_stores_in_the_environment_alone(tmp_path: Path) -> None:
    real = dict.fromkeys(("FILES_AT", "RECORDINGS_AT", "EXCHANGE_FOLDER"), str(tmp_path / "real"))
    environment = {f"NGHITRUONG_{name}": value for name, value in real.items()}
    chosen = load(tmp_path, environment | {"NGHITRUONG_EXCHANGE_ORGAN_ID": "H1"}, **FIXED)
    assert (chosen.files_dir.name, chosen.recordings_dir.name) == ("files", "recordings")
    assert not chosen.exchanges

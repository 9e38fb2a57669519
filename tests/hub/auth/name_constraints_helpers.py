"""What `test_name_constraints.py` shares with other tests."""

from datetime import UTC, datetime, timedelta

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec

from hub.auth import certificates
from hub.auth.certificates import CertificateFiles, authority_file

NOW = datetime.now(UTC)


def make_unconstrained(folder):
    """Write an authority as earlier versions did."""
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name.from_rfc4514_string("CN=Nghị Trường 2026-11-30")
    ends = NOW + timedelta(days=500)
    authority = certificates._build_authority(name, key, certificates.UNSET, ends, None)
    files = CertificateFiles(authority_file(folder), folder / "authority.key")
    certificates._write(files, authority, key)

"""A key in a PKCS#12 file that came with the request, and a test key made on the spot."""

import re
from datetime import UTC, datetime, timedelta
from functools import cached_property

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.asymmetric import ec, padding, rsa
from cryptography.hazmat.primitives.asymmetric.types import PrivateKeyTypes
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, pkcs12
from cryptography.x509.oid import NameOID
from msgspec import Struct

from hub.errors import UserError
from office.papers.signing.stamps import TEST_MARK

NAME_BYTES = 64  # X.509 has no room for more
PKCS12_START = re.compile(rb"\x30.{1,5}\x02\x01\x03", re.DOTALL)  # a sequence, then version 3
SIGNS_ONLY = x509.KeyUsage(True, True, False, False, False, False, False, False, False)


class FileKey(Struct, frozen=True, dict=True):
    content: bytes
    password: str

    def __repr__(self) -> str:
        return "FileKey(…)"

    def chain(self) -> tuple[bytes, ...]:
        return tuple(certificate.public_bytes(Encoding.DER) for certificate in self._opened[1])

    def sign(self, data: bytes) -> bytes:
        key = self._opened[0]
        if isinstance(key, rsa.RSAPrivateKey):
            return key.sign(data, padding.PKCS1v15(), SHA256())
        if isinstance(key, ec.EllipticCurvePrivateKey):
            return key.sign(data, ec.ECDSA(SHA256()))
        raise UserError("signing.key_kind")

    @cached_property
    def _opened(self) -> tuple[PrivateKeyTypes, list[x509.Certificate]]:
        """The private key and its certificates, the signer's first."""
        try:
            result = pkcs12.load_key_and_certificates(self.content, self.password.encode() or None)
        except ValueError, UnsupportedAlgorithm:
            is_key_file = PKCS12_START.match(self.content)
            raise UserError(
                "signing.file_locked" if is_key_file else "signing.file_other"
            ) from None
        key, certificate, others = result
        if key is None or certificate is None:
            raise UserError("signing.file_without_key")
        return key, [certificate, *others]


def trial_key(name: str, *, use_rsa: bool = False) -> FileKey:
    """Return a new key whose certificate says that it is for tests. Nobody keeps it."""
    key = (
        rsa.generate_private_key(65537, 2048)
        if use_rsa
        else ec.generate_private_key(ec.SECP256R1())
    )
    now = datetime.now(UTC)
    short = name.encode()[:NAME_BYTES].decode(errors="ignore") or TEST_MARK
    parts = ((NameOID.ORGANIZATION_NAME, TEST_MARK), (NameOID.COMMON_NAME, short))
    subject = x509.Name(x509.NameAttribute(*part) for part in parts)
    certificate = x509.CertificateBuilder(
        issuer_name=subject,
        subject_name=subject,
        public_key=key.public_key(),
        serial_number=x509.random_serial_number(),
        not_valid_before=now - timedelta(days=1),
        not_valid_after=now + timedelta(days=365),
    )
    signed = certificate.add_extension(SIGNS_ONLY, critical=True).sign(key, SHA256())
    packed = pkcs12.serialize_key_and_certificates(None, key, signed, None, NoEncryption())
    return FileKey(packed, "")

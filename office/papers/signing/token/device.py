"""A PKCS#11 token in this PC, through its maker's library."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pkcs11
from asn1crypto import algos, x509
from pkcs11 import Attribute, KeyType, Mechanism, ObjectClass
from pkcs11.util.ec import encode_ecdsa_signature

from hub.errors import UserError


class Device:
    """The token. It is looked for anew at each use, since people plug it in and out."""

    def __init__(self, library: str, label: str = "") -> None:
        try:
            self._library, self._label = pkcs11.lib(library), label
        except pkcs11.PKCS11Error, OSError, RuntimeError:
            raise UserError("signing.token_library", library=library) from None

    def chain(self) -> list[x509.Certificate]:
        """Return the signer's certificate first. Reading it needs no PIN."""
        with self._session() as session:
            return _certificates(session)[1]

    def sign(self, digest: bytes, pin: str) -> bytes:
        """Sign a SHA-256 digest with the token's key: ECDSA as DER, or RSA PKCS#1 v1.5."""
        with self._session(pin) as session:
            key = session.get_key(ObjectClass.PRIVATE_KEY, id=_certificates(session)[0])
            if key.key_type == KeyType.EC:
                return bytes(encode_ecdsa_signature(key.sign(digest, mechanism=Mechanism.ECDSA)))
            named = {"digest_algorithm": {"algorithm": "sha256"}, "digest": digest}
            return bytes(key.sign(algos.DigestInfo(named).dump(), mechanism=Mechanism.RSA_PKCS))

    @contextmanager
    def _session(self, pin: str | None = None) -> Iterator[Any]:
        """Open a session on the token, logged in if a PIN is given. Errors become UserError."""
        try:
            with self._token().open(user_pin=pin) as session:
                yield session
        except pkcs11.PinIncorrect, pkcs11.PinLenRange, pkcs11.PinInvalid:
            raise UserError("signing.token_pin_wrong") from None
        except pkcs11.PinLocked:
            raise UserError("signing.token_locked") from None
        except pkcs11.PKCS11Error:
            raise UserError("signing.token_absent") from None

    def _token(self) -> Any:
        ready = pkcs11.TokenFlag.TOKEN_INITIALIZED
        results = list(self._library.get_tokens(token_label=self._label or None, token_flags=ready))
        if len(results) != 1:  # a PIN tried on the wrong token would count towards locking it
            raise UserError("signing.token_several" if results else "signing.token_absent")
        return results[0]


def _certificates(session: Any) -> tuple[bytes, list[x509.Certificate]]:
    """Return the id of the signing key, and its certificate with the authorities' ones."""
    stored = [
        (entry[Attribute.ID], x509.Certificate.load(entry[Attribute.VALUE]))
        for entry in session.get_objects({Attribute.CLASS: ObjectClass.CERTIFICATE})
    ]
    personal = [pair for pair in stored if not pair[1].ca]
    if not personal:
        raise UserError("signing.token_empty")
    key, certificate = max(personal, key=lambda pair: _fitness(pair[1]))
    return key, [certificate, *(entry for _, entry in stored if entry.ca)]


def _fitness(certificate: x509.Certificate) -> tuple[bool, object]:
    """Rank a certificate: one for signing first, then the one that lasts longest.

    A token may also hold a certificate for encryption, and expired ones.
    """
    uses = certificate.key_usage_value.native if certificate.key_usage_value else ()
    return "non_repudiation" in uses, certificate.not_valid_after

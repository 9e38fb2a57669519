"""The interface of a signing key. Its methods run in a child process, never in the hub."""

from typing import Protocol


class Key(Protocol):
    """All that PAdES needs of a key. A token does the same through the browser: see `token/`."""

    def chain(self) -> tuple[bytes, ...]:
        """Return the signer's certificate and then those of its authorities, as DER."""

    def sign(self, data: bytes) -> bytes:
        """Return the signature of the SHA-256 of `data`: RSA PKCS#1 v1.5, or ECDSA as DER."""

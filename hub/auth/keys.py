"""The installation key: it encrypts TOTP secrets and notes, peppers PINs and signs CSRF tokens.

It is in the keys folder (or the environment, for several hubs) and never in the database, so a copy
of the database lets nobody sign in. docs/operate/backup.md lists what is lost with it.

Each key file has a spare named by its fingerprint. When an operator replaces the file, the spare
becomes a fallback, which only decrypts.
"""

import hmac
import os
import secrets
from collections.abc import Mapping
from contextlib import suppress
from hashlib import sha256
from pathlib import Path

from nacl.exceptions import CryptoError
from nacl.secret import SecretBox

from hub import atomic

FILE = "installation.key"
SPARE = "installation-{}.key"
VARIABLE = "NGHITRUONG_DOORS_KEY"
TOKEN_BYTES = 32
OTHERS = 0o077


class BadKey(Exception):
    """A key file or variable is invalid. `reason` is a catalogue key."""

    def __init__(self, reason: str, place: Path | str) -> None:
        super().__init__(f"{place} is no key")
        self.reason = reason
        self.place = place


class Key:
    """One 256-bit secret, used only through keys derived for one purpose each."""

    def __init__(self, secret: bytes, *fallbacks: bytes) -> None:
        if len(secret) != TOKEN_BYTES:
            raise ValueError("the doors' key must be 32 bytes")
        self._secret = secret
        self._box = SecretBox(self.digest("seal", b""))
        self._fallbacks = tuple(Key(fallback) for fallback in fallbacks)

    @property
    def with_fallbacks(self) -> tuple[Key, ...]:
        """The keys under which a stored digest may have been made, this one first."""
        return self, *self._fallbacks

    @property
    def fingerprint(self) -> str:
        return self.digest("fingerprint", b"").hex()[:12]

    def joined(self, other: Key) -> Key:
        """Return this key with another's secrets as further fallbacks."""
        known = (*self.with_fallbacks, *other.with_fallbacks)
        return Key(*dict.fromkeys(key._secret for key in known))

    def derive(self, purpose: str, data: bytes = b"") -> Key:
        """Return a key for one purpose, with matching fallbacks."""
        return Key(*(key.digest(purpose, data) for key in self.with_fallbacks))

    def digest(self, purpose: str, data: bytes) -> bytes:
        """Return the HMAC of `data` for one purpose."""
        return hmac.digest(self._secret, purpose.encode() + b"\0" + data, "sha256")

    def seal(self, data: bytes) -> bytes:
        """Encrypt and authenticate `data`."""
        return bytes(self._box.encrypt(data))

    def can_unseal(self, sealed: bytes) -> bool:
        """Return whether this key or a fallback can decrypt the data."""
        try:
            self.unseal(sealed)
        except ValueError:
            return False
        return True

    def unseal(self, sealed: bytes) -> bytes:
        """Decrypt with this key or a fallback, or raise ValueError."""
        for key in self.with_fallbacks:
            with suppress(CryptoError):
                return key._box.decrypt(sealed)
        raise ValueError("not sealed by this installation")


def load_key(folder: Path, environment: Mapping[str, str] = os.environ) -> Key:
    """Return the installation's key with its fallbacks. It is made at the first start."""
    if (given := environment.get(VARIABLE)) is not None:
        try:
            return Key(*map(bytes.fromhex, given.split(",")))
        except ValueError as error:
            raise BadKey("cli.key_variable", VARIABLE) from error
    file = folder / FILE
    spares = read_spares(folder)
    if not file.exists():
        write_private(file, spares[0] if spares else secrets.token_bytes(TOKEN_BYTES))
    secret = file.read_bytes()
    try:
        key = Key(secret, *(spare for spare in spares if spare != secret))
    except ValueError as error:
        raise BadKey("cli.key_installation", file) from error
    if secret not in spares:
        with suppress(OSError):  # a full or read-only disk must not stop the hub
            write_private(folder / SPARE.format(key.fingerprint), secret)
    return key


def read_key(folder: Path) -> Key | None:
    """Return the key that `load_key` would use, or None if it would make one. Write nothing."""
    if VARIABLE in os.environ:
        return load_key(folder)
    file = folder / FILE
    found = [file.read_bytes()] if file.exists() else []
    found += read_spares(folder)
    try:
        return Key(*dict.fromkeys(found)) if found else None
    except ValueError as error:
        raise BadKey("cli.key_installation", file) from error


def read_spares(folder: Path) -> list[bytes]:
    """Return the readable spare keys, the newest first."""
    spares = []
    for file in folder.glob(SPARE.format("*")):
        with suppress(OSError):
            spares.append((file.stat().st_mtime_ns, file.read_bytes()))
    return [secret for _, secret in sorted(spares, reverse=True) if len(secret) == TOKEN_BYTES]


def is_missing(folder: Path) -> bool:
    """Return whether loading the key would have to write its file."""
    return VARIABLE not in os.environ and not (folder / FILE).exists()


def is_lost(folder: Path) -> bool:
    """Return whether the folder has been used before but its key is missing."""
    return is_missing(folder) and any(folder.glob("*.pem"))


def restrict_permissions(folder: Path) -> list[Path]:
    """Restrict the key files to their owner. Return those that others could access."""
    exposed = [file for file in sorted(folder.glob("*.key")) if file.stat().st_mode & OTHERS]
    for file in exposed:
        with suppress(PermissionError):  # some file systems have no permissions
            file.chmod(0o600)
    return exposed


def write_private(file: Path, data: bytes) -> None:
    """Atomically write a file that only its owner can read."""
    file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    atomic.write(file, data, mode=0o600)


def new_token() -> str:
    """Return a random, URL-safe 256-bit token."""
    return secrets.token_urlsafe(TOKEN_BYTES)


def token_digest(token: str) -> bytes:
    """Hash a token for storage. A random 256-bit token needs no salt."""
    return sha256(token.encode()).digest()

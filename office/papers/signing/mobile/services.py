"""The interface of a service for signing by phone, and which of them are set up."""

import re
from base64 import b64decode
from collections.abc import Mapping, Sequence
from typing import Protocol

from msgspec import Struct

from hub.errors import UserError
from hub.settings import Settings

NAMES = {"smartca": "VNPT SmartCA", "mysign": "Viettel MySign"}
TIMEOUT = 20.0
UNLIMITED = 1000


class Credential(Struct, frozen=True):
    """A key at a service. One confirmation covers up to `multisign` signatures."""

    id: str
    chain: tuple[bytes, ...]
    multisign: int = UNLIMITED


class Service(Protocol):
    """One signer's account. A fault is a `ServiceError`; any other `UserError` is a final no."""

    def credentials(self) -> list[Credential]:
        """Return the account's keys."""

    def new_request_id(self) -> str:
        """Return an id for the next request, or "" if the service chooses it."""

    def send(self, request: str, credential: str, digests: Mapping[str, bytes]) -> str:
        """Ask the signer to sign SHA-256 digests, keyed by label. Return the id to poll."""

    def poll(self, request: str, labels: Sequence[str]) -> dict[str, bytes]:
        """Return the signatures by label, unverified; none while the signer has not confirmed."""


def is_set_up(name: str, settings: Settings) -> bool:
    """Return whether a service has an address and an id. A page's settings lack the secret."""
    if name == "smartca":
        return bool(settings.signing_smartca_url and settings.signing_smartca_id)
    return name == "mysign" and bool(settings.signing_mysign_url and settings.signing_mysign_id)


def offered(settings: Settings) -> dict[str, str]:
    return {name: title for name, title in NAMES.items() if is_set_up(name, settings)}


def decode_base64(value: str | None) -> bytes:
    """Decode base64 with line breaks or PEM armour. Anything unreadable gives no bytes."""
    try:
        return b64decode(re.sub(r"-----[A-Z ]+-----|\s", "", value or ""), validate=True)
    except ValueError:
        return b""


def clean_user_id(raw_value: str) -> str:
    """Return a typed user id without spaces, or refuse an implausible one."""
    user_id = "".join(raw_value.split())
    if not re.fullmatch(r"[\w.@+-]{3,64}", user_id, re.ASCII):
        raise UserError("mobile.bad_account")
    return user_id

"""STUN binding requests and responses, authenticated with the ICE password.

This is the part of STUN (RFC 8489) and ICE (RFC 8445) that a lite agent needs. It keeps no state,
and a response is never longer than its request.

Comprehension-optional attributes are ignored. A browser that embeds its first DTLS flight in one
then sends it separately.
"""

import hmac
from binascii import crc32
from hashlib import sha1
from ipaddress import IPv4Address
from struct import pack, unpack_from
from typing import NamedTuple

COOKIE = 0x2112A442
REQUEST, RESPONSE, ERROR_RESPONSE = 0x0001, 0x0101, 0x0111
USERNAME, INTEGRITY, MAPPED, FINGERPRINT = 0x0006, 0x0008, 0x0020, 0x8028
PRIORITY, USE_CANDIDATE, CONTROLLED = 0x0024, 0x0025, 0x8029
ERROR, UNKNOWN = 0x0009, 0x000A
COMPREHENSION_OPTIONAL = 0x8000  # an unknown attribute below this must be reported
# Attributes of RFC 8489 that have no meaning in a request to us.
UNEXPECTED = {0x0001, ERROR, UNKNOWN, 0x0014, 0x0015, 0x001C, 0x001D, 0x001E, MAPPED}
KNOWN = frozenset({USERNAME, INTEGRITY, PRIORITY, USE_CANDIDATE} | UNEXPECTED)
HEADER, MAX_BYTES = 20, 1500  # an Ethernet payload
MAX_USERNAME_BYTES = 508
FINGERPRINT_XOR = 0x5354554E


class BindingRequest(NamedTuple):
    """A binding request. The two ufrags are the halves of its USERNAME."""

    transaction: bytes
    local_ufrag: str
    remote_ufrag: str
    nominated: bool  # USE-CANDIDATE
    controlled: bool  # ICE-CONTROLLED, but a lite agent cannot take control
    unknown: tuple[int, ...]  # comprehension-required attributes that we do not know
    signed: bytes  # the bytes that MESSAGE-INTEGRITY covers
    signature: bytes

    def authentic(self, password: str) -> bool:
        """Return whether MESSAGE-INTEGRITY matches the password."""
        return hmac.compare_digest(_signature(self.signed, password), self.signature)


def parse(data: bytes) -> BindingRequest | None:
    """Parse a binding request. Return None if it is malformed or unsigned."""
    if not HEADER <= len(data) <= MAX_BYTES or len(data) % 4:
        return None
    kind, length, cookie = unpack_from("!HHL", data)
    if (kind, length, cookie) != (REQUEST, len(data) - HEADER, COOKIE):
        return None
    attributes, signed_until, at = dict[int, bytes](), 0, HEADER
    while at + 4 <= len(data) and not signed_until:
        name, size = unpack_from("!HH", data, at)
        if at + 4 + size > len(data):
            return None
        attributes.setdefault(name, data[at + 4 : at + 4 + size])
        signed_until = at if name == INTEGRITY else 0
        at += 4 + (size + 3) // 4 * 4
    return _request(data, attributes, signed_until) if signed_until else None


def _request(data: bytes, attributes: dict[int, bytes], signed_until: int) -> BindingRequest | None:
    """Build the request from its attributes. Any after MESSAGE-INTEGRITY are ignored."""
    signature = attributes[INTEGRITY]
    name = attributes.get(USERNAME, b"")
    local_ufrag, colon, remote_ufrag = name.decode("ascii", "replace").partition(":")
    if len(signature) != sha1().digest_size or not colon or len(name) > MAX_USERNAME_BYTES:
        return None
    length = signed_until + 4 + len(signature) - HEADER
    signed = data[:2] + pack("!H", length) + data[4:signed_until]
    nominated, controlled = USE_CANDIDATE in attributes, CONTROLLED in attributes
    unknown = tuple(
        value for value in attributes if value < COMPREHENSION_OPTIONAL and value not in KNOWN
    )
    return BindingRequest(
        data[8:HEADER], local_ufrag, remote_ufrag, nominated, controlled, unknown, signed, signature
    )


def binding_request(transaction: bytes, name: str, password: str) -> bytes:
    """Build a nominating binding request, for simulated peers."""
    named = pack("!HH", USERNAME, len(name)) + name.encode("ascii") + bytes(-len(name) % 4)
    return _signed_message(REQUEST, transaction, named + pack("!HH", USE_CANDIDATE, 0), password)


def binding_response(transaction: bytes, password: str, host: str, port: int) -> bytes:
    """Build a success response with the request's source address."""
    address = int(IPv4Address(host)) ^ COOKIE
    mapped = pack("!HHBBHL", MAPPED, 8, 0, 1, port ^ (COOKIE >> 16), address)
    return _signed_message(RESPONSE, transaction, mapped, password)


def unknown_attributes_response(
    transaction: bytes, password: str, unknown: tuple[int, ...]
) -> bytes:
    """Build the error response 420, Unknown Attribute."""
    listed = pack(f"!{len(unknown)}H", *unknown)
    attributes = pack("!HHHBB", ERROR, 4, 0, 4, 20) + pack("!HH", UNKNOWN, len(listed)) + listed
    return _signed_message(
        ERROR_RESPONSE, transaction, attributes + bytes(-len(listed) % 4), password
    )


def _signed_message(kind: int, transaction: bytes, attributes: bytes, password: str) -> bytes:
    signed = pack("!HHL", kind, len(attributes) + 24, COOKIE) + transaction + attributes
    message = signed + pack("!HH", INTEGRITY, 20) + _signature(signed, password)
    message = message[:2] + pack("!H", len(message) - HEADER + 8) + message[4:]
    return message + pack("!HHL", FINGERPRINT, 4, crc32(message) ^ FINGERPRINT_XOR)


def _signature(signed: bytes, password: str) -> bytes:
    return hmac.digest(password.encode(), signed, "sha1")

"""What `test_stun.py` shares with other tests."""

import hmac
from struct import pack

from aioice import stun as other

from media.transport import stun

PASSWORD = "0123456789abcdef"
DTLS_IN_STUN, DTLS_IN_STUN_ACK = 0xC070, 0xC071


def binding_request(
    name: str = "ours:theirs",
    password: str = PASSWORD,
    *,
    chosen: bool = False,
    role: str = "",
    more: dict[int, bytes] | None = None,
) -> bytes:
    """Return a request as another implementation makes it, with `more` that it does not know."""
    message = other.Message(other.Method.BINDING, other.Class.REQUEST)
    message.attributes["USERNAME"] = name
    message.attributes["PRIORITY"] = 1
    if chosen:
        message.attributes["USE-CANDIDATE"] = None
    if role:
        message.attributes[role] = 1
    if more:
        return with_more(message, more, password)
    message.add_message_integrity(password.encode())
    message.add_fingerprint()
    return bytes(message)


def with_more(message: other.Message, more: dict[int, bytes], password: str) -> bytes:
    """Return the message with attributes by their bare numbers, before its signature."""
    body = bytes(message)[20:]
    for name, value in more.items():
        body += pack("!HH", name, len(value)) + value + bytes(-len(value) % 4)
    signed = pack("!HHL", 0x0001, len(body) + 24, stun.COOKIE) + message.transaction_id + body
    return signed + pack("!HH", 0x0008, 20) + hmac.digest(password.encode(), signed, "sha1")

"""Only who knows the password gets in; an independent reader understands the answer."""

from struct import pack

import pytest
from aioice import stun as other
from hypothesis import given
from hypothesis import strategies as st

from media.transport import stun
from tests.media.transport.stun_helpers import (
    DTLS_IN_STUN,
    DTLS_IN_STUN_ACK,
    PASSWORD,
    binding_request,
)


def test_a_request_is_read_and_proves_itself() -> None:
    request = stun.parse(binding_request())
    assert request is not None
    assert (request.local_ufrag, request.remote_ufrag, request.nominated) == (
        "ours",
        "theirs",
        False,
    )
    assert request.authentic(PASSWORD)
    assert not request.authentic(PASSWORD + "x")
    chosen = stun.parse(binding_request(chosen=True, role="ICE-CONTROLLING"))
    assert chosen is not None
    assert chosen.nominated
    assert not chosen.controlled
    controlled = stun.parse(binding_request(role="ICE-CONTROLLED"))
    assert controlled is not None
    assert controlled.controlled


def test_the_answer_is_understood_and_not_longer() -> None:
    data = binding_request()
    request = stun.parse(data)
    assert request is not None
    answer = stun.binding_response(request.transaction, PASSWORD, "192.0.2.7", 50000)
    assert len(answer) <= len(data)
    message = other.parse_message(answer)
    assert message.check_message_integrity(PASSWORD.encode())
    assert message.message_class == other.Class.RESPONSE
    assert message.transaction_id == request.transaction
    assert message.attributes["XOR-MAPPED-ADDRESS"] == ("192.0.2.7", 50000)


def test_what_is_not_signed_or_not_a_request_is_nothing() -> None:
    bare = other.Message(other.Method.BINDING, other.Class.REQUEST)
    bare.attributes["USERNAME"] = "ours:theirs"
    assert stun.parse(bytes(bare)) is None
    assert stun.parse(stun.binding_response(bytes(12), PASSWORD, "192.0.2.7", 1)) is None
    assert stun.parse(binding_request("nobody")) is None
    assert stun.parse(binding_request() + b"\0\0\0\0") is None
    assert stun.parse(binding_request("x" * 600 + ":y")) is None
    assert stun.parse(binding_request(more={DTLS_IN_STUN: bytes(1500)})) is None


@pytest.mark.parametrize("size", [900, 1200, 1388])
def test_a_browser_may_put_its_handshake_into_a_request(size: int) -> None:
    data = binding_request(chosen=True, more={DTLS_IN_STUN: bytes(size), DTLS_IN_STUN_ACK: b""})
    assert len(data) <= 1500 - 28, "what fits a packet"
    request = stun.parse(data)
    assert request is not None
    assert request.authentic(PASSWORD)
    assert (request.local_ufrag, request.nominated, request.unknown) == ("ours", True, ())


def test_what_must_be_understood_and_is_not_is_named() -> None:
    request = stun.parse(binding_request(more={0x0003: bytes(4), DTLS_IN_STUN: b"", 0x7FFF: b"x"}))
    assert request is not None
    assert request.authentic(PASSWORD)
    assert request.unknown == (0x0003, 0x7FFF)
    refusal = stun.unknown_attributes_response(request.transaction, PASSWORD, request.unknown)
    message = other.parse_message(refusal)
    assert message.check_message_integrity(PASSWORD.encode())
    assert message.message_class == other.Class.ERROR
    assert message.transaction_id == request.transaction
    assert message.attributes["ERROR-CODE"][0] == 420
    assert pack("!HHHH", 0x000A, 4, 0x0003, 0x7FFF) in refusal


@given(st.integers(20, len(binding_request()) - 9), st.integers(1, 255))
def test_one_changed_byte_of_what_is_signed_is_no_proof(place: int, change: int) -> None:
    data = bytearray(binding_request())
    data[place] ^= change
    request = stun.parse(bytes(data))
    assert request is None or not request.authentic(PASSWORD)


@given(st.binary(max_size=700))
def test_whatever_comes_is_a_request_or_nothing(data: bytes) -> None:
    head = b"\0\1" + (len(data) // 4 * 4).to_bytes(2, "big") + b"\x21\x12\xa4\x42" + bytes(12)
    for whole in (data, head + data[: len(data) // 4 * 4]):
        request = stun.parse(whole)
        assert request is None or not request.authentic(PASSWORD)

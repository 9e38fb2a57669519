"""STUN binding requests, and the answers made from them."""

from media.transport import stun
from tests.media.transport.stun_helpers import DTLS_IN_STUN, PASSWORD, binding_request

MUTATIONS = []


def seeds() -> list[bytes]:
    return [
        binding_request(),
        binding_request(chosen=True, role="ICE-CONTROLLED"),
        binding_request(more={0x0003: bytes(4), DTLS_IN_STUN: bytes(90), 0x7FFF: b"x"}),
    ]


def parse(data: bytes) -> bool:
    stun.parse(data)
    # Few mutations keep the header's length right.
    data = data[:2] + (max(len(data) - stun.HEADER, 0) & 0xFFFF).to_bytes(2) + data[4:]
    if (request := stun.parse(data)) is None:
        return False
    request.authentic(PASSWORD)
    stun.binding_response(request.transaction, PASSWORD, "192.0.2.7", 50000)
    stun.unknown_attributes_response(request.transaction, PASSWORD, request.unknown)
    return True

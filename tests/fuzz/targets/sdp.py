"""A browser's SDP offer, and the answer made from it."""

from contextlib import suppress

from media.transport import sdp
from tests.fuzz import mutations
from tests.media.transport.sdp_helpers import BROWSER, END, SLOTS, TRACKS

MUTATIONS = mutations.TEXT


def seeds() -> list[bytes]:
    return [BROWSER.encode(), sdp.write_offer(SLOTS, END).encode()]


def parse(data: bytes) -> bool:
    with suppress(sdp.BadDescription):
        offer = sdp.parse(data.decode(errors="replace"))
        for section in sdp.track_sections(offer, TRACKS).values():
            first = section.payload_type(sdp.codec_of(section.kind))
            assert {first, section.rtx_payload_type(first)} <= {None, *range(128)}, (
                "RTP has seven bits"
            )
        sdp.write_answer(offer, TRACKS, END)
        return True
    return False

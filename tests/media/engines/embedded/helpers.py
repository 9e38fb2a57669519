"""What `test_publisher.py` shares with other tests."""

from types import SimpleNamespace

from media.engines.embedded.publisher import Publisher
from media.transport import sdp
from tests.media.transport.sdp_helpers import BROWSER, TRACKS

VOICE, VIDEO, RESENT = 1001, 2001, 2002  # as `BROWSER` declares them


def unencrypted_publisher() -> Publisher:
    publisher = Publisher(SimpleNamespace(), "person/A1", print, lambda: 1e9)
    publisher.transport.srtp = SimpleNamespace(
        unprotect=bytes, unprotect_rtcp=bytes, protect_rtcp=bytes
    )
    publisher.declare(sdp.parse(BROWSER), TRACKS)
    return publisher

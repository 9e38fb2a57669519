"""A publisher reports to its device, whatever the device has sent or left unsent."""

from aiortc.rtp import RtcpPacket

from media.transport import rtcp
from tests.media.engines.embedded.helpers import VIDEO, unencrypted_publisher


def test_a_sender_report_of_yesterday_is_answered_with_the_longest_delay() -> None:
    publisher, sent = unencrypted_publisher(), []
    publisher.transport.send = sent.append
    publisher.transport.on_datagram(rtcp.sender_report(VIDEO, 1 << 63, 960, 3, 7), now=0)
    publisher.send_reports(now=2)
    publisher.send_reports(now=24 * 3600)
    delays = [RtcpPacket.parse(report)[0].reports[1].dlsr for report in sent]
    assert delays == [2 * 65536, 2**32 - 1]

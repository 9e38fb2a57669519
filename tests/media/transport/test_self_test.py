"""What is borrowed keeps its contract; where it does not, nothing starts."""

import asyncio

import pytest
from aiortc import RTCDtlsTransport
from hypothesis import given
from hypothesis import strategies as st

from hub.meeting.people import Party
from media.engines.embedded.engine import EmbeddedEngine
from media.engines.interface import RequestError, SubscribeRequest
from media.rtp.feedback import KeyFrameRequest, Nack, Remb, SenderInfo
from media.transport import dtls, rtcp, self_test, versions
from media.transport.versions import SelfTestFailed
from tests.support.pace import PATIENCE


async def test_the_installed_versions_keep_the_contract() -> None:
    await self_test.run()


async def test_another_version_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(versions.PINNED, "aiortc", "1.17.")
    with pytest.raises(SelfTestFailed, match=r"aiortc .*, not 1\.17\."):
        await EmbeddedEngine(["127.0.0.1"], 0, lambda _: None).__aenter__()


async def test_a_failed_test_refuses_the_first_connection_and_ends_the_engine(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.delattr(RTCDtlsTransport, "_set_role")
    async with EmbeddedEngine(["127.0.0.1"], 0, lambda _: None) as engine:
        with pytest.raises(RequestError, match="media_away"):
            await engine.subscribe(
                SubscribeRequest(
                    meeting="1", connection="1/a", party=Party(person="a"), room="hall", slots=()
                )
            )
        with pytest.raises(SelfTestFailed):
            await asyncio.wait_for(engine.ticker, PATIENCE)


@pytest.mark.parametrize("name", ["_do_handshake", "_setup_srtp", "_recv_next", "_set_role"])
async def test_a_part_that_is_no_longer_there_is_noticed(
    monkeypatch: pytest.MonkeyPatch, name: str
) -> None:
    monkeypatch.delattr(RTCDtlsTransport, name)
    with pytest.raises(SelfTestFailed):
        await self_test.run()


async def test_a_stranger_with_another_fingerprint_is_refused(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(dtls.DtlsTransport, "fingerprint", "AA:BB")
    with pytest.raises(SelfTestFailed):
        await self_test.run()


def test_wishes_for_pictures_come_in_two_forms() -> None:
    fir = bytes.fromhex("84ce0004 00000001 00000000 00000007 01000000")
    assert list(rtcp.parse(fir)) == [KeyFrameRequest(7)]
    assert list(rtcp.parse(rtcp.pli(1, 9))) == [KeyFrameRequest(9)]


def test_a_clock_is_told_as_it_was() -> None:
    said = rtcp.sender_report(5, 1 << 63, 960, 1 << 33, 7)
    assert list(rtcp.parse(said)) == [SenderInfo(5, 1 << 63, 960)]
    assert list(rtcp.parse(rtcp.remb(1, 3_000_000, [2]))) == [Remb(3_000_000 & ~15)]


@pytest.mark.slow
@given(st.sets(st.integers(0, 400), min_size=1), st.integers(0, 65535))
def test_every_missing_packet_is_asked_for_over_the_end_of_the_numbers(
    missing: set[int], start: int
) -> None:
    sequences = [(start + one) % 65536 for one in sorted(missing)]
    said = list(rtcp.parse(rtcp.nack(1, 2, sequences)))
    assert all(isinstance(one, Nack) for one in said)
    assert [one for part in said if isinstance(part, Nack) for one in part.sequences] == sequences


@given(st.binary(max_size=200))
def test_broken_feedback_says_nothing(data: bytes) -> None:
    for kind in range(200, 208):
        head = bytes([0x81, kind]) + (len(data) // 4).to_bytes(2, "big")
        for _ in rtcp.parse(head + data[: len(data) // 4 * 4]):
            pass
    for _ in rtcp.parse(data):
        pass

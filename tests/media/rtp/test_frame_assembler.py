"""Whole pictures, in order, beginning with one that needs none before it."""

from media.rtp.frame_assembler import MAX_FRAME_PACKETS, MAX_QUEUED, Frame, FrameAssembler
from media.rtp.retransmission import ForwardedPacket

KEY, MORE = b"\x10\x00key", b"\x00more"
BUILDS_ON = b"\x10\x01next"


def kept(place: int, payload: bytes, *, ends: bool = True, time: int = 0) -> ForwardedPacket:
    return ForwardedPacket(place, time, int(ends), payload)


def shown(pictures: FrameAssembler, *packets: ForwardedPacket) -> list[Frame]:
    return [picture for packet in packets for picture in pictures.push(packet)]


def test_it_begins_with_a_whole_picture() -> None:
    pictures = FrameAssembler()
    assert shown(pictures, kept(1, BUILDS_ON), kept(2, MORE)) == []
    assert pictures.needs_key_frame
    assert shown(pictures, kept(3, KEY, time=9)) == [Frame(9, True, b"\x00key")]
    assert not pictures.needs_key_frame
    assert shown(pictures, kept(4, BUILDS_ON, time=12)) == [Frame(12, False, b"\x01next")]


def test_parts_are_joined_in_their_order_whenever_they_come() -> None:
    pictures = FrameAssembler()
    assert shown(pictures, kept(3, KEY, ends=False), kept(5, MORE)) == []
    assert shown(pictures, kept(4, MORE, ends=False)) == [Frame(0, True, b"\x00keymoremore")]
    assert shown(pictures, kept(4, MORE), kept(2, MORE)) == []  # copies, and what is too late


def test_what_broke_off_is_left_out() -> None:
    pictures = FrameAssembler()
    assert shown(pictures, kept(3, KEY, ends=False), kept(4, KEY, time=5)) == [
        Frame(5, True, b"\x00key")
    ]


def test_a_hole_that_is_not_filled_ends_at_the_next_whole_picture() -> None:
    pictures = FrameAssembler()
    shown(pictures, kept(3, KEY))
    beyond = [kept(5 + n, BUILDS_ON) for n in range(MAX_QUEUED + 1)]
    assert shown(pictures, *beyond) == []
    assert pictures.needs_key_frame
    last = 5 + MAX_QUEUED
    assert len(shown(pictures, kept(last + 1, KEY), kept(last + 2, BUILDS_ON))) == 2
    assert not pictures.needs_key_frame


def test_a_picture_without_an_end_takes_no_more_than_it_may() -> None:
    pictures = FrameAssembler()
    endless = [kept(1, KEY, ends=False)]
    endless += [kept(2 + n, MORE, ends=False) for n in range(2 * MAX_FRAME_PACKETS)]
    (picture,) = shown(pictures, *endless, kept(2 + 2 * MAX_FRAME_PACKETS, MORE))
    assert len(picture.data) <= MAX_FRAME_PACKETS * 5

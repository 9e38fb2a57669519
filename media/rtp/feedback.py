"""RTCP reports and feedback messages as plain values."""

from typing import NamedTuple


class KeyFrameRequest(NamedTuple):
    """A PLI (RFC 4585) or FIR (RFC 5104)."""

    ssrc: int


class Nack(NamedTuple):
    """A generic NACK: the sequence numbers that the peer is missing."""

    ssrc: int
    sequences: tuple[int, ...]


class LossReport(NamedTuple):
    """The fraction lost, of 256, from a peer's report block."""

    ssrc: int
    fraction_lost: int


class SenderInfo(NamedTuple):
    """An NTP time and the matching RTP timestamp, from a sender report."""

    ssrc: int
    ntp: int
    timestamp: int


class Remb(NamedTuple):
    """A receiver's estimated maximum bitrate, in bits a second."""

    rate: int


Feedback = KeyFrameRequest | Nack | LossReport | SenderInfo | Remb


class ReportBlock(NamedTuple):
    """Reception statistics for a receiver report (RFC 3550, 6.4.1)."""

    ssrc: int
    fraction_lost: int
    lost: int
    highest: int
    lsr: int = 0  # the middle 32 bits of the last sender report's NTP time
    dlsr: int = 0  # the delay since that report, in 1/65536 s

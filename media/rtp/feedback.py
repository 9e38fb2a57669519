"""RTCP reports and feedback messages as plain values."""

from __future__ import annotations

from typing import NamedTuple


class KeyFrameRequest(NamedTuple):
    """They can't go on without a whole picture of this stream (PLI, FIR)."""

    ssrc: int


class Nack(NamedTuple):
    """They have not received these packets of this stream (NACK)."""

    ssrc: int
    sequences: tuple[int, ...]


class LossReport(NamedTuple):
    """How much of this stream was lost on the way to them, of 256 (receiver report)."""

    ssrc: int
    fraction_lost: int


class SenderInfo(NamedTuple):
    """At this moment on their clock (NTP) the samples of this stream were at this time."""

    ssrc: int
    ntp: int
    timestamp: int


class Remb(NamedTuple):
    """So many bits a second can reach them (REMB)."""

    rate: int


Feedback = KeyFrameRequest | Nack | LossReport | SenderInfo | Remb


class ReportBlock(NamedTuple):
    """How a stream has arrived here, to be told to its sender."""

    ssrc: int
    fraction_lost: int
    lost: int
    highest: int
    lsr: int = 0  # the middle of their last report's NTP time,
    dlsr: int = 0  # and how long ago it came, in 65536ths of a second

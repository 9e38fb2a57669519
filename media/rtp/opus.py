"""The duration of an Opus packet, and silent packets to fill gaps."""

from collections.abc import Iterator

RATE = 48_000
MIN_SAMPLES, MAX_SAMPLES = 120, 5760  # samples of one packet
SILK, HYBRID, CELT = (480, 960, 1920, 2880), (480, 960), (120, 240, 480, 960)
SILENT_FRAME = b"\xff\xfe"  # the silence flag of a CELT frame
SILENCES = tuple((CELT[size], bytes([28 + size << 3]) + SILENT_FRAME) for size in (3, 2, 1, 0))


def samples(packet: bytes) -> int:
    """Return how many samples a packet lasts (RFC 6716); 0 for one that can't be read."""
    if not packet:
        return 0
    config, code = packet[0] >> 3, packet[0] & 3
    if config < 12:
        frame = SILK[config & 3]
    elif config < 16:
        frame = HYBRID[config & 1]
    else:
        frame = CELT[config & 3]
    if code < 3:
        return frame * (2 if code else 1)
    frames = packet[1] & 63 if len(packet) > 1 else 0
    return frame * frames if frame * frames <= MAX_SAMPLES else 0


def channels(packet: bytes) -> int:
    """Return how many channels a packet has."""
    return 2 if packet[0] & 4 else 1


def silence(duration: int) -> Iterator[tuple[int, bytes]]:
    """Yield packets of silence with what each lasts, as near to so many samples as can be."""
    for size, packet in SILENCES:
        while duration >= size:
            yield size, packet
            duration -= size

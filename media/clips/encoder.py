"""Encodes pictures as VP8, one frame for each and at once."""

from fractions import Fraction

import av
from av.video.frame import PictureType

RATE = 25
BITS_PER_PIXEL = 2  # each second
REALTIME = {"deadline": "realtime", "cpu-used": "-8", "lag-in-frames": "0", "qmax": "30"}


class Vp8Encoder:
    """One run of pictures of one size; the first is a key frame."""

    def __init__(self, size: tuple[int, int], **options: str) -> None:
        codec = av.CodecContext.create("libvpx", "w")
        codec.width, codec.height = size
        codec.pix_fmt, codec.time_base = "yuv420p", Fraction(1, RATE)
        codec.bit_rate, codec.thread_count = size[0] * size[1] * BITS_PER_PIXEL, 1
        codec.options = {**REALTIME, **options}
        self._codec, self._size, self._count = codec, size, 0

    def encode(self, frame: av.VideoFrame, *, key: bool = False) -> bytes:
        """Return the next picture, scaled to the run's size."""
        fitted = frame.reformat(*self._size, "yuv420p")
        fitted.pts, fitted.time_base = self._count, Fraction(1, RATE)
        fitted.pict_type = PictureType.I if key else PictureType.NONE
        self._count += 1
        return b"".join(map(bytes, self._codec.encode(fitted)))

"""Encodes H.264 Baseline and AAC into MPEG-TS, which the oldest phones play."""

from fractions import Fraction
from io import BytesIO
from typing import Any

import av
from av.filter import Graph
from av.video.frame import PictureType

from media.broadcast.segments import SEGMENT_SECONDS
from media.clips.pcm import RATE

STEP = 3 * 1024  # samples to a picture: three AAC frames
STEPS = round(SEGMENT_SECONDS * RATE / STEP)
WIDTH, HEIGHT = 640, 360
H264 = {
    "preset": "superfast",
    "tune": "zerolatency",
    "profile": "baseline",
    "x264-params": f"keyint={STEPS}:scenecut=0:crf=26:vbv-maxrate=550:vbv-bufsize=550",
}
# Without `max_delay`, each AAC frame is padded to whole TS packets, which doubles the sound's size.
MUXING = {"mpegts_flags": "initial_discontinuity", "max_delay": "700000", "pat_period": "2"}


class Encoder:
    """The codecs run on across segments, so no seam is heard."""

    def __init__(self) -> None:
        self._container = av.open(BytesIO(), "w", "mpegts")
        self._video = self._container.add_stream("libx264", Fraction(RATE, STEP), H264)
        codec = self._video.codec_context
        codec.width, codec.height, codec.thread_count = WIDTH, HEIGHT, 1
        self._audio = self._container.add_stream("aac", RATE, {"aac_coder": "fast"}, layout="mono")
        self._audio.codec_context.bit_rate = 36_000
        self._container.start_encoding()
        self._black = av.VideoFrame.from_bytes(bytes(WIDTH * HEIGHT * 4), WIDTH, HEIGHT)
        self._scaler: tuple[object, Graph] | None = None
        self._packets: list[tuple[str, av.Packet[Any]]] = []
        self._step = STEPS  # AAC begins before its first sample, and no time may be negative

    def put(self, pcm: bytes, frame: av.VideoFrame | None) -> None:
        video = self._scale(frame or self._black)
        video.pts, video.time_base = self._step, Fraction(STEP, RATE)
        video.pict_type = PictureType.NONE
        audio = av.AudioFrame("s16", "mono", STEP)
        audio.planes[0].update(pcm)
        audio.pts, audio.time_base, audio.sample_rate = self._step * STEP, Fraction(1, RATE), RATE
        self._packets += [("video", entry) for entry in self._video.encode(video)]
        self._packets += [("audio", entry) for entry in self._audio.encode(audio)]
        self._step += 1

    def cut(self) -> tuple[bytes, bytes]:
        """Return what was put since the last cut, with the picture and without."""
        both = self._muxed(self._video, self._audio), self._muxed(self._audio)
        self._packets.clear()
        return both

    def _muxed(self, *sources: av.stream.Stream) -> bytes:
        file = BytesIO()
        with av.open(file, "w", "mpegts", container_options=MUXING) as container:
            streams = {
                str(source.type): container.add_stream_from_template(source, True)
                for source in sources
            }
            for kind, packet in self._packets:
                if kind in streams:
                    packet.stream = streams[kind]
                    container.mux(packet)
        return file.getvalue()

    def _scale(self, frame: av.VideoFrame) -> av.VideoFrame:
        """A phone that is held upright gets bars, not a wide face."""
        shape = frame.width, frame.height, frame.format.name
        if self._scaler is None or self._scaler[0] != shape:
            graph, size = Graph(), f"{WIDTH}:{HEIGHT}"
            graph.link_nodes(
                graph.add("buffer", "video_size={}x{}:pix_fmt={}:time_base=1/1".format(*shape)),
                graph.add("scale", f"{size}:force_original_aspect_ratio=1:force_divisible_by=2"),
                graph.add("pad", f"{size}:-1:-1"),
                graph.add("format", "yuv420p"),
                graph.add("buffersink"),
            ).configure()
            self._scaler = shape, graph
        self._scaler[1].vpush(frame)
        return self._scaler[1].vpull()

"""What `test_joining.py` shares with other tests."""

import json
import zlib

from hub import wire
from hub.compression import PIECE_BYTES
from nghitruong.edge.mirror import texts_in
from tests.hub.everything_helpers import Glass

OUTDATED = frozenset({"axke-WAQDmms"})  # the screen returns, and holds nothing of use


def inflated(frames):
    *pieces, last = texts_in(b"".join(frames))
    assert last == b""
    assert max(map(len, pieces)) <= PIECE_BYTES
    return zlib.decompress(b"".join(pieces), -zlib.MAX_WBITS)


class Newcomer(Glass):
    pieces = ()

    def write(self, data):
        if data.startswith(b"\x82"):
            self.pieces += (data,)
            if [*texts_in(data)][-1]:
                return
            data, self.pieces = wire.frame(inflated(self.pieces)), ()
        assert self.parts or json.loads(next(texts_in(data)))["say"] == "snapshot"
        super().write(data)

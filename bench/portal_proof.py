"""Does a phone's proof of work."""

from itertools import count

from portal.kit.work import ROUNDS, fits


def solved(key: str, bits: int) -> str:
    found = (next(it for it in count() if fits(key, turn, it, bits)) for turn in range(ROUNDS))
    return ".".join(map(str, found))

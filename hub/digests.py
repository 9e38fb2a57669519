"""Find the parts that a returning screen already holds, by their digests.

Hub and screen each compute a digest from the part's content alone (`hub/client/digests.ts`). So it
holds after any patches, on any hub and for any journal. The screen's own part never has one.
"""

import hashlib
from base64 import urlsafe_b64encode
from collections.abc import Collection, Mapping
from functools import lru_cache

from msgspec import Raw, json

DIGEST_BYTES = 9
MAX_DIGESTS = 64
DIGESTS_KEPT = 64


def parse_digests(parameter: str) -> frozenset[str]:
    """Return the digests in the query parameter `have`. A malformed one just matches nothing."""
    return frozenset(filter(None, parameter.split(".", MAX_DIGESTS)[:MAX_DIGESTS]))


def matching_parts(texts: Mapping[str, Raw], digests: Collection[str]) -> tuple[str, ...]:
    """Return the names of the parts whose digest is among `digests`."""
    if not digests:
        return ()
    return tuple(name for name, text in texts.items() if digest(name, bytes(text)) in digests)


@lru_cache(DIGESTS_KEPT)
def digest(name: str, text: bytes) -> str:
    """Return the digest of a part's JSON text, whatever the order of its fields."""
    canonical = json.encode({name: _decoder.decode(text)}, order="sorted")
    return urlsafe_b64encode(hashlib.sha256(canonical).digest()[:DIGEST_BYTES]).decode()


def _parse_float(text: str) -> float:
    number = float(text)
    return int(number) if number.is_integer() else number  # JavaScript writes 1.0 as 1


_decoder = json.Decoder(float_hook=_parse_float)

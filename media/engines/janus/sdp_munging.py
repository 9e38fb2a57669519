"""Rewrites SDP between peers and Janus."""

from collections.abc import Container, Iterator, Sequence
from itertools import pairwise

DUMMY_CANDIDATE = "a=candidate:1 1 udp 1 127.0.0.1 9 typ host"


def sanitize(description: str, mids: Container[str]) -> str:
    """Return a peer's SDP without its candidates, and with all sections but `mids` rejected.

    A peer must not direct Janus to an address of its choice. One dummy candidate remains, because
    Janus would not wait without any.
    """
    parts = list(_split_sections(description))
    lines = [line for line in parts[0] if not _is_candidate(line)]
    for part in parts[1:]:
        mid = next((line[6:] for line in part if line.startswith("a=mid:")), "")
        first = part[0] if mid in mids else _rejected(part[0])
        lines += [first, *(line for line in part[1:] if not _is_candidate(line)), DUMMY_CANDIDATE]
    return "\r\n".join([*lines, ""])


def set_msids(offer: str, streams: Sequence[str]) -> str:
    """Give each slot of Janus's offer its own msid.

    Janus puts all slots in one stream, but a video must be synchronised with one voice only.
    """
    parts = list(_split_sections(offer))
    lines = list(parts[0])
    for place, (stream, part) in enumerate(zip(streams, parts[1:], strict=True)):
        msid = f"a=msid:{stream} slot{place}"
        lines += [msid if line.startswith("a=msid:") else line for line in part]
    return "\r\n".join([*lines, ""])


def add_candidate(description: str, host: str, port: int) -> str:
    """Add a candidate of the lowest priority to each section of Janus's SDP that has others."""
    candidate = f"a=candidate:announced 1 udp 1 {host} {port} typ host"
    lines = []
    for section in _split_sections(description):
        others = [index for index, line in enumerate(section) if line.startswith("a=candidate:")]
        if others:
            section.insert(others[-1] + 1, candidate)
        lines += section
    return "\r\n".join([*lines, ""])


def _split_sections(text: str) -> Iterator[list[str]]:
    """Yield the session's lines, then those of each media section."""
    lines = [line for line in text.splitlines() if line]
    starts = [place for place, line in enumerate(lines) if line.startswith("m=")]
    for start, end in pairwise([0, *starts, len(lines)]):
        yield lines[start:end]


def _is_candidate(line: str) -> bool:
    return line.startswith(("a=candidate:", "a=end-of-candidates"))


def _rejected(line: str) -> str:
    kind, _, rest = line.split(" ", 2)
    return f"{kind} 0 {rest}"

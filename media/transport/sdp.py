"""SDP: parses a browser's offers and answers, and writes ours.

The parser reads only the attributes in use, and bounds the length and the number of sections.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, NoReturn

from msgspec import Struct, field

from hub.meeting.media.gates import Track

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

LONGEST, LONGEST_LINE, MOST_LINES, MOST_SECTIONS = 64 * 1024, 1024, 2000, 50
DIRECTIONS = frozenset({"sendrecv", "sendonly", "recvonly", "inactive"})
FINGERPRINTS = frozenset({"sha-256", "sha-384", "sha-512"})


class BadDescription(Exception):
    """This is not how a browser describes what it would send or receive."""


class Codec(Struct):
    """A way of writing sound or picture, and which other it repeats (RTX)."""

    name: str
    repeats: int | None = None


class Section(Struct):
    """One track as described."""

    kind: str
    mid: str = ""
    direction: str = "sendrecv"
    rejected: bool = False
    formats: tuple[int, ...] = ()
    codecs: dict[int, Codec] = field(default_factory=dict)
    extensions: dict[str, int] = field(default_factory=dict)
    ssrcs: list[int] = field(default_factory=list)
    pairs: dict[int, int] = field(default_factory=dict)  # a stream and the one that repeats it

    def payload_type(self, name: str) -> int | None:
        """Return the first payload type that is written this way."""
        return next((value for value, codec in self._listed() if codec.name == name), None)

    def repeating(self, payload_type: int) -> int | None:
        """Return the payload type under which packets of another are sent again."""
        pairs = self._listed()
        return next((value for value, codec in pairs if codec.repeats == payload_type), None)

    def _listed(self) -> Iterator[tuple[int, Codec]]:
        """Yield the codecs of the `m=` line, whose payload types are known to fit a packet."""
        return ((value, self.codecs[value]) for value in self.formats if value in self.codecs)


class Description(Struct):
    """One end of a connection: how it is reached and what it would send or receive."""

    sections: list[Section] = field(default_factory=list)
    username: str = ""
    password: str = ""
    fingerprint: tuple[str, str] = ("", "")
    setup: str = ""


def read(text: str) -> Description:
    """Return the description; raise BadDescription for anything else."""
    if len(text) > LONGEST:
        _refuse("too long")
    lines = text.splitlines()
    if len(lines) > MOST_LINES or any(len(line) > LONGEST_LINE for line in lines):
        _refuse("too many or too long lines")
    description = Description()
    try:
        for line in lines:
            _take(description, line)
    except (ValueError, IndexError, KeyError) as wrong:
        raise BadDescription("unreadable line") from wrong
    _check(description)
    return description


def _take(description: Description, line: str) -> None:
    if line.startswith("m="):
        _begin(description, line[2:].split())
    elif line.startswith("a="):
        name, _, value = line[2:].partition(":")
        if description.sections:
            _take_of_section(description.sections[-1], name, value)
        _take_of_end(description, name, value)


def _begin(description: Description, words: list[str]) -> None:
    if len(description.sections) == MOST_SECTIONS:
        _refuse("too many sections")
    formats = tuple(int(word) for word in words[3:] if word.isdecimal() and int(word) < 128)
    description.sections.append(Section(words[0], rejected=words[1] == "0", formats=formats))


def _take_of_section(section: Section, name: str, value: str) -> None:
    if name in DIRECTIONS:
        section.direction = name
    elif name == "mid":
        section.mid = value
    elif name == "rtpmap":
        payload_type, codec = value.split()[:2]
        section.codecs[int(payload_type)] = Codec(codec.lower())
    elif name == "fmtp":
        payload_type, *parameters = value.split(maxsplit=1)
        _take_parameters(section, payload_type, *parameters)
    elif name == "extmap":
        number, uri = value.split()[:2]
        section.extensions[uri] = int(number.partition("/")[0])
    elif name == "ssrc":
        ssrc = _ssrc(value.split()[0])
        if ssrc not in section.ssrcs:
            section.ssrcs.append(ssrc)
    elif name == "ssrc-group" and value.startswith("FID "):
        first, second = value.split()[1:3]
        section.pairs[_ssrc(first)] = _ssrc(second)


def _take_parameters(section: Section, payload_type: str, text: str = "") -> None:
    for parameter in text.split(";"):
        key, _, value = parameter.strip().partition("=")
        if key == "apt" and int(payload_type) in section.codecs:
            section.codecs[int(payload_type)].repeats = int(value)


def _take_of_end(description: Description, name: str, value: str) -> None:
    """Take how the end is reached; in a bundle the first one said holds for all."""
    if name == "ice-ufrag":
        description.username = description.username or value
    elif name == "ice-pwd":
        description.password = description.password or value
    elif name == "setup":
        description.setup = description.setup or value
    elif name == "fingerprint" and not description.fingerprint[0]:
        algorithm, digest = value.split()[:2]
        if algorithm.lower() in FINGERPRINTS:
            description.fingerprint = algorithm.lower(), digest.upper()


def _check(description: Description) -> None:
    if not (description.username and description.password and description.fingerprint[0]):
        _refuse("no credentials")
    mids = [section.mid for section in description.sections]
    if not mids or len(set(mids)) < len(mids) or not all(mid.isalnum() for mid in mids):
        _refuse("no or doubled names of sections")
    ssrcs = [ssrc for section in description.sections for ssrc in section.ssrcs]
    if len(set(ssrcs)) < len(ssrcs):
        _refuse("doubled streams")


def _ssrc(text: str) -> int:
    number = int(text)
    if not 0 <= number < 1 << 32:
        _refuse("no stream")
    return number


def _refuse(reason: str) -> NoReturn:
    raise BadDescription(reason)


LEVEL = "urn:ietf:params:rtp-hdrext:ssrc-audio-level"
OPUS, VP8 = "opus/48000/2", "vp8/90000"
VOICE_TYPE, PICTURE_TYPE, REPEATED_TYPE = 111, 96, 97
RATES = {
    Track.VOICE: 48_000,
    Track.THUMBNAIL: 150_000,
    Track.FULL: 1_500_000,
    Track.SCREEN: 1_500_000,
}


class End(Struct, frozen=True):
    """How we are reached; `version` counts up each time it changes."""

    username: str
    password: str
    fingerprint: str
    addresses: tuple[tuple[str, int], ...]
    version: int = 1


class Offered(Struct, frozen=True):
    """A slot as offered: `stream` names what belongs together, so that lips fit the voice."""

    kind: str
    stream: str
    ssrc: int
    repeated_ssrc: int


def kind_of(track: Track) -> str:
    """Return what browsers call a track of this kind."""
    return "audio" if track is Track.VOICE else "video"


def write_answer(offer: Description, tracks: Mapping[str, Track], end: End) -> str:
    """Return the answer that takes these sections, by their mid, and refuses all others."""
    sections = [section.mid for section in offer.sections if section.mid in tracks]
    lines = _session(end, sections)
    for section in offer.sections:
        if section.mid in tracks:
            lines += _taken(section, tracks[section.mid], end)
        else:
            lines += [f"m={section.kind} 0 UDP/TLS/RTP/SAVPF 0", "c=IN IP4 0.0.0.0", "a=inactive"]
            lines += [f"a=mid:{section.mid}"]
    return _text(lines)


def write_offer(slots: Sequence[Offered], end: End) -> str:
    """Return the offer of these slots; their mids are their places."""
    lines = _session(end, [str(place) for place in range(len(slots))])
    for place, slot in enumerate(slots):
        types = [VOICE_TYPE] if slot.kind == "audio" else [PICTURE_TYPE, REPEATED_TYPE]
        lines += _section(slot.kind, str(place), "sendonly", "actpass", types, end)
        lines += [f"a=msid:{slot.stream} slot{place}", f"a=ssrc:{slot.ssrc} cname:{slot.stream}"]
        if slot.kind == "video":
            lines += [f"a=rtcp-fb:{PICTURE_TYPE} rrtr"]  # it may ask how far away we are
            lines += [f"a=ssrc-group:FID {slot.ssrc} {slot.repeated_ssrc}"]
            lines += [f"a=ssrc:{slot.repeated_ssrc} cname:{slot.stream}"]
    return _text(lines)


def written_as(kind: str) -> str:
    """Return the only way of writing sound or picture that we pass on."""
    return OPUS if kind == "audio" else VP8


def _taken(section: Section, track: Track, end: End) -> list[str]:
    types = [section.payload_type(written_as(section.kind)) or 0]
    repeated = section.repeating(types[0])
    if section.kind == "video" and repeated is not None:
        types.append(repeated)
    lines = _section(section.kind, section.mid, "recvonly", "passive", types, end)
    lines.insert(2, f"b=AS:{RATES[track] // 1000}")
    if section.kind == "audio" and LEVEL in section.extensions:
        lines.append(f"a=extmap:{section.extensions[LEVEL]} {LEVEL}")
    return lines


def _session(end: End, mids: Sequence[str]) -> list[str]:
    return [
        "v=0",
        f"o=- 1 {end.version} IN IP4 0.0.0.0",
        "s=-",
        "t=0 0",
        "a=ice-lite",
        f"a=group:BUNDLE {' '.join(mids)}",
        "a=msid-semantic: WMS *",
    ]


def _section(
    kind: str, mid: str, direction: str, setup: str, types: Sequence[int], end: End
) -> list[str]:
    return [
        f"m={kind} 9 UDP/TLS/RTP/SAVPF {' '.join(map(str, types))}",
        "c=IN IP4 0.0.0.0",
        "a=rtcp:9 IN IP4 0.0.0.0",
        f"a=ice-ufrag:{end.username}",
        f"a=ice-pwd:{end.password}",
        f"a=fingerprint:sha-256 {end.fingerprint}",
        f"a=setup:{setup}",
        f"a=mid:{mid}",
        f"a={direction}",
        "a=rtcp-mux",
        "a=rtcp-rsize",
        *_formats(kind, types),
        *_candidates(end),
    ]


def _formats(kind: str, types: Sequence[int]) -> Iterator[str]:
    first = types[0]
    if kind == "audio":
        yield f"a=rtpmap:{first} {OPUS}"
        yield f"a=fmtp:{first} minptime=10;useinbandfec=1"
        return
    yield f"a=rtpmap:{first} VP8/90000"
    for wish in ("goog-remb", "ccm fir", "nack", "nack pli"):
        yield f"a=rtcp-fb:{first} {wish}"
    for repeated in types[1:]:
        yield f"a=rtpmap:{repeated} rtx/90000"
        yield f"a=fmtp:{repeated} apt={first}"


def _candidates(end: End) -> Iterator[str]:
    for place, (host, port) in enumerate(end.addresses, 1):
        priority = (126 << 24) + ((65535 - place) << 8) + 255
        yield f"a=candidate:{place} 1 udp {priority} {host} {port} typ host"
    yield "a=end-of-candidates"


def _text(lines: list[str]) -> str:
    return "\r\n".join([*lines, ""])


def declared(description: Description, tracks: Mapping[str, Track]) -> dict[Track, Section]:
    """Return the section of each track; raise BadDescription where one can't be passed on."""
    sections = {section.mid: section for section in description.sections}
    if len(set(tracks.values())) < len(tracks) or not tracks:
        raise BadDescription("no or doubled tracks")
    result = {}
    for mid, track in tracks.items():
        section = sections.get(mid)
        if section is None or section.rejected or section.kind != kind_of(track):
            raise BadDescription("a track without a section")
        if section.payload_type(written_as(section.kind)) is None or not section.ssrcs:
            raise BadDescription("a track that can't be passed on")
        result[track] = section
    return result

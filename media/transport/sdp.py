"""SDP: parses a browser's offers and answers, and writes ours.

The parser reads only the attributes in use, and bounds the length and the number of sections.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import NoReturn

from msgspec import Struct, field

from hub.meeting.media.gates import Track

MAX_BYTES, MAX_LINE_LENGTH, MAX_LINES, MAX_SECTIONS = 64 * 1024, 1024, 2000, 50
DIRECTIONS = frozenset({"sendrecv", "sendonly", "recvonly", "inactive"})
FINGERPRINTS = frozenset({"sha-256", "sha-384", "sha-512"})
CANDIDATE = re.compile(r"^a=candidate:\S+ 1 udp \d+ ([\d.]+) (\d+) ", re.MULTILINE | re.IGNORECASE)


class BadDescription(Exception):
    """The SDP is malformed, too large or not acceptable."""


class Codec(Struct):
    """A codec. For RTX, `rtx_for` is the original payload type."""

    name: str
    rtx_for: int | None = None


class Section(Struct):
    """A media section (`m=`)."""

    kind: str
    mid: str = ""
    direction: str = "sendrecv"
    rejected: bool = False
    formats: tuple[int, ...] = ()
    codecs: dict[int, Codec] = field(default_factory=dict)
    extensions: dict[str, int] = field(default_factory=dict)
    ssrcs: list[int] = field(default_factory=list)
    rtx_ssrcs: dict[int, int] = field(default_factory=dict)  # by original SSRC

    def payload_type(self, name: str) -> int | None:
        """Return the first payload type of this codec."""
        return next((value for value, codec in self._listed() if codec.name == name), None)

    def rtx_payload_type(self, payload_type: int) -> int | None:
        """Return the RTX payload type that belongs to another."""
        codecs = self._listed()
        return next((value for value, codec in codecs if codec.rtx_for == payload_type), None)

    def _listed(self) -> Iterator[tuple[int, Codec]]:
        """Yield the codecs of the `m=` line, whose payload types are known to fit a packet."""
        return ((value, self.codecs[value]) for value in self.formats if value in self.codecs)


class Description(Struct):
    """A peer's session description: its ICE credentials, fingerprint and sections."""

    sections: list[Section] = field(default_factory=list)
    username: str = ""
    password: str = ""
    fingerprint: tuple[str, str] = ("", "")
    setup: str = ""


def parse(text: str) -> Description:
    """Return the description; raise BadDescription for anything else."""
    if len(text) > MAX_BYTES:
        _refuse("too long")
    lines = text.splitlines()
    if len(lines) > MAX_LINES or any(len(line) > MAX_LINE_LENGTH for line in lines):
        _refuse("too many or too long lines")
    description = Description()
    try:
        for line in lines:
            _parse_line(description, line)
    except (ValueError, IndexError, KeyError) as error:
        raise BadDescription("unreadable line") from error
    _check(description)
    return description


def _parse_line(description: Description, line: str) -> None:
    if line.startswith("m="):
        _parse_media_line(description, line[2:].split())
    elif line.startswith("a="):
        name, _, value = line[2:].partition(":")
        if description.sections:
            _parse_media_attribute(description.sections[-1], name, value)
        _parse_transport_attribute(description, name, value)


def _parse_media_line(description: Description, words: list[str]) -> None:
    if len(description.sections) == MAX_SECTIONS:
        _refuse("too many sections")
    formats = tuple(int(word) for word in words[3:] if word.isdecimal() and int(word) < 128)
    description.sections.append(Section(words[0], rejected=words[1] == "0", formats=formats))


def _parse_media_attribute(section: Section, name: str, value: str) -> None:
    if name in DIRECTIONS:
        section.direction = name
    elif name == "mid":
        section.mid = value
    elif name == "rtpmap":
        payload_type, codec = value.split()[:2]
        section.codecs[int(payload_type)] = Codec(codec.lower())
    elif name == "fmtp":
        payload_type, *parameters = value.split(maxsplit=1)
        _parse_fmtp(section, payload_type, *parameters)
    elif name == "extmap":
        number, uri = value.split()[:2]
        section.extensions[uri] = int(number.partition("/")[0])
    elif name == "ssrc":
        ssrc = _ssrc(value.split()[0])
        if ssrc not in section.ssrcs:
            section.ssrcs.append(ssrc)
    elif name == "ssrc-group" and value.startswith("FID "):
        first, second = value.split()[1:3]
        section.rtx_ssrcs[_ssrc(first)] = _ssrc(second)


def _parse_fmtp(section: Section, payload_type: str, text: str = "") -> None:
    for parameter in text.split(";"):
        key, _, value = parameter.strip().partition("=")
        if key == "apt" and int(payload_type) in section.codecs:
            section.codecs[int(payload_type)].rtx_for = int(value)


def _parse_transport_attribute(description: Description, name: str, value: str) -> None:
    """Read an ICE or DTLS attribute. In a bundle, the first value holds for all sections."""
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


AUDIO_LEVEL_URI = "urn:ietf:params:rtp-hdrext:ssrc-audio-level"
OPUS, VP8 = "opus/48000/2", "vp8/90000"
OPUS_PAYLOAD_TYPE, VP8_PAYLOAD_TYPE, RTX_PAYLOAD_TYPE = 111, 96, 97
MAX_BITRATES = {
    Track.VOICE: 48_000,
    Track.THUMBNAIL: 150_000,
    Track.FULL: 1_500_000,
    Track.SCREEN: 1_500_000,
}


class LocalTransport(Struct, frozen=True):
    """Our ICE credentials, fingerprint and candidates. `version` grows with each change."""

    username: str
    password: str
    fingerprint: str
    addresses: tuple[tuple[str, int], ...]
    version: int = 1


class OfferedSlot(Struct, frozen=True):
    """A slot in our offer. Slots with the same `stream` (msid) are synchronised."""

    kind: str
    stream: str
    ssrc: int
    rtx_ssrc: int


def kind_of(track: Track) -> str:
    """Return a track's media kind."""
    return "audio" if track is Track.VOICE else "video"


def write_answer(offer: Description, tracks: Mapping[str, Track], local: LocalTransport) -> str:
    """Return the answer that takes these sections, by their mid, and refuses all others."""
    sections = [section.mid for section in offer.sections if section.mid in tracks]
    lines = _session(local, sections)
    for section in offer.sections:
        if section.mid in tracks:
            lines += _accepted_section(section, tracks[section.mid], local)
        else:
            lines += [f"m={section.kind} 0 UDP/TLS/RTP/SAVPF 0", "c=IN IP4 0.0.0.0", "a=inactive"]
            lines += [f"a=mid:{section.mid}"]
    return _text(lines)


def write_offer(slots: Sequence[OfferedSlot], local: LocalTransport) -> str:
    """Return the offer of these slots. Their mids are their indexes."""
    lines = _session(local, [str(index) for index in range(len(slots))])
    for index, slot in enumerate(slots):
        types = (
            [OPUS_PAYLOAD_TYPE] if slot.kind == "audio" else [VP8_PAYLOAD_TYPE, RTX_PAYLOAD_TYPE]
        )
        lines += _section(slot.kind, str(index), "sendonly", "actpass", types, local)
        lines += [f"a=msid:{slot.stream} slot{index}", f"a=ssrc:{slot.ssrc} cname:{slot.stream}"]
        if slot.kind == "video":
            lines += [f"a=rtcp-fb:{VP8_PAYLOAD_TYPE} rrtr"]  # lets the peer measure the round trip
            lines += [f"a=ssrc-group:FID {slot.ssrc} {slot.rtx_ssrc}"]
            lines += [f"a=ssrc:{slot.rtx_ssrc} cname:{slot.stream}"]
    return _text(lines)


def codec_of(kind: str) -> str:
    """Return the only codec that we forward for this kind."""
    return OPUS if kind == "audio" else VP8


def _accepted_section(section: Section, track: Track, local: LocalTransport) -> list[str]:
    types = [section.payload_type(codec_of(section.kind)) or 0]
    rtx = section.rtx_payload_type(types[0])
    if section.kind == "video" and rtx is not None:
        types.append(rtx)
    lines = _section(section.kind, section.mid, "recvonly", "passive", types, local)
    lines.insert(2, f"b=AS:{MAX_BITRATES[track] // 1000}")
    if section.kind == "audio" and AUDIO_LEVEL_URI in section.extensions:
        lines.append(f"a=extmap:{section.extensions[AUDIO_LEVEL_URI]} {AUDIO_LEVEL_URI}")
    return lines


def _session(local: LocalTransport, mids: Sequence[str]) -> list[str]:
    return [
        "v=0",
        f"o=- 1 {local.version} IN IP4 0.0.0.0",
        "s=-",
        "t=0 0",
        "a=ice-lite",
        f"a=group:BUNDLE {' '.join(mids)}",
        "a=msid-semantic: WMS *",
    ]


def _section(
    kind: str, mid: str, direction: str, setup: str, types: Sequence[int], local: LocalTransport
) -> list[str]:
    return [
        f"m={kind} 9 UDP/TLS/RTP/SAVPF {' '.join(map(str, types))}",
        "c=IN IP4 0.0.0.0",
        "a=rtcp:9 IN IP4 0.0.0.0",
        f"a=ice-ufrag:{local.username}",
        f"a=ice-pwd:{local.password}",
        f"a=fingerprint:sha-256 {local.fingerprint}",
        f"a=setup:{setup}",
        f"a=mid:{mid}",
        f"a={direction}",
        "a=rtcp-mux",
        "a=rtcp-rsize",
        *_formats(kind, types),
        *_candidates(local),
    ]


def _formats(kind: str, types: Sequence[int]) -> Iterator[str]:
    first = types[0]
    if kind == "audio":
        yield f"a=rtpmap:{first} {OPUS}"
        yield f"a=fmtp:{first} minptime=10;useinbandfec=1"
        return
    yield f"a=rtpmap:{first} VP8/90000"
    for feedback in ("goog-remb", "ccm fir", "nack", "nack pli"):
        yield f"a=rtcp-fb:{first} {feedback}"
    for rtx in types[1:]:
        yield f"a=rtpmap:{rtx} rtx/90000"
        yield f"a=fmtp:{rtx} apt={first}"


def _candidates(local: LocalTransport) -> Iterator[str]:
    for index, (host, port) in enumerate(local.addresses, 1):
        priority = (126 << 24) + ((65535 - index) << 8) + 255
        yield f"a=candidate:{index} 1 udp {priority} {host} {port} typ host"
    yield "a=end-of-candidates"


def candidate_addresses(text: str) -> list[tuple[str, int]]:
    """Return the addresses of the IPv4 UDP candidates in an engine's SDP, in their order."""
    return list(dict.fromkeys((host, int(port)) for host, port in CANDIDATE.findall(text)))


def ice_credentials(text: str) -> tuple[str, str]:
    """Return the ufrag and password of an engine's SDP, which may exceed the limits of `parse`."""
    description = Description()
    for line in text.splitlines():
        if line.startswith("a=ice-"):
            _parse_line(description, line)
    return description.username, description.password


def _text(lines: list[str]) -> str:
    return "\r\n".join([*lines, ""])


def track_sections(description: Description, tracks: Mapping[str, Track]) -> dict[Track, Section]:
    """Return each track's section. Raise BadDescription if one can't be forwarded."""
    sections = {section.mid: section for section in description.sections}
    if len(set(tracks.values())) < len(tracks) or not tracks:
        raise BadDescription("no or doubled tracks")
    result = {}
    for mid, track in tracks.items():
        section = sections.get(mid)
        if section is None or section.rejected or section.kind != kind_of(track):
            raise BadDescription("a track without a section")
        if section.payload_type(codec_of(section.kind)) is None or not section.ssrcs:
            raise BadDescription("a track that can't be passed on")
        result[track] = section
    return result


def check_answer(answer: Description, kinds: Sequence[str]) -> None:
    """Raise BadDescription unless the answer accepts every offered slot, of these kinds."""
    if [section.mid for section in answer.sections] != [str(mid) for mid in range(len(kinds))]:
        raise BadDescription("other slots than were offered")
    if answer.setup != "active":
        raise BadDescription("the peer must be the DTLS client")
    for kind, section in zip(kinds, answer.sections, strict=True):
        if section.rejected or section.kind != kind or section.payload_type(codec_of(kind)) is None:
            raise BadDescription("a slot was rejected")

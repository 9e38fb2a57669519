"""The manifest: what a verifiable vote fixes when it opens, and its ballots are bound to."""

from collections.abc import Iterable

import msgspec
from msgspec import Struct

from hub.meeting.state.box_state import Dealing, Sealing
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.verifiable.hashes import FORMAT, code_of, digest, u32
from hub.meeting.verifiable.layout import Column, Row, layout_of

GROUP = "ristretto255"


class Member(Struct, frozen=True):
    name: str
    exchange: str
    dealing: Dealing


class Transcript(Struct, frozen=True):
    """All that is public of a sealing. Its fingerprint is what the members read aloud."""

    nonce: str
    members: tuple[Member, ...]

    @property
    def context(self) -> bytes:
        return context_of(self.nonce, (member.name for member in self.members))

    @property
    def pledges(self) -> list[str]:
        context, members = self.context, enumerate(self.members, 1)
        return [
            pledge_of(context, place, member.exchange, member.dealing) for place, member in members
        ]

    @property
    def fingerprint(self) -> str:
        return code_of(digest("committee", self.context, *map(bytes.fromhex, self.pledges)))


class Manifest(Struct, frozen=True, kw_only=True):
    format: str
    group: str
    council: str
    session: str
    vote: str
    title: str
    committee: Transcript
    columns: tuple[Column, ...]
    rows: tuple[Row, ...]
    roll: tuple[str, ...]


def context_of(nonce: str, names: Iterable[str]) -> bytes:
    """Return what binds a dealing to one sealing of one committee."""
    return digest("sealing", bytes.fromhex(nonce), *(name.encode() for name in names))


def sealing_context(sealing: Sealing) -> bytes:
    return context_of(sealing.nonce, (trustee.name for trustee in sealing.trustees.values()))


def pledge_of(context: bytes, place: int, exchange: str, dealing: Dealing) -> str:
    """Return the hash that a member publishes before anybody shows a dealing."""
    parts = map(bytes.fromhex, (exchange, *dealing.commitments, dealing.proof))
    return digest("commit", context, u32(place), *parts).hex()


def transcript_of(sealing: Sealing) -> Transcript:
    """Return the transcript of a sealing in which everybody has dealt."""
    trustees = sealing.trustees.values()
    members = (
        Member(trustee.name, trustee.exchange, trustee.dealing)
        for trustee in trustees
        if trustee.dealing
    )
    return Transcript(sealing.nonce, tuple(members))


def manifest_of(meeting: Meeting, vote: Vote, sealing: Sealing, roll: Iterable[str]) -> str:
    """Return the manifest's text; the roll is sorted, so its order names nobody."""
    columns, rows = layout_of(vote.sheet)
    manifest = Manifest(
        format=FORMAT,
        group=GROUP,
        council=meeting.session.council,
        session=meeting.session.name,
        vote=vote.id,
        title=vote.title,
        committee=transcript_of(sealing),
        columns=columns,
        rows=rows,
        roll=tuple(sorted(roll)),
    )
    return msgspec.json.encode(manifest).decode()

"""A ballot is checked without being read: each column holds 0 or 1, and each row an allowed sum."""

from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import NamedTuple

import msgspec

from hub.meeting.verifiable.hashes import code_of, digest, election_of
from hub.meeting.verifiable.layout import Layout, Row
from hub.meeting.verifiable.manifest import Manifest, Transcript
from hub.verifiable import group
from hub.verifiable.group import SIZE, Unproven, base, subtract, times, total
from hub.verifiable.keys import check_transcript, public_key


class Election(NamedTuple):
    """A manifest, ready to compute with; `id` is its digest."""

    id: bytes
    key: bytes
    layout: Layout
    roll: frozenset[bytes]
    committee: Transcript

    def ciphertexts(self, ballot: bytes) -> bytes:
        return ballot[SIZE : SIZE + 2 * SIZE * len(self.layout.columns)]

    def tracker(self, ballot: bytes) -> str:
        return code_of(digest("tracker", self.id, ballot[:SIZE], self.ciphertexts(ballot)))


@lru_cache(maxsize=16)
def election_in(text: str) -> Election:
    """Read a manifest; raise Unproven if its committee's keys are not proven."""
    manifest = msgspec.json.decode(text, type=Manifest)
    check_transcript(manifest.committee)
    layout, roll = Layout(manifest.columns, manifest.rows), frozenset(group.points(manifest.roll))
    key = group.point(public_key(manifest.committee))
    return Election(election_of(text), key, layout, roll, manifest.committee)


def claims(rows: Sequence[Row]) -> Iterator[Row]:
    """Yield what a ballot proves, in order: a row's columns not met before, then the row."""
    met = set[int]()
    for row in rows:
        yield from (Row((column,), (1,), (0, 1)) for column in row.columns if column not in met)
        met.update(row.columns)
        yield row


def check_ballot(election: Election, ballot: bytes) -> None:
    """Raise Unproven unless this is a valid ballot of this vote, by a credential on its roll."""
    credential, body = ballot[:SIZE], election.ciphertexts(ballot)
    if len(ballot) != election.layout.ballot_bytes or credential not in election.roll:
        raise Unproven("not a ballot of this vote")
    cells = [group.point(piece) for piece in group.pieces(body)]
    proof = map(group.scalar, group.pieces(ballot[SIZE + len(body) :]))
    challenge, signature = next(proof), next(proof)
    openings: list[bytes] = []
    for claim in claims(election.layout.rows):
        openings += _openings(election.key, cells, claim, challenge, proof)
    openings.append(subtract(base(signature), times(challenge, credential)))
    if group.hashed("ballot", election.id, credential, body, b"".join(openings)) != challenge:
        raise Unproven("a false ballot")


def _openings(
    key: bytes, cells: Sequence[bytes], claim: Row, challenge: int, proof: Iterator[int]
) -> Iterator[bytes]:
    """Yield the commitments that a proof of "one of the allowed sums" must have begun with."""
    a = total(
        map(times, claim.weights, (cells[2 * column] for column in claim.columns), strict=False)
    )
    b = total(
        map(times, claim.weights, (cells[2 * column + 1] for column in claim.columns), strict=False)
    )
    parts = [next(proof) for _ in claim.allowed[1:]]
    for value, part in zip(claim.allowed, (*parts, challenge - sum(parts)), strict=True):
        answer = next(proof)
        yield subtract(base(answer), times(part, a))
        yield subtract(times(answer, key), times(part, subtract(b, base(value))))


class Urn:
    """The sum of checked ballots, of which no two share a credential, tracker or ciphertext."""

    def __init__(self, election: Election) -> None:
        self.election = election
        self.trackers: set[str] = set()
        self.sums = [group.ZERO] * (2 * len(election.layout.columns))
        self._credentials: set[bytes] = set()
        self._randomness: set[bytes] = set()

    def add(self, ballot: bytes) -> None:
        """Add a ballot, or raise Unproven and stay as before."""
        cells = group.pieces(self.election.ciphertexts(ballot))
        tracker, fresh = self.election.tracker(ballot), set(cells[::2]) - self._randomness
        again = tracker in self.trackers or ballot[:SIZE] in self._credentials
        if again or 2 * len(fresh) != len(self.sums):
            raise Unproven("in the box already")
        self.sums = list(map(group.add, self.sums, cells, strict=False))
        self.trackers.add(tracker)
        self._credentials.add(ballot[:SIZE])
        self._randomness |= fresh

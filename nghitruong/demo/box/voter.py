"""A simulated voter's side of a verifiable vote; from equal seeds it makes the browser's bytes."""

import secrets
from base64 import b64encode
from collections.abc import Iterator, Sequence
from itertools import count
from operator import mul
from typing import NamedTuple

from hub.meeting.personnel.sheets import LETTERS, SheetMark
from hub.meeting.verifiable.encrypted_ballots import DropEncryptedBallot, EnrolCredential
from hub.meeting.verifiable.hashes import u32
from hub.meeting.verifiable.layout import Layout, Row
from hub.verifiable.ballots import Election, claims, election_in
from hub.verifiable.group import add, base, hashed, packed, subtract, times


def nonces(seed: bytes, label: str) -> Iterator[int]:
    return (hashed("nonce", seed, label.encode(), u32(number)) for number in count())


class Claim(NamedTuple):
    """A proof that a sum is one of `allowed`; `drawn` has two nonces for each of those."""

    allowed: tuple[int, ...]
    value: int
    randomness: int
    drawn: list[tuple[int, int]]

    def openings(self, key: bytes) -> Iterator[bytes]:
        for value, (nonce, part) in zip(self.allowed, self.drawn, strict=True):
            yield base(nonce)
            yield subtract(times(nonce, key), base(part * (self.value - value)))

    def answers(self, challenge: int) -> bytes:
        parts = [part for _, part in self.drawn]
        # A voter who lies has no true branch, and makes a proof that fails.
        true = self.allowed.index(self.value) if self.value in self.allowed else 0
        parts[true] += challenge - sum(parts)
        pairs = zip(self.drawn, parts, strict=True)
        return packed(*parts[:-1], *(nonce + part * self.randomness for (nonce, _), part in pairs))


def cast(election: Election, secret: int, bits: Sequence[int], seed: bytes, prover: bytes) -> bytes:
    """Return a ballot. `seed` encrypts it and opens it; `prover` is never shown."""
    hidden = list(zip(bits, nonces(seed, "r"), strict=False))
    body = b"".join(base(r) + add(base(bit), times(r, election.key)) for bit, r in hidden)
    draw = nonces(prover, "w")
    result = [_claim(row, hidden, draw) for row in claims(election.layout.rows)]
    nonce, credential = next(draw), base(secret)
    openings = b"".join(point for claim in result for point in claim.openings(election.key))
    challenge = hashed("ballot", election.id, credential, body, openings + base(nonce))
    answers = b"".join(claim.answers(challenge) for claim in result)
    return credential + body + packed(challenge, nonce + challenge * secret) + answers


def _claim(row: Row, hidden: Sequence[tuple[int, int]], draw: Iterator[int]) -> Claim:
    cells = zip(*(hidden[column] for column in row.columns), strict=True)
    value, randomness = (sum(map(mul, row.weights, numbers, strict=False)) for numbers in cells)
    return Claim(row.allowed, value, randomness, [(next(draw), next(draw)) for _ in row.allowed])


def bits_of(layout: Layout, pressed: str) -> list[int]:
    """Return the columns of a choice, of "invalid", or of a sheet with a letter on every line."""
    if any(column.mark == pressed for column in layout.columns):
        return [int(column.mark == pressed) for column in layout.columns]
    return [
        int(column.line is not None and pressed[column.line] == LETTERS[SheetMark(column.mark)])
        for column in layout.columns
    ]


class Voter:
    """The credentials of one tablet."""

    def __init__(self) -> None:
        self.label = ""
        self._secrets: dict[bytes, int] = {}

    def enrol(self) -> EnrolCredential:
        secret, self.label = next(nonces(secrets.token_bytes(), "c")), secrets.token_hex(8)
        self._secrets[base(secret)] = secret
        return EnrolCredential(key=base(secret).hex(), label=self.label)

    def secret(self, manifest: str) -> int:
        """Return the secret of this tablet's key on the roll; 0 if it has none there."""
        roll = election_in(manifest).roll
        return next((secret for key, secret in self._secrets.items() if key in roll), 0)

    def drop(self, vote: str, manifest: str, pressed: str) -> DropEncryptedBallot:
        election, seeds = election_in(manifest), (secrets.token_bytes(), secrets.token_bytes())
        ballot = cast(election, self.secret(manifest), bits_of(election.layout, pressed), *seeds)
        return DropEncryptedBallot(vote=vote, ballot=b64encode(ballot).decode())

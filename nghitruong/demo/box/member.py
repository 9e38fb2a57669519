"""A simulated member of the counting committee: deals a key, and opens the sum of a box."""

import secrets
from collections.abc import Iterable, Sequence
from itertools import islice
from typing import Any

import msgspec

from hub.meeting.state.box_state import Dealing, KeyShare
from hub.meeting.verifiable.decryption import TurnKey
from hub.meeting.verifiable.hashes import u32
from hub.meeting.verifiable.key_ceremony import ConfirmKey, DealKey, PledgeKey
from hub.meeting.verifiable.manifest import Transcript, context_of, pledge_of
from hub.verifiable.ballots import Urn, check_ballot, election_in
from hub.verifiable.group import ORDER, base, hashed, packed, scalar, times
from hub.verifiable.keys import dealing_challenge, share_challenge
from nghitruong.demo.box.voter import nonces

Shown = dict[str, Any]  # `sealing` of the part `box`


def _members(sealing: Shown) -> list[Shown]:
    return [sealing["members"][person] for person in sealing["order"]]


class Member:
    """One member's secrets in one sealing."""

    def __init__(self, person: str, sealing: Shown, seed: bytes = b"") -> None:
        self.sealing, self.place, self.key = sealing["id"], sealing["order"].index(person) + 1, 0
        self._context = context_of(
            sealing["nonce"], (member["name"] for member in _members(sealing))
        )
        drawn = islice(nonces(seed or secrets.token_bytes(), "k"), 2 + sealing["threshold"])
        self._exchange, nonce, *self._polynomial = drawn
        points, members = [base(value) for value in self._polynomial], len(sealing["order"])
        challenge = dealing_challenge(self._context, self.place, members, *points, base(nonce))
        proof = packed(challenge, nonce + challenge * self._polynomial[0])
        self.dealing = Dealing(
            commitments=tuple(point.hex() for point in points), proof=proof.hex()
        )
        self.pledged = self.pledge().pledge

    def pledge(self) -> PledgeKey:
        exchange = base(self._exchange).hex()
        pledge = pledge_of(self._context, self.place, exchange, self.dealing)
        return PledgeKey(sealing=self.sealing, exchange=exchange, pledge=pledge)

    def deal(self, sealing: Shown) -> DealKey:
        envelopes = []
        for to, other in enumerate(_members(sealing), 1):
            share = sum(value * to**power for power, value in enumerate(self._polynomial))
            envelopes.append(packed(share + self._pad(other, self.place, to)).hex())
        return DealKey(sealing=self.sealing, dealing=self.dealing, envelopes=tuple(envelopes))

    def confirm(self, sealing: Shown, envelopes: Iterable[str]) -> ConfirmKey:
        members = _members(sealing)
        pads = sum(self._pad(other, by, self.place) for by, other in enumerate(members, 1))
        self.key = (sum(scalar(bytes.fromhex(envelope)) for envelope in envelopes) - pads) % ORDER
        seen = msgspec.convert({"nonce": sealing["nonce"], "members": members}, Transcript)
        return ConfirmKey(sealing=self.sealing, fingerprint=seen.fingerprint)

    def turn(self, vote: str, manifest: str, ballots: Iterable[bytes]) -> TurnKey:
        urn = Urn(election_in(manifest))
        for ballot in ballots:
            check_ballot(urn.election, ballot)
            urn.add(ballot)
        return TurnKey(vote=vote, share=self.share(urn.election.id, urn.sums))

    def share(self, election: bytes, sums: Sequence[bytes], seed: bytes = b"") -> KeyShare:
        nonce = next(nonces(seed or secrets.token_bytes(), "d"))
        factors = [times(self.key, point) for point in sums[::2]]
        openings = [times(nonce, point) for point in (base(1), *sums[::2])]
        challenge = share_challenge(election, self.place, base(self.key), sums, factors, openings)
        proof = packed(challenge, nonce + challenge * self.key).hex()
        return KeyShare(
            member=self.place, factors=tuple(factor.hex() for factor in factors), proof=proof
        )

    def _pad(self, other: Shown, sender: int, recipient: int) -> int:
        shared = times(self._exchange, bytes.fromhex(other["exchange"]))
        return hashed("envelope", self._context, u32(sender), u32(recipient), shared)

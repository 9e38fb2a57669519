"""The committee's public keys: dealings are checked, and shares of a decryption combined."""

from collections.abc import Sequence
from math import prod

from hub.meeting.state.box_state import Dealing, KeyShare, threshold_of
from hub.meeting.verifiable.hashes import u32
from hub.meeting.verifiable.manifest import Transcript
from hub.verifiable import group
from hub.verifiable.group import ORDER, Unproven, base, subtract, times, total


def dealing_challenge(context: bytes, place: int, members: int, *points: bytes) -> int:
    numbers = map(u32, (place, members, threshold_of(members)))
    return group.hashed("pok", context, *numbers, *points)


def check_dealing(context: bytes, place: int, members: int, dealing: Dealing) -> None:
    """Raise Unproven unless the dealer knows the secret: else the last one could pick the key."""
    commitments, (challenge, answer) = group.points(dealing.commitments), _proof(dealing.proof)
    if len(commitments) != threshold_of(members):
        raise Unproven("another threshold")
    opening = subtract(base(answer), times(challenge, commitments[0]))
    if dealing_challenge(context, place, members, *commitments, opening) != challenge:
        raise Unproven("a false dealing")


def check_transcript(committee: Transcript) -> None:
    for place, member in enumerate(committee.members, 1):
        group.points([member.exchange])
        check_dealing(committee.context, place, len(committee.members), member.dealing)


def public_key(committee: Transcript, place: int = 0) -> bytes:
    """Return the key of the member at a place; at 0, the one to which ballots are encrypted."""
    return total(
        times(place**power, commitment)
        for member in committee.members
        for power, commitment in enumerate(group.points(member.dealing.commitments))
    )


def share_challenge(election: bytes, place: int, key: bytes, *lists: Sequence[bytes]) -> int:
    return group.hashed("decrypt", election, u32(place), key, *map(b"".join, lists))


def check_share(
    election: bytes, committee: Transcript, sums: Sequence[bytes], share: KeyShare
) -> None:
    """Raise Unproven unless the share is these sums under that member's key."""
    factors, (challenge, answer) = group.points(share.factors), _proof(share.proof)
    if 2 * len(factors) != len(sums) or not 1 <= share.member <= len(committee.members):
        raise Unproven("a share of something else")
    key = public_key(committee, share.member)
    pairs = zip((base(1), *sums[::2]), (key, *factors), strict=True)
    openings = [subtract(times(answer, of), times(challenge, result)) for of, result in pairs]
    if share_challenge(election, share.member, key, sums, factors, openings) != challenge:
        raise Unproven("a false share")


def combine(sums: Sequence[bytes], shares: Sequence[KeyShare], ballots: int) -> list[int]:
    """Return each column's count from enough checked shares."""
    counts = {base(count): count for count in range(ballots + 1)}
    places = [share.member for share in shares]
    weights = [prod(k * pow(k - j, -1, ORDER) for k in places if k != j) for j in places]
    columns = zip(*(group.points(share.factors) for share in shares), strict=True)
    masks = (total(map(times, weights, factors, strict=False)) for factors in columns)
    try:
        return [counts[subtract(b, mask)] for b, mask in zip(sums[1::2], masks, strict=True)]
    except KeyError as unknown:
        raise Unproven("no count") from unknown


def _proof(text: str) -> list[int]:
    return [group.scalar(piece) for piece in group.pieces(bytes.fromhex(text))]

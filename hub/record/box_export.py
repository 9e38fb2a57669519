"""A verifiable vote's box as exports and papers tell of it: no shares, and no way to its record."""

from hub.meeting.state.box_state import Objection
from hub.meeting.state.vote_state import Vote
from hub.meeting.verifiable.hashes import code_of
from hub.meeting.verifiable.manifest import transcript_of
from hub.meeting.votes.votes import frozen_of
from hub.record.shape import Exported


class ObjectionRecord(Exported, frozen=True):
    """What a member of the counting committee found wrong with a box."""

    member: str
    objection: Objection


class BoxRecord(Exported, frozen=True):
    """The box of a verifiable vote, a method that no independent expert has reviewed.

    `threshold` of the `holders` open it. `unissued` of those present got no ballot: the tally's
    `not_voted` includes them, and a full export names them in `without_ballot`. `exchanged` ballots
    were checked and replaced. `code` and `trackers` come with the close.
    """

    fingerprint: str
    holders: tuple[str, ...]
    threshold: int
    issued: int
    unissued: int
    without_ballot: tuple[str, ...]
    exchanged: int
    code: str | None
    trackers: tuple[str, ...]
    opened_by: tuple[str, ...]
    objections: tuple[ObjectionRecord, ...]


def box_record(vote: Vote, *, public: bool = False) -> BoxRecord | None:
    if (box := vote.box) is None:
        return None
    without = (who for who in frozen_of(vote).roll if who not in box.voters)
    objections = (ObjectionRecord(member=who, objection=why) for who, why in box.objections.items())
    return BoxRecord(
        fingerprint=transcript_of(box.sealing).fingerprint,
        holders=tuple(box.sealing.trustees),
        threshold=box.sealing.threshold,
        issued=len(box.voters),
        unissued=vote.unissued,
        without_ballot=() if public else tuple(without),
        exchanged=box.challenges,
        code=code_of(bytes.fromhex(box.digest)) if box.digest else None,
        trackers=box.trackers,
        opened_by=tuple(box.shares),
        objections=tuple(objections),
    )

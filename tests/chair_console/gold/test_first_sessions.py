"""Gold alone leads through a term's first session and a hearing, and leaves nothing owed."""

from random import Random

import pytest
from msgspec.structs import replace

from hub.meeting.base import HALL
from hub.meeting.kinds import ItemKind, RequestKind
from hub.meeting.sitting.notes import WriteNote
from hub.meeting.speaking.speakers import AskToSpeak
from hub.meeting.state.host_state import MeetingPurpose, NoteKind
from hub.meeting.state.meeting import Item
from hub.meeting.votes.drafts import drafts
from hub.meeting.votes.effective_results import is_adopted
from hub.meeting.votes.vote_results import AnnulVote
from hub.meeting.votes.votes import declared_votes
from tests.chair_console.gold.detours import detour
from tests.chair_console.gold.first_sessions_helpers import OUTGOING
from tests.chair_console.gold.walk import OFFICE, Walk
from tests.hub.meeting.hosted import body, hosted
from tests.hub.meeting.sentences import people, plan

pytestmark = pytest.mark.slow

COUNCIL = (
    ("Chủ tịch HĐND xã", "Phó Chủ tịch HĐND xã", "Trưởng Ban Văn hóa - Xã hội HĐND xã"),
    ("Chủ tịch, Phó Chủ tịch Hội đồng nhân dân xã khóa II, nhiệm kỳ 2026 - 2031",),
)
EXECUTIVE = (("Chủ tịch UBND xã", "02 Phó Chủ tịch UBND xã"), ("Chủ tịch và các Ủy viên UBND xã",))
CONFIRMING = "Thông qua Nghị quyết xác nhận kết quả bầu"
SEEDS = [*range(12), *(pytest.param(seed, marks=pytest.mark.soak) for seed in range(12, 300))]


def first_session(chance):
    """Some elections have an item for their resolution, and one item may confirm several."""
    lines, general = [("opening", "Khai mạc")], chance.random() < 0.25
    for posts in (*chance.choice(COUNCIL), *chance.choice(EXECUTIVE)):
        lines.append(("personnel", f"Bầu {posts}"))
        if not general and chance.random() < 0.3:
            lines.append(("vote", f"{CONFIRMING} {posts}"))
    lines += [("vote", CONFIRMING)] * general + [("closing", "Bế mạc")]
    items = tuple(
        Item(id=f"i{place}", title=title, kind=ItemKind(kind), sitting="B1")
        for place, (kind, title) in enumerate(lines)
    )
    everybody = (*people(), OUTGOING)
    return plan(items=items, sittings=plan().sittings[:1], people=everybody, presiding=OUTGOING.id)


def second_thoughts(walk):
    walk.chair = walk.meeting.rooms[HALL].presiding
    if walk.chance.random() < 0.03 and (votes := declared_votes(walk.meeting)):
        walk.ask(walk.chair, AnnulVote(vote=walk.chance.choice(votes[-3:]).id, reason="Nhầm"))
        if walk.chance.random() < 0.5 and (votes := declared_votes(walk.meeting)):
            walk.ask(walk.chair, AnnulVote(vote=votes[-1].id, reason="Nhầm"))
    elif walk.chance.random() < 0.4:
        detour(walk)


def confirms(meeting, vote, ballot):
    """Judge by the programme alone: a later resolution under the ballot's item, or one for it."""
    election = meeting.items[ballot.item].title.removeprefix("Bầu")
    decided = {meeting.items[key].title for key in drafts(meeting, vote)}  # also in a common list
    is_planned = bool(decided & {CONFIRMING, CONFIRMING + election})
    is_own = vote.item == ballot.item and "xác nhận kết quả bầu" in vote.title
    return (is_own or is_planned) and int(vote.id) > int(ballot.id)


@pytest.mark.parametrize("seed", SEEDS)
def test_a_first_session(key, seed):
    chance = Random(seed)
    walk = Walk(first_session(chance), key, chance)
    meeting = walk.to_the_end(*([second_thoughts] if seed % 3 else [])).meeting
    votes = declared_votes(meeting)
    for election in meeting.elections.values():
        assert not any(election.free(post.id) for post in election.posts)
        assert is_adopted(meeting, election.closed_by)
        last = [vote for vote in votes if vote.election == election.id][-1]
        assert any(confirms(meeting, vote, last) for vote in votes), f"no resolution: {last.item}"
    assert meeting.people[meeting.rooms[HALL].presiding].mandate
    pressed = {type(command).__name__ for command in walk.advised}
    assert not pressed & {"CloseCandidates", "ChooseCommittee"}


def somebody_speaks(walk):
    item = walk.meeting.rooms[HALL].item
    if item and walk.chance.random() < 0.08:
        walk.ask(f"A{walk.chance.randint(2, 7)}", AskToSpeak(kind=RequestKind.DISCUSSION))
    elif item and walk.chance.random() < 0.05:
        speaker = walk.chance.choice(("K1", "A3"))
        walk.ask(OFFICE, WriteNote(item=item, text="Ý kiến", speaker=speaker))


@pytest.mark.parametrize("seed", SEEDS)
def test_a_hearing(key, seed):
    chance = Random(seed)
    rules = {"guests_first": chance.random() < 0.5, "always_votes": chance.random() < 0.3}
    kinds = ItemKind.REPORT, ItemKind.PLENARY_DISCUSSION, ItemKind.OTHER, ItemKind.QUESTIONING
    items = tuple(
        Item(id=f"i{place}", title=f"Giải trình về đề án {place}", kind=kind, sitting="B1")
        for place, kind in enumerate(chance.choices(kinds, k=3))
    )
    hearing = hosted(body(**rules), purpose=MeetingPurpose.HEARING)
    walk = Walk(replace(hearing, items=items, sittings=hearing.sittings[:1]), key, chance)
    walk.delegates += ("K1",)
    meeting = walk.to_the_end(*([somebody_speaks] if seed % 2 else []), most=150).meeting
    concluded = {note.item for note in meeting.notes.values() if note.kind is NoteKind.CONCLUSION}
    assert concluded == {item.id for item in items}

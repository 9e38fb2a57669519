"""Who may fetch what of a verifiable vote, and when."""

from functools import cache

import httpx
import pytest

from hub.auth.service import Door
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from hub.meeting.votes.vote_start import OpenVote
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, TECHNICIAN
from tests.hub.verifiable.council import MEMBERS, Council
from tests.hub.verifiable.room import a_room
from tests.hub.verifier.votes import PROGRAM, SOME
from tests.support.pace import PATIENCE

SIGNED_IN = {
    "absent": (DELEGATES[-1], Door.SEAT),
    "delegate": (DELEGATES[30], Door.SEAT),
    "member": (MEMBERS[2], Door.SEAT),
    "clerk": (CLERK, Door.DESK),
    "technician": (TECHNICIAN, Door.DESK),
}
ALL, TOOK_PART = {"stranger", *SIGNED_IN}, {"delegate", "member", "clerk"}
OPENING = {"format", "notice", "stage", "manifest"}
CLOSE = OPENING | {"digest", "trackers", "ballots"}


@pytest.fixture
def get(hub):
    @cache
    def cookie(who):
        cookies = hub.cookies(*SIGNED_IN[who]) if who in SIGNED_IN else {}
        return {"cookie": "; ".join(map("=".join, cookies.items()))}

    with httpx.Client(base_url=hub.url, timeout=PATIENCE) as client:
        yield lambda path, who="stranger": client.get(path, headers=cookie(who))


def served(get, path):
    answers = {who: get(path, who).status_code for who in ALL}
    assert set(answers.values()) <= {200, 303, 403, 404}
    return {who for who, status in answers.items() if status == 200}


def standing(get, record):
    """Return the fields that anybody gets, who gets the ballots, and which stages have no news."""
    (fields,) = {frozenset(get(record, who).json()) for who in ALL}
    stages = ("open", "counting", "closed", "declared", "annulled")
    current = {it for it in stages if get(f"{record}?have={it}").status_code == 204}
    return fields, served(get, record.replace("record", "ballots")), current


@pytest.mark.slow
async def test_the_record_grows_with_the_vote_and_tells_no_result_early(hub, get):
    council = Council(hub).sealed().enrolled().prepared()
    async with a_room(council, [*SOME, *MEMBERS[:2]], hub.start()) as room:
        await room.desk.ask(OpenVote(vote=council.vote_id))
        await room.cast(people=SOME)
        record = f"/box/{council.number}/record/{(await room.box('open'))['election']}"
        assert standing(get, record) == (OPENING, {"member"}, {"open"})
        await room.desk.ask(CloseVote(vote=council.vote_id))
        await room.turn(MEMBERS[:1])
        assert standing(get, record) == (CLOSE, {"member"}, {"counting", "closed"})
        await room.turn(MEMBERS[1:2])
        await room.box("closed")
        assert standing(get, record) == (CLOSE, {"member"}, {"counting", "closed"})
        await room.desk.ask(DeclareResult(vote=council.vote_id))
        assert standing(get, record) == (CLOSE | {"shares", "counts"}, set(), {"declared"})
        await room.desk.ask(AnnulVote(vote=council.vote_id, reason="Nhầm nội dung"))
        assert standing(get, record) == (OPENING, set(), {"annulled"})


@pytest.mark.slow
@pytest.mark.parametrize("private", [True, False], ids=["closed sitting", "ended session"])
def test_only_those_who_took_part_get_a_record_that_is_not_public(hub, get, private):
    council = Council(hub).sealed().enrolled()
    if private:
        council.ask(CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự"))
    council.opened().cast(people=SOME).closed().counted().declared()
    if private:
        council.ask(CHAIR, DecidePrivacy(sitting="B1", closed=False, reason="Đã xong"))
    else:
        council.ask(CHAIR, CloseSitting(sitting="B1")).ask(CHAIR, CloseSession())
    hub.start()
    record = f"/box/{council.number}/record/{council.vote.box.election}"
    assert served(get, record) == TOOK_PART
    wrong = [f"/box/{session}/record/0" for session in (council.number, 99, "x", "9" * 30)]
    for path in (record, f"{record}?have=declared", *wrong):
        assert (get(path).status_code, get(path).json()) == (404, {"reason": "box_no_record"})


def test_envelopes_are_for_their_member_and_the_verifier_is_for_all(hub, get):
    council = Council(hub).begun().pledged().dealt()
    hub.start()
    envelopes = f"/box/{council.number}/envelopes/{council.meeting.sealing.id}"
    assert (served(get, envelopes), served(get, f"{envelopes}0")) == ({"member"}, set())
    own = get(envelopes, "member").json()
    assert own == council.envelopes(MEMBERS[2]) != council.envelopes(MEMBERS[0])
    assert [served(get, path) for path in ("/verify", "/check", "/verify.mjs")] == [ALL] * 3
    assert get("/verify.mjs").content == PROGRAM.read_bytes()

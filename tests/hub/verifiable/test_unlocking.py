"""A closed box waits for its keys, takes no false one, and counts every kind of ballot rightly."""

import random
from itertools import combinations, product

import pytest
from msgspec.structs import replace

from hub.meeting.kinds import Form
from hub.meeting.personnel.sheet_setup import PrepareRating
from hub.meeting.personnel.sheets import SheetLine, SheetStyle, counted
from hub.meeting.sitting.attendance import LeaveEarly
from hub.meeting.state.box_state import Objection
from hub.meeting.verifiable.decryption import ObjectToBox
from hub.meeting.verifiable.hashes import grouped
from hub.meeting.verifiable.key_ceremony import WipeKey
from hub.meeting.verifiable.layout import layout_of, lines_of
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from hub.meeting.votes.vote_start import RepeatVote
from hub.verifiable.group import Unproven
from hub.verifiable.keys import combine
from hub.verifiable.record import sums_of
from tests.hub.meeting.sentences import CHAIR, DELEGATES
from tests.hub.verifiable.council import MEMBERS, PRESENT, Council
from tests.hub.verifiable.sheets import SHEETS, columns_of, markings

HEAD, SECOND, LAST = MEMBERS


@pytest.fixture
def closed(hub):
    return Council(hub).sealed().enrolled().opened().cast().closed()


@pytest.mark.slow
def test_one_key_opens_nothing_and_two_do(closed):
    shown = closed.counted([LAST]).part["vote"]
    assert (closed.vote.stage, shown["wait"], shown["missing"]) == ("counting", "keys", 1)
    assert (len(set(shown["trackers"])), len(grouped(shown["code"]).split())) == (80, 5)
    assert closed.refused(CHAIR, DeclareResult(vote=closed.vote_id)) == "vote_not_closed"
    assert closed.refused(LAST, closed.turn(LAST)) == "box_done_already"
    assert closed.counted([HEAD]).declared().vote.result.passed
    assert closed.part["past"] == {closed.vote_id: shown["election"]}


@pytest.mark.slow
def test_any_three_of_five_keys_give_the_same_count_and_no_two_give_any(hub):
    council = Council(hub, members=DELEGATES[10:15]).sealed().enrolled().opened().cast().closed()
    shares, sums = [council.turn(who).share for who in council.members], sums_of(council.vote.box)
    assert [combine(sums, some, 80) for some in combinations(shares, 3)] == [[60, 10, 10]] * 10
    for some in combinations(shares, 2):
        with pytest.raises(Unproven):
            combine(sums, some, 80)


@pytest.mark.slow
def test_a_dishonest_member_changes_no_count(closed):
    box, honest, member = closed.vote.box, closed.turn(LAST), closed.members[LAST]
    false = {
        "a colleague's": closed.turn(HEAD).share,
        "a colleague's, renumbered": replace(closed.turn(HEAD).share, member=3),
        "factors exchanged": replace(honest.share, factors=honest.share.factors[::-1]),
        "a factor short": replace(honest.share, factors=honest.share.factors[1:]),
        "of another vote": member.share(bytes(32), sums_of(box)),
        "of a second aggregate": member.turn("", box.manifest, closed.ballots[1:]).share,
    }
    member.key += 1
    for name, share in (*false.items(), ("a false key", closed.turn(LAST).share)):
        assert closed.refused(LAST, replace(honest, share=share)) == "box_false_key", name
    assert closed.refused("A5", honest) == "box_no_member"
    assert closed.refused(LAST, replace(honest, vote="0")) == "unknown_vote"
    assert closed.refused(LAST, replace(honest, vote=closed.meeting.committee.vote)) == "wrong_form"
    assert closed.counted([HEAD, SECOND]).vote.tally.in_favour == 60


@pytest.mark.slow
def test_with_two_keys_gone_the_vote_is_repeated_or_held_on_paper(closed):
    lost, turn = WipeKey(sealing=closed.meeting.sealing.id), closed.turn(LAST)
    assert closed.ask(HEAD, lost).part["vote"]["wait"] == "keys"
    assert closed.ask(SECOND, LeaveEarly(sitting="B1")).part["vote"]["wait"] == "keys_absent"
    assert closed.ask(SECOND, lost).part["vote"]["wait"] == "keys_lost"
    closed.ask(CHAIR, AnnulVote(vote=closed.vote_id, reason="Mất khóa")).settled()
    assert (closed.ballots, closed.refused(LAST, turn)) == ([], "vote_not_counting")
    assert closed.prepared(RepeatVote(vote=closed.vote_id)).vote.verifiable
    closed.ask(CHAIR, AnnulVote(vote=closed.vote_id, reason="Dùng phiếu giấy"))
    again = closed.prepared(RepeatVote(vote=closed.vote_id, on_paper=True)).vote
    assert (again.form, again.verifiable, again.seconds) == (Form.PAPER, False, 0)


@pytest.mark.slow
def test_an_objection_outlasts_the_opening(closed):
    objection = ObjectToBox(vote=closed.vote_id, objection=Objection.OTHER_BOX)
    assert closed.ask(HEAD, objection).refused(HEAD, objection) == "box_done_already"
    assert closed.ask(SECOND, objection).part["vote"]["wait"] == "objected"
    assert list(closed.counted().declared().part["vote"]["objections"]) == [HEAD, SECOND]
    assert closed.refused(LAST, objection) == "vote_not_counting"


def test_four_ballots_stay_closed(hub):
    council = Council(hub).sealed().enrolled().opened().cast(people=PRESENT[:4]).closed()
    assert council.part["vote"]["wait"] == "few_ballots"
    assert council.refused(HEAD, council.turn(HEAD)) == "box_few_ballots"


@pytest.mark.slow
def test_a_rating_is_counted_as_the_sealed_box_counts_it(hub):
    persons = (SheetLine(name="Lê Văn An"), SheetLine(name="Võ Thị Bình"))
    rating = PrepareRating(title="Tín nhiệm", form=Form.SECRET, verifiable=True, persons=persons)
    council = Council(hub).sealed().enrolled(PRESENT[:78]).opened(rating)
    council.cast(["hc", "hl", "invalid"], PRESENT[:75]).closed().counted([HEAD]).counted([LAST])
    tally, sealed = council.vote.sheet_tally, counted(council.vote.sheet, ["hc", "hl", "--"] * 25)
    assert (tally.issued, tally.returned, tally.valid, tally.invalid, tally.lines) == (
        78,
        75,
        *sealed,
    )


@pytest.mark.parametrize("name", SHEETS)
def test_the_rows_allow_exactly_the_ballots_that_the_rules_know(name):
    # Striking out cannot leave a post for one seat blank; ticking, like paper, can.
    sheet, layout = replace(SHEETS[name], style=SheetStyle.TICK), layout_of(SHEETS[name])

    def holds(bits, row):
        weighed = zip(row.columns, row.weights, strict=True)
        return sum(bits[column] * weight for column, weight in weighed) in row.allowed

    every = product((0, 1), repeat=len(layout.columns))
    provable = {bits for bits in every if all(holds(bits, row) for row in layout.rows)}
    known = {columns_of(sheet, marks) for marks in markings(sheet)}
    assert provable == known


@pytest.mark.parametrize("name", SHEETS)
def test_the_sums_of_columns_give_the_sealed_boxs_figures(name):
    sheet = SHEETS[name]
    ballots = random.Random(name).choices(markings(sheet), k=85)
    sums = [sum(column) for column in zip(*(columns_of(sheet, it) for it in ballots), strict=True)]
    valid = 85 - sums[0]
    assert (valid, sums[0], lines_of(sheet, sums, valid)) == counted(sheet, ballots)

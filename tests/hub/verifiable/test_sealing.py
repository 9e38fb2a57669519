"""The committee makes its keys: what may go wrong on the way, and what a dishonest member tries."""

import pytest
from msgspec.structs import replace

from hub.meeting.kinds import Form
from hub.meeting.personnel.sheet_setup import PrepareRating
from hub.meeting.personnel.sheets import SheetLine
from hub.meeting.rules.setting_table import ChangeSettings
from hub.meeting.rules.settings import Settings
from hub.meeting.sitting.attendance import LeaveEarly
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from hub.meeting.state.box_state import SealingFault
from hub.meeting.verifiable.key_ceremony import BeginSealing, DischargeKeys, RejectSealing, WipeKey
from hub.meeting.viewers import ViewerKind
from hub.meeting.views import ViewContext, part_json
from hub.meeting.votes.vote_start import OpenVote
from hub.verifiable import group
from nghitruong.demo.box.member import Member
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES
from tests.hub.verifiable.council import MEMBERS, PRESENT, QUESTION, Council

HEAD, SECOND, LAST = MEMBERS
LEAVE = LeaveEarly(sitting="B1")


def obstacle(council):
    """Return what the screens are told, which is also what opening the vote is refused for."""
    shown = council.part["obstacle"]
    assert council.refused(CHAIR, OpenVote(vote=council.vote_id)) == shown
    return shown


def test_it_is_off_until_the_council_allows_it(hub):
    assert not Settings().secret_verifiable
    council = Council(hub, secret_verifiable=False)
    assert council.part == {}
    for who, command in (
        (CLERK, QUESTION),
        (CHAIR, BeginSealing()),
        (HEAD, council.voters[HEAD].enrol()),
    ):
        assert council.refused(who, command) == "box_off"


def test_screens_and_refusals_name_each_obstacle_alike(hub):
    council = Council(hub, members=()).prepared()
    assert obstacle(council) == council.refused(CHAIR, BeginSealing()) == "box_needs_committee"
    assert obstacle(council.chosen(MEMBERS).prepared()) == "box_not_sealed"
    assert obstacle(council.begun().pledged().dealt()) == "box_being_sealed"
    assert obstacle(council.confirmed().enrolled(PRESENT[:56])) == "box_few_credentials"
    assert "obstacle" not in council.enrolled().ask(LAST, LEAVE).part
    assert (
        obstacle(council.ask(HEAD, WipeKey(sealing=council.meeting.sealing.id)))
        == "box_keys_missing"
    )
    assert council.refused(CHAIR, BeginSealing()) == "box_members_absent"
    assert obstacle(council.chosen(DELEGATES[20:23]).prepared()) == "box_not_sealed"
    assert obstacle(council.ask(DELEGATES[20], LEAVE)) == "box_members_absent"
    off = ChangeSettings(changes={"secret_verifiable": False}, reason="Dùng phiếu giấy")
    assert obstacle(council.ask(CHAIR, off)) == "box_off"


def test_only_a_secret_ballot_that_fits_a_frame_is_verifiable(hub):
    council = Council(hub, sheet_invalid_scope="line")
    assert council.refused(CLERK, replace(QUESTION, form=Form.NAMED)) == "wrong_form"
    persons = tuple(SheetLine(name=f"Người {number}") for number in range(100))
    rating = PrepareRating(title="Tín nhiệm", form=Form.SECRET, verifiable=True, persons=persons)
    assert council.refused(CLERK, rating) == "box_sheet_too_long"
    assert council.prepared(replace(rating, persons=persons[:60])).vote.verifiable


def test_each_step_is_a_members_own_once_and_in_its_turn(hub):
    council = Council(hub)
    assert council.refused(CHAIR, DischargeKeys()) == "box_not_sealed"
    assert council.refused(CHAIR, BeginSealing(), private=False) == "secret_needs_https"
    earlier, head = council.begun().members[HEAD], council.begun().members.pop(HEAD)
    assert council.refused(HEAD, earlier.pledge()) == "box_other_step"
    assert council.refused("A5", head.pledge()) == "box_no_member"
    assert council.refused(HEAD, head.pledge(), private=False) == "secret_needs_https"
    assert council.refused(HEAD, replace(head.pledge(), exchange="00" * 32)) == "box_false_key"
    assert council.ask(HEAD, head.pledge()).refused(HEAD, head.pledge()) == "box_done_already"
    deal = head.deal(council.pledged().part["sealing"])
    assert council.refused(HEAD, replace(deal, envelopes=deal.envelopes[1:])) == "box_false_key"
    assert council.ask(HEAD, deal).refused(HEAD, deal) == "box_done_already"
    confirm = head.confirm(council.dealt().part["sealing"], council.envelopes(HEAD))
    assert council.ask(HEAD, confirm).refused(HEAD, confirm) == "box_done_already"
    assert council.confirmed().part["sealing"]["stage"] == "sealed"
    assert council.envelopes(HEAD) == []


def test_a_wrong_fingerprint_breaks_the_sealing_and_a_new_one_holds(hub):
    council = Council(hub).prepared().begun().pledged().dealt()
    confirm = council.members[LAST].confirm(council.part["sealing"], council.envelopes(LAST))
    shown = council.ask(LAST, replace(confirm, fingerprint="0" * 20)).part["sealing"]
    assert (shown["stage"], shown["fault"], shown["fault_by"]) == ("broken", "fingerprint", LAST)
    assert (obstacle(council), council.envelopes(HEAD)) == ("box_not_sealed", [])
    assert council.sealed().part["sealing"]["fingerprint"] != shown["fingerprint"]


def test_five_members_go_on_without_one_whose_tablet_is_flat(hub):
    council = Council(hub, members=DELEGATES[10:15]).begun()
    flat = RejectSealing(sealing=council.meeting.sealing.id, fault=SealingFault.DEVICE)
    shown = council.ask(HEAD, flat).ask(CHAIR, BeginSealing(without=(HEAD,))).part["sealing"]
    assert (tuple(shown["order"]), shown["threshold"]) == (DELEGATES[11:15], 3)


def rogue(council):
    """The key whose sum with the others' is one that the last member knows alone."""
    others = group.points(council.members[who].dealing.commitments[0] for who in (HEAD, SECOND))
    own, key = council.members[LAST].dealing, group.subtract(group.base(7), group.total(others))
    return replace(own, commitments=(key.hex(), own.commitments[1]))


FALSE_DEALINGS = {
    "rogue key": rogue,
    "copied from a colleague": lambda council: council.members[HEAD].dealing,
    "of another sealing": lambda it: Member(LAST, it.part["sealing"] | {"nonce": "ab"}).dealing,
    "higher threshold": lambda it: Member(LAST, it.part["sealing"] | {"threshold": 3}).dealing,
}


@pytest.mark.slow
@pytest.mark.parametrize("kind", FALSE_DEALINGS)
def test_a_false_key_is_refused_though_it_was_pledged(hub, kind):
    council = Council(hub).begun()
    council.members[LAST].dealing = FALSE_DEALINGS[kind](council)
    deal = council.members[LAST].deal(council.pledged().part["sealing"])
    assert council.refused(LAST, deal) == "box_false_key"
    assert council.envelopes(HEAD) == []


def test_a_member_cannot_choose_another_key_after_seeing_the_others(hub):
    council = Council(hub).begun().pledged()
    del council.members[LAST]
    shown = council.dealt().part["sealing"]
    assert council.refused(LAST, Member(LAST, shown).deal(shown)) == "box_false_key"


@pytest.mark.slow
def test_keys_last_while_a_box_needs_them_and_end_with_the_discharge(hub):
    council = Council(hub).sealed().enrolled().opened().cast().closed()
    for command in (BeginSealing(), DischargeKeys()):
        assert council.refused(CHAIR, command) == "box_keys_in_use"
    council.counted().declared().ask(CHAIR, DischargeKeys())
    assert council.refused(CHAIR, DischargeKeys()) == "box_done_already"
    wipe = WipeKey(sealing=council.meeting.sealing.id)
    assert council.ask(HEAD, wipe).refused(HEAD, wipe) == "box_done_already"
    council.sealed().ask(CHAIR, CloseSitting(sitting="B1")).ask(CHAIR, CloseSession())
    assert (council.part["sealing"]["stage"], council.part["enrolling"]) == ("discharged", False)


@pytest.mark.slow
def test_a_sealing_behind_closed_doors_is_told_once_a_public_vote_needs_it(hub):
    council, doors = Council(hub), DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự")

    def afar():
        return part_json("box", ViewContext(council.meeting, "hall", ViewerKind.REMOTE))

    council.ask(CHAIR, doors).sealed().enrolled().opened().cast().closed().counted().declared()
    assert afar() == {}
    council.ask(CHAIR, replace(doors, closed=False))
    assert (afar()["past"], afar().keys() & {"sealing", "vote"}) == ({}, set())
    assert council.prepared().part["sealing"] == afar()["sealing"]


def test_without_libsodium_the_chair_is_told_what_to_install(hub, monkeypatch):
    council = Council(hub)
    monkeypatch.setattr(group, "LIBRARIES", ("libnothing.so.0",))
    group.sodium.cache_clear()
    assert council.refused(CHAIR, BeginSealing()) == "box_needs_libsodium"

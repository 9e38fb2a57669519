"""Merging reports and taking that back loses nothing, and publishes nothing."""

from datetime import timedelta

import pytest

from hub.auth.service import Door
from office.casework.feedback import additions, answers, dispatch, store
from office.casework.feedback.answer_links import LINKS
from office.casework.feedback.mail import STOP
from office.casework.feedback.rules import Reason, State, Step, format_code
from office.casework.feedback.screening.jobs import mend_merges
from office.casework.feedback.tables import link_mails, photos
from office.kit.rights.tables import unit
from tests.hub.auth.hall import SON
from tests.office.casework.feedback.screening.corrections_helpers import story
from tests.office.casework.feedback.screening.screening_helpers import PATH, act, of, press

SPARKS = "Dây điện đứt rơi xuống đường, đang tóe lửa"
TERMS = "urgent", "first_due", "due"


def merge_as_earlier_releases_did(street, case: int, into: int) -> None:
    street.do(store.take_step, case, Step.MERGED, state=State.DUPLICATE, same_as=into, public=False)


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_merged_emergency_reaches_the_centre_and_the_lead_and_leaves_again(street):
    clerk, main = street.house.clerk, street.routed()
    middle, fire = street.reported(said=""), street.reported(said=SPARKS, photos=(street.photo(),))
    usual, urgent = (of(street, case, *TERMS) for case in (main, fire))
    street.do(dispatch.merge, fire, middle)
    street.do(dispatch.merge, middle, main)
    assert of(street, main, *TERMS) == urgent != usual
    assert street.notices(SON) == ["given", "urgent"]
    today = clerk.open("/office").text
    assert all(it in today for it in ("1 phản ánh có dấu hiệu khẩn cấp", "needs=photos"))
    assert f'{PATH}/{main}"' in clerk.open(f"{PATH}?needs=urgent").text
    page = clerk.open(f"{PATH}/{main}").text
    assert all(it in page for it in ("tel:114", "rơi xuống đường", f"{PATH}/photo/1"))

    lead, work = street.house.signed_in(SON, Door.DESK), f"/office/cases/{main}"
    assert "rơi xuống đường" not in lead.open(work).text
    assert lead.open(f"{PATH}/photo/1").status_code == 404
    assert act(street, main, "relay") == act(street, main, "photos", act="pass") == 303
    assert all(it in lead.open(work).text for it in (SPARKS, f"{PATH}/photo/1"))
    assert lead.open(f"{PATH}/photo/1").status_code == 200
    assert "needs=urgent" not in clerk.open("/office").text

    act(street, fire, "restore")
    assert [of(street, case, *TERMS) for case in (main, middle, fire)] == [usual, usual, urgent]
    assert "rơi xuống đường" not in lead.open(work).text
    assert street.notices(SON)[-1] == "calmed"


@pytest.mark.slow
def test_the_lead_learns_of_a_merged_emergency_at_once_and_the_clerk_goes_on_to_relay(street):
    clerk, main = street.house.clerk, street.routed()
    fire = street.reported(said=SPARKS, village="Thôn Đông")
    lead, work = street.house.signed_in(SON, Door.DESK), f"/office/cases/{main}"
    assert act(street, fire, "merge", code=street.case(main).code) == 303
    assert all(it in clerk.page for it in (f"{PATH}/{main}/relay", "Chuyển cho nơi xử lý"))
    page = lead.open(work).text
    assert all(it in page for it in ("Thôn Đông", "dây điện đứt, tóe lửa"))
    assert "rơi xuống đường" not in page
    assert press(clerk, "/undo") == 303
    assert "Thôn Đông" not in lead.open(work).text

    accusing = street.reported(said="Cán bộ vòi tiền rồi hành hung tôi", village="Thôn Tây")
    assert act(street, accusing, "merge", code=street.case(main).code) == 303
    assert press(clerk, "/relay", text="Có xô xát.") == 303
    page = lead.open(work).text
    assert [it in page for it in ("Thôn Tây", "Có xô xát.", "hành hung")] == [True, True, False]


def test_routing_and_an_extension_keep_own_and_merged_deadlines_apart(street):
    main, fire = street.reported(), street.reported(said=SPARKS)
    usual, urgent = (of(street, case, *TERMS) for case in (main, fire))
    street.do(dispatch.merge, fire, main)
    street.do(dispatch.route, main, street.health, urgent=True)
    until = urgent[2] + timedelta(days=1)
    street.do(answers.ask_extension, main, until, "Mưa.")
    street.do(answers.decide_extension, main, granted=True)
    street.do(dispatch.merge, street.reported(), main)
    assert of(street, main, *TERMS) == (True, urgent[1], until)
    street.do(dispatch.restore, fire)
    assert of(street, main, *TERMS) == usual


def test_a_restored_case_is_as_it_stood_and_its_lead_is_told_both_times(street):
    case = street.routed()
    street.answer(case)
    street.pass_days(2)
    main, columns = street.reported(), ("state", "public", "body", "stopped_on", *TERMS)
    stood, own = of(street, case, *columns), of(street, main, *TERMS)
    street.do(dispatch.merge, case, main)
    assert of(street, main, "public", "first_due") == (False, street.case(case).first_due)
    street.do(dispatch.restore, case)
    assert (of(street, case, *columns), of(street, main, *TERMS)) == (stood, own)
    street.do(dispatch.reject, case, Reason.OUT_OF_SCOPE, "")
    assert street.notices(SON) == ["given", "stop", "restored", "stop"]


def test_a_lead_without_an_account_is_told_to_stop(street):
    case = street.reported()
    street.do(dispatch.route, case, street.roads)
    with street.change() as tx:
        LINKS.grant(tx, case, street.roads.body, "xd@so.example")
    street.do(dispatch.pass_on, case, street.health, "Nhầm")
    assert street.house.rows(link_mails, "key") == [(STOP,)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("action", "fields"),
    [
        ("spam", {}),
        ("elsewhere", {"where_to": "Gọi điện lực."}),
        ("petition", {"place": "Thôn 5"}),
        ("letter", {"kind": "denunciation", "neutral": "Về một cán bộ."}),
        ("secret", {"sure": "yes"}),
    ],
)
def test_ending_a_main_case_shows_the_merged_one_and_sets_it_free(street, action, fields):
    clerk, main = street.house.clerk, street.reported(said="aaa thu")
    real = street.reported(said="Bãi rác cạnh giếng", photos=(street.photo(),))
    street.do(dispatch.merge, real, main)
    for name in ("screen", action):
        assert all(it in clerk.open(f"{PATH}/{main}/{name}").text for it in ("Bãi rác", "Đã ghép"))
    assert act(street, main, action, **fields) == 303
    assert of(street, real, "state", "same_as") == ("received", None)
    assert street.house.rows(photos, "feedback") == [(real,)]
    if action == "spam":
        press(clerk, "/undo")
        assert of(street, real, "state", "same_as") == ("duplicate", main)


@pytest.mark.slow
def test_a_later_sign_of_danger_makes_an_assigned_case_urgent_until_the_centre_denies_it(street):
    case = street.routed()
    usual = of(street, case, *TERMS)
    street.pass_days(1)
    street.do(additions.add, case, SPARKS)
    assert of(street, case, *TERMS) == of(street, street.reported(said=SPARKS), *TERMS)
    assert "2 phản ánh có dấu hiệu khẩn cấp" in street.house.clerk.open("/office").text
    assert act(street, case, "calm") == 303
    assert of(street, case, *TERMS) == usual
    assert street.notices(SON) == ["given", "urgent", "calmed"]


@pytest.mark.both_databases
def test_merges_of_earlier_releases_are_mended(street):
    main, spam, unscreened = street.routed(), street.reported(), street.reported()
    fire, other_fire = street.reported(said=SPARKS), street.reported(said=SPARKS)
    real, usual = street.reported(), of(street, main, *TERMS)
    merge_as_earlier_releases_did(street, fire, main)
    merge_as_earlier_releases_did(street, real, spam)
    street.do(dispatch.reject, spam, Reason.SPAM, "", with_merged=True)
    with street.change() as tx:
        dispatch.set_urgent(tx, unscreened, urgent=True)
        store.take_step(tx, other_fire, Step.MERGED, state=State.DUPLICATE, same_as=unscreened)
    for _ in range(2):
        mend_merges(street.house.office, street.house.now)
    assert of(street, main, *TERMS) == of(street, fire, *TERMS)
    assert (street.case(real).state, street.notices(SON)) == ("received", ["given", "urgent"])
    for case in (fire, other_fire):
        street.do(dispatch.restore, case)
    assert of(street, main, *TERMS) == of(street, unscreened, *TERMS) == usual


def test_naming_an_official_is_no_transfer_even_as_earlier_releases_stored_it(street):
    case = street.routed()
    street.do(dispatch.name_person, case, SON)
    street.do(store.take_step, case, Step.PASSED_ON)
    assert story(street, case) == ["received", "routed"]
    street.do(dispatch.pass_on, case, street.roads, "")
    assert story(street, case) == ["received", "routed", "passed_on"]


def test_a_restored_case_whose_lead_was_dissolved_is_screened_again(street):
    case = street.routed()
    street.do(dispatch.merge, case, street.reported())
    with street.change() as tx:
        tx.update(unit, street.health.unit, last_day=street.today - timedelta(days=1))
    street.do(dispatch.restore, case)
    assert of(street, case, "state", "body", "public") == ("received", "", False)


@pytest.mark.slow
def test_the_main_cases_history_tells_of_a_merge_and_its_end(street):
    first, second, report = street.routed(), street.routed(), street.reported()
    street.do(dispatch.merge, report, first)
    street.do(dispatch.restore, report)
    street.do(dispatch.merge, report, second)
    pages = [street.house.clerk.open(f"{PATH}/{case}").text for case in (first, second)]
    lines = "được ghép vào đây", "khôi phục thành việc riêng", format_code(street.case(report).code)
    assert [pages[0].count(line) for line in lines] == [1, 1, 2]
    assert [pages[1].count(line) for line in lines[:2]] == [1, 0]
    assert story(street, first) == ["received", "routed"]

"""A published report points at no house and names nobody unless a clerk has confirmed it."""

import pytest

from office.casework.feedback import answers, store
from office.casework.feedback.intake import CITIZEN, new_case
from office.casework.feedback.positions import public_near
from office.casework.feedback.tables import cases
from office.kit.changes import change
from tests.office.casework.feedback.screening.screening_helpers import PATH, act, press
from tests.office.casework.petitions.likeness.said import DAY
from tests.office.text.privacy.confirming import tick_on

HOME, NEIGHBOUR, CENTRE = (16.41234, 107.30187), (16.4081, 107.2983), (16.41, 107.3)


@pytest.mark.both_databases
def test_a_search_cannot_tell_two_houses_of_one_cell_apart(office_db):
    days = dict.fromkeys(("received_on", "first_due", "due", "moved_on"), DAY)
    with change(office_db, CITIZEN, 0) as tx:
        for lat, lon in (HOME, NEIGHBOUR):
            stored = {"lat": lat, "lon": lon, "public": True, "public_place": None}
            tx.insert(cases, **new_case(str(lat)) | days | stored | {"received_at": 0})
        found = [
            [(far, row.id) for far, row in public_near(tx.connection, at, DAY, within=150)]
            for at in (CENTRE, (16.413, 107.3), (16.407, 107.3), (16.4145, 107.3))
        ]
    assert found == [[(0, 2), (0, 1)], [(334, 2), (334, 1)], [(334, 2), (334, 1)], []]


@pytest.mark.slow
@pytest.mark.both_databases
def test_every_output_is_rounded_until_a_clerk_confirms_a_public_place(public, street):
    guest, case = public.guest(), street.routed(at=HOME, village="Số nhà 987, thôn Đông")
    street.do(store.amend, case, public_place=None)  # as the migration leaves it
    paths = ["/data/feedback.csv", "/data/feedback.geojson", "/open311/v2/requests.json"]
    paths += ["/open311/v2/requests.xml", "/feedback/nearby.json?lat=16.412&lon=107.302"]
    for path in paths:
        assert "16.41" in (sent := guest.open(path).text)
        assert [it for it in ("16.412", "107.301", "nhà 987") if it in sent] == []
    assert "vị trí gần đúng" in guest.open("/feedback/nearby?lat=16.412&lon=107.302").text
    assert "được làm tròn" in guest.open("/feedback").text
    assert act(street, case, "words", public_place="yes", village="Chợ") == 303
    public.rebuilt()
    assert all("16.41234" in guest.open(path).text for path in paths)


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_flagged_report_or_answer_is_published_only_once_confirmed(street):
    clerk, case = street.house.clerk, street.reported(said="nha ba tran thi lan do rac")
    assert ">nha ba […] do rac</textarea>" in clerk.open(f"{PATH}/screen").text
    assert press(clerk, "/screen", body="Sở Y tế", public="yes", text="nha ba tran thi lan") == 400
    assert "<mark>tran thi lan</mark>" in clerk.page
    assert (
        press(clerk, "/screen", public="yes", confirmed=tick_on(clerk.page), text="Ông Hùng") == 400
    )
    assert press(clerk, "/screen", public="yes", confirmed=tick_on(clerk.page)) == 303
    street.answer(case)
    clerk.open(f"{PATH}/{case}/review")
    assert press(clerk, "/review", act="publish", text="da nhac ong tuan") == 400
    assert press(clerk, "/review", act="publish", confirmed=tick_on(clerk.page)) == 303
    assert street.case(case).state == "answered"


@pytest.mark.slow
@pytest.mark.both_databases
def test_publishing_an_answered_case_checks_and_edits_its_answer(public, street):
    case = street.routed()
    street.do(store.amend, case, public=False)
    street.answer(case, team="Ông Hùng")
    street.do(answers.publish, case)
    assert act(street, case, "words", public="yes") == 400
    assert act(street, case, "words", public="yes", team_1="Tổ hạ tầng") == 303
    page = public.guest().open(f"/feedback/{street.case(case).code}").text
    assert [it in page for it in ("Đã vá", "Tổ hạ tầng", "Hùng")] == [True, True, False]

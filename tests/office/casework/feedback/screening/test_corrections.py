"""The centre corrects a commune, merges and restores reports, and finds who may answer again."""

import pytest
from sqlalchemy import select

from hub.errors import UserError
from office.casework.feedback import answers, dispatch, store
from office.casework.feedback.identity import Contact
from office.casework.feedback.rules import State, Step
from office.council.places.tables import communes
from office.kit.derived_columns import derived_values, empty_text_values
from office.kit.rights.bodies import Body
from office.kit.rights.tables import unit
from tests.hub.auth.hall import SON
from tests.office.casework.feedback.screening.corrections_helpers import story
from tests.office.casework.feedback.screening.screening_helpers import PATH, act, of, press
from tests.portal.phone.land import settled

OLD, NEW = "UBND xã Phúc Lĩnh", "UBND xã Ưu Lộc"


def add_commune_body(tx, name: str) -> Body:
    row = empty_text_values(unit) | {"name": name, "kind": "commune", "first_day": None}
    return Body(name, tx.insert(unit, **row | derived_values(unit, row)))


@pytest.mark.slow
@pytest.mark.parametrize("name", ["screen", "words"])
@pytest.mark.parametrize(
    ("lead", "position", "expected"),
    [("move", "remove", (NEW, None)), ("keep", "keep", (OLD, 16.41))],
)
def test_correcting_the_commune_asks_about_lead_and_point(street, name, lead, position, expected):
    clerk, home = street.house.clerk, settled(street)
    with street.change() as tx:
        old, _ = (add_commune_body(tx, it) for it in (OLD, NEW))
        other = tx.connection.scalar(select(communes.c.id).filter_by(name="Ưu Lộc"))
    case = street.reported(commune=home)
    if name == "words":
        street.do(store.amend, case, title="Hố")
        street.do(dispatch.route, case, old)
    assert "Đã đổi xã" not in clerk.open(f"{PATH}/{case}/{name}").text
    assert act(street, case, name, commune=str(other)) == 400
    assert all(it in clerk.page for it in ("Nơi nào chủ trì?", "Bỏ hay giữ?"))
    assert press(clerk, f"/{case}/{name}", moved_lead=lead, moved_position=position) == 303
    assert of(street, case, "commune", "body", "lat") == (other, *expected)


@pytest.mark.both_databases
def test_one_number_counts_once_and_a_restored_report_says_so(street):
    phones = "0912345678", "0912345678", "0987654321", ""
    main, twin, *others = (street.reported(contact=Contact(phone=it)) for it in phones)
    assert street.house.clerk.open(f"{PATH}/{twin}/screen").text.count("Cùng số liên hệ") == 1
    counts = []
    for case in (twin, *others):
        assert act(street, case, "merge", code=street.case(main).code) == 303
        counts += of(street, main, "people")
    for case in (twin, *others):
        assert act(street, case, "restore") == 303
        counts += of(street, main, "people")
    assert counts == [1, 2, 3, 3, 2, 1]
    assert story(street, twin) == ["received", "merged", "restored"]


def test_a_report_that_an_earlier_version_restored_says_so(street):
    main, twin = street.routed(), street.reported()
    street.do(dispatch.merge, twin, main)
    street.do(store.take_step, twin, Step.RECEIVED, state=State.RECEIVED, same_as=None)
    assert story(street, twin) == ["received", "merged", "restored"]


def test_the_only_account_answers_again_once_the_centre_names_it(street):
    clerk, case = street.house.clerk, street.routed()
    street.answer(case)
    street.do(answers.publish, case)
    street.do(answers.object_to, case, "partly", "")
    with pytest.raises(UserError, match="another_person"):
        street.answer(case)
    assert f'href="{PATH}/{case}/link"' in clerk.open(f"{PATH}/{case}/person").text
    assert act(street, case, "person", person=SON) == 303
    street.answer(case)
    assert street.mark(case) == "reviewing"

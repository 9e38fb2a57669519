"""No default button tells a body, a leader or another register who reported."""

import pytest
from sqlalchemy import select

from office.casework.feedback import answers, dispatch, store
from office.casework.letters.tables import letters
from office.kit.database.tables import changed_rows
from tests.office.casework.feedback.screening.screening_helpers import PATH, act, of, press
from tests.office.forms import filled
from tests.office.text.privacy.confirming import tick_on

SAID = "Quán cơm của tôi, Phạm Thị Bình, bị ngập. Tôi đang chạy thận, thuộc hộ nghèo. Cống tắc."
PRIVATE = ("Thị Bình", "chạy thận", "hộ nghèo", "Văn An", "tai biến")
TYPED = "Gặp Trần Văn An, bị tai biến"


def logged(street) -> list[str]:
    """Everything that a body or a leader reads of a case has passed through the change log."""
    with street.house.office.connect() as connection:
        log = str([tuple(row) for row in connection.execute(select(changed_rows))])
    return [it for it in PRIVATE if it in log]


def test_assigning_and_relaying_unedited_pass_on_nothing_flagged(street):
    case = street.reported(said=SAID, landmark="Cạnh nhà Trần Văn An")
    assert act(street, case, "screen", body=street.health.body) == 303
    assert of(street, case, "title") == ("Cống tắc",)
    street.do(dispatch.ask, case, "Ai thấy?")
    street.do(dispatch.resume, case, "Trần Văn An, bị tai biến, ngã ở cột 4")
    assert act(street, case, "relay") == 303
    assert "[…], bị […], ngã ở cột 4" in street.official().open(f"/office/cases/{case}").text
    assert logged(street) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "field", "more"),
    [
        ("screen", "title", {"body": "Sở Y tế"}),
        ("screen", "village", {"body": "", "save": "yes"}),
        ("words", "text", {"public": "no"}),
        ("relay", "text", {}),
        ("remind", "note", {}),
        ("ask", "question", {}),
        ("pass", "why", {"body": "Sở Xây dựng"}),
        ("elsewhere", "where_to", {}),
        ("review", "why", {"act": "return"}),
    ],
)
def test_a_flagged_text_that_the_clerk_types_needs_the_tick(street, name, field, more):
    clerk = street.house.clerk
    case = street.reported(consents=False) if name == "screen" else street.routed()
    if name == "review":
        street.answer(case)
    typed = {field: TYPED} | more
    assert (act(street, case, name, **typed), logged(street)) == (400, [])
    assert press(clerk, f"/{case}/{name}", **typed, confirmed=tick_on(clerk.page)) == 303
    assert logged(street) == ["Văn An", "tai biến"]


def test_a_stored_name_goes_to_another_body_only_with_the_tick(street):
    clerk, case = street.house.clerk, street.routed()
    street.do(store.amend, case, title=TYPED)
    typed = {"body": street.roads.body, "why": "Việc đường."}
    assert act(street, case, "pass", **typed) == 400
    assert press(clerk, "/pass", **typed, confirmed=tick_on(clerk.page)) == 303


@pytest.mark.slow
def test_another_register_gets_nothing_flagged(street):
    assert act(street, street.reported(said=SAID), "petition", place="Thôn 5") == 303
    assert act(street, street.reported(said=SAID), "letter", kind="complaint") == 303
    assert "Cống tắc" in street.house.rows(letters, "summary")[0][0]
    assert logged(street) == []


def test_an_objection_that_may_be_a_denunciation_is_not_proposed(street):
    clerk, case = street.house.clerk, street.routed()
    street.answer(case)
    street.do(answers.publish, case)
    street.do(answers.object_to, case, "nothing", "Cán bộ xã nhận tiền rồi bỏ qua.")
    relay = f"{PATH}/{case}/relay"
    assert "Có thể là tố cáo" in clerk.open(relay).text
    assert filled(clerk.page, relay)["text"] == ""

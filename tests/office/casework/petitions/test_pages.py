"""The list of petitions and the page of one."""

import io
import re
from datetime import date, timedelta

import pytest

from hub.clock import localtime
from office.casework.petitions import store
from office.casework.petitions.links import list_link
from office.casework.petitions.progress import next_step_of, stages_of
from office.casework.petitions.tables import Petition, answers, petitions
from office.kit.changes import change
from tests.hub.auth.hall import HA, THE_HUB
from tests.hub.web.guests import where

LIST, ACTS = "/office/petitions", "/office/petitions/acts"
SENT, DUE = date(2026, 10, 5), date(2026, 11, 4)
WITH_BODY = {"level": "province", "body": "Sở Y tế", "sent_on": SENT, "due": DUE}


@pytest.fixture
def clerk(backoffice):
    assert localtime(backoffice.now).date() > DUE + timedelta(days=1)
    rows = (
        {"field": "Y tế", "round": "Trước Kỳ họp thứ 3"},
        {"field": "Y tế", "state": "sent", "place": "xã Ưu Lộc", **WITH_BODY},
        {"field": "Y tế", "state": "merged", "merged_into": 2},
        {"state": "evaluated", "result": "resolved", "answered_on": DUE, **WITH_BODY},
        {"state": "answered", "answered_on": DUE + timedelta(days=1), **WITH_BODY},
        {"state": "sent", **WITH_BODY, "source": "archive", "due": date(2022, 1, 5)},
    )
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        for at, row in enumerate(rows, 1):
            said = {"text": f"=Sửa <b>cầu</b> số {at}", "received": SENT, "source": "counter"}
            store.add(tx, **said | row)
        blank = dict.fromkeys(("owner", "body", "notation", "claim_reason", "verdict"), "")
        for state, text in (("draft", "Bản nháp"), ("sent", "Sở đã cử bác sĩ")):
            tx.insert(answers, **blank, petition=5, state=state, text=text, claim="resolved")
    return backoffice.clerk


def _listed(visitor, address: str) -> list[int]:
    assert visitor.open(address).status_code == 200
    return [int(it) for it in re.findall(r'name="row" value="(\d+)"', visitor.page)]


@pytest.mark.both_databases
def test_each_figure_opens_exactly_its_petitions(backoffice, clerk) -> None:
    assert _listed(clerk, LIST) == [6, 5, 4, 3, 2, 1]
    assert "<b>cầu" not in clerk.page
    assert "Quá hạn trả lời 1 Đã trả lời, chờ đánh giá 1 Trước Kỳ họp thứ 3 1" in clerk.text()
    assert _listed(clerk, list_link(field="Y tế")) == [2, 1]
    assert _listed(clerk, list_link(field="", state=["sent", "answered"])) == [6, 5]
    timely = [_listed(clerk, list_link(timely=it)) for it in ("yes", "no", "overdue", "never")]
    assert timely == [[4], [5], [2], []]
    assert _listed(clerk, f"{LIST}?q=uu+loc") == [2]
    clerk.follow(clerk.send(LIST, name="Ưu Lộc"))
    assert "Ưu Lộc 1" in clerk.text()
    clerk.open("/office/search?q=KN-0004")
    assert f'href="{LIST}/4' in clerk.page

    from openpyxl import load_workbook

    clerk.open(list_link(timely="overdue"))
    listed = clerk.follow(clerk.send(f"{LIST}/export"))
    backoffice.work()
    clerk.open(listed)
    content = clerk.open(re.search(rf'"({LIST}/export\?job=\d+)', clerk.page)[1]).content
    cells = [cell for row in load_workbook(io.BytesIO(content)).active for cell in row]
    assert [it.value for it in cells if str(it.value).startswith("KN-")] == ["KN-0002"]
    assert not [it for it in cells if it.data_type == "f"]


def test_today_has_one_line_for_overdue_petitions_without_reminders(backoffice, clerk) -> None:
    today = localtime(backoffice.now).date()
    imported = {"text": "Sửa đường", "received": SENT, "source": "file", "state": "sent"}
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        for due in (today - timedelta(days=1), today):
            store.add(tx, **imported | WITH_BODY | {"due": due})
    clerk.open("/office")
    assert "Đôn đốc 2 kiến nghị quá hạn trả lời" in clerk.text()
    assert f'href="{list_link(timely="unreminded")}"'.replace("&", "&amp;") in clerk.page
    assert _listed(clerk, list_link(timely="unreminded")) == [7, 2]
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        for petition in (2, 7):
            store.amend(tx, petition, state="answered")
    assert "Đôn đốc" not in clerk.open("/office").text


def test_chosen_rows_go_to_triage_or_to_be_compared(clerk) -> None:
    clerk.open(LIST)
    led = [
        where(clerk.fill_in(ACTS, act=act, row=list(rows)))
        for act, rows in (("triage", "12"), ("merge", "12"), ("triage", "2"), ("merge", "23"))
    ]
    assert led[:2] == [f"{LIST}/triage?only=1", f"{LIST}/2/compare/1"]
    for address, said in zip(led[2:], ("chờ phân loại", "đúng hai"), strict=True):
        clerk.open(address)
        assert said in clerk.refusal()


@pytest.mark.slow
def test_a_petition_tells_its_deadline_answers_and_kin(backoffice, clerk) -> None:
    told = {
        2: ("Tính từ ngày chuyển 05/10/2026: 30 ngày", "Quá hạn", "KN-0003 Đã gộp vào đây"),
        3: ("Đã gộp vào KN-0002", "Sở Y tế", "Mở KN-0002"),
        5: ("Sở đã cử bác sĩ", "Cơ quan tự xếp loại: Đã giải quyết xong"),
        6: ("Hồ sơ cũ", "Theo hồ sơ đã nhập"),
    }
    for number, words in told.items():
        clerk.open(f"{LIST}/{number}")
        assert [it for it in words if it not in clerk.text()] == []
        assert "Bản nháp" not in clerk.page
    assert "Quá hạn" not in clerk.text()
    assert {clerk.open(f"{LIST}/{it}").status_code for it in ("7", "x", "9" * 30)} == {404}
    (member,) = backoffice.committee(HA)
    assert member.open(f"{LIST}/1").status_code == 200
    assert "key gold" not in member.page
    assert member.open(f"{LIST}/1/edit").status_code == 403


@pytest.mark.slow
def test_a_correction_is_kept_in_the_history_and_can_be_undone(backoffice, clerk) -> None:
    clerk.open(edit := f"{LIST}/2/edit")
    assert clerk.fill_in(edit, received="31/11/2026").status_code == 400
    typed = {"received": "5/10/2026", "place": "xã Khe Sến", "field": "giao duc"}
    clerk.follow(clerk.fill_in(edit, **typed, body="Sở Khác"))
    assert "xã Ưu Lộc → xã Khe Sến" in clerk.text()
    assert backoffice.rows(petitions, "field", "body")[1] == ("Giáo dục", "Sở Y tế")
    clerk.follow(clerk.send(f"{ACTS}?undo"))
    assert backoffice.rows(petitions, "place")[1] == ("xã Ưu Lộc",)
    clerk.open(edit := f"{LIST}/6/edit")
    clerk.follow(clerk.fill_in(edit, body="Sở Khác"))
    assert backoffice.rows(petitions, "body")[5] == ("Sở Khác",)


@pytest.mark.parametrize(
    ("state", "result", "confirmation", "passed", "step"),
    [
        ("received", "", "", 1, "triage"),
        ("returned", "", "", 3, "answer"),
        ("answered", "", "", 4, "evaluate"),
        ("evaluated", "planned", "", 5, "progress"),
        ("evaluated", "explained", "", 5, None),
        ("evaluated", "resolved", "asked", 5, "confirm"),
        ("evaluated", "resolved", "not_done", 5, "disputed"),
        ("evaluated", "resolved", "done", 6, None),
        ("split", "", "", 1, None),
    ],
)
def test_life_line_and_next_step(state, result, confirmation, passed, step) -> None:
    values = {"id": 1, "state": state, "result": result, "confirmation": confirmation}
    row = Petition.from_mapping(dict.fromkeys(Petition.__struct_fields__) | values)
    assert [it.standing for it in stages_of(row)].count("done") == passed
    assert getattr(next_step_of(row), "name", None) == step


@pytest.mark.slow
def test_triage_stays_among_the_chosen(backoffice, clerk) -> None:
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        for _ in range(3):
            store.add(tx, text="Đề nghị tỉnh cử bác sĩ.", received=SENT, source="counter")
    clerk.open(LIST)
    clerk.follow(clerk.fill_in(ACTS, act="triage", row=["7", "9"]))
    for number in (7, 9):
        clerk.follow(clerk.fill_in(f"{LIST}/{number}/triage"))
    states = [it for (it,) in backoffice.rows(petitions, "state")[6:]]
    assert states == ["classified", "received", "classified"]

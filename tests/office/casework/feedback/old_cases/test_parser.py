"""A messy file and a dump are read, and each fault is named with its row."""

import json
from datetime import date

import msgspec
import pytest

from office.casework.feedback.old_cases.lookup import NameLookup
from office.casework.feedback.old_cases.old_case import OldCase
from office.casework.feedback.old_cases.parser import CaseReader
from office.casework.feedback.old_cases.schema import RowForm, schema
from office.casework.petitions.directory import Directory
from office.council.places.rules import Commune, Gazetteer
from office.kit.imports.draft import ImportDraft
from office.kit.tabular.messages import format_problem
from office.kit.tabular.problems import Unreadable
from office.kit.tabular.review import Decisions
from tests.office.casework.petitions.importing.files import as_xlsx

PLACES = (
    Commune(id=1, kind="commune", name="Tân An"),
    Commune(id=2, kind="commune", name="Tân Phú", last_day=date(2025, 6, 30), successor=1),
)
HEADINGS = "Mã;Ngày gửi;Nội dung;Lĩnh vực;Xã;Vĩ độ;Kinh độ;Đơn vị xử lý;Trạng thái;Ngày đóng;Hạn"
MESSY = (
    HEADINGS,
    "A1;5/3/2024;Ổ gà;Giao thông;Tân Phú;16.4;107.3;Sở Y tế;Đã xử lý;7/3/2024;9/3/2024",
    "A1;5/3/2024;Ổ gà;Giao thông;Tân Phú;16.4;107.3;Sở Y tế;Đã xử lý;7/3/2024;",
    "A1;6/3/2024;Rác, gọi 0912345678;Rác;Tân An;107.3;16.4;Sở Y tế;Đã xử lý;1/3/2024;",
    "A4;6/3/2024;Chó dữ;Thú nuôi;Tân Ann;0;0;Sở Y tếế 2;X9;;1/3/2024",
    "A5;hôm qua;Đèn;Điện;;;;;;;",
    "A6;1/1/2099;Đèn;Điện;;;;;;;",
    "A7;6/3/2024;Đèn;Điện;;;;;Đang xử lý;8/3/2024;",
    f"A8;6/3/2024;{'dài ' * 600};;;;;;Đã đóng;;",
)
REQUEST = {
    "service_request_id": 638344,
    "status": "closed",
    "status_notes": "Duplicate request.",
    "service_name": "Sidewalk and Curb Issues",
    "requested_datetime": "2010-04-14T06:37:38-08:00",
    "updated_datetime": "2010-04-15T06:37:38-08:00",
    "address": "12 Lê Lợi, xã Tân An",
    "description": None,
}


@pytest.fixture
def read(street):
    with street.house.office.connect() as connection:
        directory = Directory(connection)
    directory.places = Gazetteer(PLACES)

    def reading(content: bytes, stored=(), **answers: str) -> tuple[ImportDraft, list[OldCase]]:
        reader = CaseReader(
            schema(), RowForm, "vi", dict(stored), NameLookup(directory), street.today
        )
        draft = reader.read(ImportDraft(name="cu", decisions=Decisions(answers=answers)), content)
        return draft, [
            msgspec.json.decode(it.values, type=OldCase) for it in draft.records.values()
        ]

    return reading


def _faults(draft: ImportDraft) -> set[tuple[int, str]]:
    assert all(format_problem(it, "en") for it in draft.problems)
    return {(it.row, it.key.rpartition(".")[2]) for it in draft.problems if it.severity != "note"}


@pytest.mark.both_databases
def test_each_fault_is_named_with_its_row(read, street) -> None:
    content = as_xlsx(Trang=[it.split(";") for it in MESSY])
    draft, cases = read(content)
    unknown = {(5, f"unknown_{it}") for it in ("kind", "place", "body", "state")}
    assert _faults(draft) == unknown | {
        (3, "row_twice"),
        *((4, it) for it in ("code_twice", "position_swapped", "closed_before", "personal")),
        *((5, "position_zero"), (5, "due_before"), (6, "cell_invalid"), (7, "cell_invalid")),
        *((8, "open_but_closed"), (9, "closed_undated"), (9, "cut")),
    }
    assert [it.line for it in cases] == [2, 4, 5, 8, 9]
    assert (cases[0].commune, cases[0].unit, cases[0].faults) == (1, street.health.unit, [])
    assert (cases[1].text, cases[1].closed) == ("Rác, gọi […]", cases[1].received)
    assert (cases[2].place, cases[2].landmark, cases[2].standing) == ("", "Tân Ann", "open")

    answers = {it.id: it.choices[1].value for it in draft.review.questions}
    mended = read(content, **answers)[1][2]
    chosen = mended.commune, mended.unit, mended.kind, mended.standing
    assert chosen == (1, street.health.unit, "road", "new")


def test_dumps_are_read_alike_and_known_again(read) -> None:
    fields = "".join(f"<{name}>{it or ''}</{name}>" for name, it in REQUEST.items())
    xml = f'<?xml version="1.0"?><service_requests><request>{fields}</request></service_requests>'
    (case,) = read(json.dumps([REQUEST]).encode())[1]
    assert read(xml.encode())[1] == [case]
    assert read(json.dumps({"service_requests": {"request": REQUEST}}).encode())[1] == [case]
    assert (case.line, case.kind, case.commune, case.standing) == (1, "road", 1, "rejected")

    later = REQUEST | {"requested_datetime": "04/25/2010", "updated_datetime": "?"}
    draft, cases = read(json.dumps([REQUEST, later]).encode(), {case.identity: True})
    told = {(1, "closed_since"), (2, "month_first"), (2, "code_twice"), (2, "update_unread")}
    assert (_faults(draft), len(cases)) == (told, 1)
    assert (1, "code_known") in _faults(read(json.dumps([later]).encode(), {case.identity: 1})[0])

    for broken, key in {b'[{"a": 1': "damaged", b"[1, 2]": "requests", b"[]": "requests"}.items():
        with pytest.raises(Unreadable, match=key):
            read(broken)


def test_a_ward_is_known_by_its_short_name(street) -> None:
    ward = street.found("UBND phường Phú Trầm", "pt.lan")
    with street.house.office.connect() as connection:
        assert Directory(connection).body("UBND P. Phú Trầm")["unit"] == ward.unit


def test_a_remark_that_contradicts_closed_is_asked_about(read) -> None:
    content = (
        "Ngày gửi;Nội dung;Trạng thái;Ghi chú\n5/3/2024;Ổ gà;Đã xử lý;Mới vá một phần".encode()
    )
    draft, cases = read(content)
    assert cases == []
    (question,) = draft.review.questions
    assert [it.standing for it in read(content, **{question.id: "open"})[1]] == ["open"]

"""Petitions come in through the office's pages and from the shell."""

import json
from collections import Counter
from datetime import date, timedelta
from pathlib import Path

import pytest
from sqlalchemy import select

from hub.clock import localtime
from nghitruong.__main__ import main
from office.casework.petitions import store
from office.casework.petitions.tables import answers, petitions
from office.kit.database.engine import open_office
from tests.office.casework.petitions.importing.files import BRIDGE, DOCTOR, as_csv
from tests.office.sessions.session.reading.office_files import real_path

LIST, IMPORT = "/office/petitions", "/office/petitions/import"


def _rows(lately: date) -> tuple:
    return (
        ("Mã", "Nội dung", "Ngày chuyển", "Hạn", "Trả lời", "Trùng với", "Ban giám sát"),
        ("A", BRIDGE, lately, "", "", "B", ""),
        ("B", BRIDGE, "1/6/2022", "1/7/2022", "", "A", "Ban Đô thị"),
        ("C", DOCTOR, lately, "", "Sở đã cử bác sĩ.", "", ""),
    )


@pytest.mark.both_databases
def test_a_file_is_previewed_stored_once_and_taken_back(backoffice) -> None:
    clerk, today = backoffice.clerk, localtime(backoffice.now).date()
    rows = _rows(today - timedelta(days=50))
    clerk.open(IMPORT)
    preview = clerk.follow(clerk.hand_in(IMPORT, "cu.csv", as_csv(rows)))
    assert "Nhập 3 kiến nghị" in clerk.text()
    assert not backoffice.rows(petitions, "id")
    done = clerk.follow(clerk.fill_in(preview))
    assert "Đã thêm 3 kiến nghị" in clerk.text()
    stored = [("sent", "file", 2), ("sent", "archive", None), ("answered", "file", None)]
    assert backoffice.rows(petitions, "state", "source", "repeat_of") == stored
    assert backoffice.rows(petitions, "committee")[1] == ("Ban Đô thị",)
    assert backoffice.rows(answers, "petition", "state") == [(3, "sent")]
    with backoffice.office.connect() as connection:
        assert connection.scalars(select(petitions.c.id).where(store.overdue(today))).all() == [1]

    clerk.open(IMPORT)
    clerk.follow(clerk.hand_in(IMPORT, "lai.csv", as_csv(rows)))
    assert "3 dòng trùng" in clerk.text()

    clerk.open(done)
    clerk.follow(clerk.send(f"{LIST}/acts?undo"))
    assert not backoffice.rows(petitions, "id")


def _import(file: Path, data: Path, *more: str) -> int:
    return main(["petitions", "import", str(file), "--data", str(data), *more])


@pytest.mark.slow
def test_the_shell_names_faulty_rows_and_files(tmp_path: Path, capsys) -> None:
    file, data = tmp_path / "kn.csv", tmp_path / "new" / "data"
    assert _import(file, data) == 2
    assert not data.exists()
    file.write_bytes(as_csv([("Nội dung", "Ngày"), (BRIDGE, "2/11/2026"), (DOCTOR, "31/11/2026")]))
    capsys.readouterr()
    assert _import(file, data) == 1
    said = capsys.readouterr()
    assert "(B3)" in said.err
    assert "1" in said.out
    for content in (b"", as_csv([("Họ và tên", "Chức vụ"), ("Lê Thị Thu", "Thư ký")])):
        file.write_bytes(content)
        assert _import(file, data) == 2
        assert "kn.csv" in capsys.readouterr().err


@pytest.mark.slow
def test_the_published_totals_are_reproduced(tmp_path: Path, capsys) -> None:
    for counts in ((264, 0, 0), (0, 264, 0)):
        assert _import(real_path("petitions.csv"), tmp_path, "--json") == 0
        said = json.loads(capsys.readouterr().out)
        assert (said["added"], said["known"], said["faulty"]) == counts
    office = open_office(tmp_path)
    with office.connect() as connection:
        rows = connection.execute(select(petitions).where(store.COUNTED)).all()
    office.dispose()
    batches = json.loads(real_path("petitions.expected.json").read_bytes())["batches"]
    for name, batch in batches.items():
        own, totals = [it for it in rows if it.reference[:2] == name[:2]], batch["derived"]
        totals |= batch["published"]
        assert len({it.round for it in own}) == 1
        assert Counter(it.field for it in own) == totals["by_field"]
        assert Counter(it.body for it in own) == totals["by_body"]
        assert Counter(it.district for it in own) == totals["by_district"]
    assert Counter(it.level for it in rows) == {"province": 191, "district": 60, "central": 13}
    assert Counter(it.result or it.state for it in rows) == {
        "resolved": 127, "in_progress": 54, "explained": 37, "not_resolved": 14, "sent": 32,
    }  # fmt: skip
    assert sum(bool(it.repeat_of) for it in rows) == 6


def test_a_row_that_was_corrected_is_known_when_its_file_comes_again(backoffice) -> None:
    clerk, head = backoffice.clerk, ("Nội dung", "Ngày nhận", "Lĩnh vực", "Kết quả")
    good = ((BRIDGE, "1/2/2022", "Giao thông", "Đang xem xét"), (DOCTOR, "1/2/2022", "", ""))
    clerk.open(IMPORT)
    preview = clerk.follow(clerk.hand_in(IMPORT, "a.csv", as_csv((head, *good))))
    clerk.follow(clerk.fill_in(preview))
    assert backoffice.rows(petitions, "field", "result")[0] == (
        "Giao thông, xây dựng",
        "in_progress",
    )
    faulty = ((BRIDGE, "31/2/2022", "", "?!"), (DOCTOR, "1/2/2099", "", ""))
    clerk.open(IMPORT)
    clerk.follow(clerk.hand_in(IMPORT, "b.csv", as_csv((head, *faulty))))
    assert "2 dòng trùng" in clerk.text()

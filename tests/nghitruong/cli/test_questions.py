"""`nghitruong questions` writes what is followed up, and leaves a row in the audit table."""

import csv
import io
import json
from pathlib import Path

import pytest
from openpyxl import load_workbook

from db import journal
from db.engine import OFFICE_FILE, write
from tests.hub.record.question_export_helpers import PROMISED, held
from tests.hub.served import Hub
from tests.nghitruong.cli.export_helpers import audited
from tests.nghitruong.cli.typed import asked, done, stopped, typed


@pytest.fixture
def folder(hub: Hub) -> Path:
    """A folder whose session 1 has questioned somebody."""
    with write(hub.engine) as connection:
        journal.append(connection, 1, held().chain.rows)
    hub.engine.dispose()
    return hub.data


@pytest.mark.slow
def test_for_programs_it_is_json_and_on_record(folder: Path) -> None:
    told = json.loads(done(typed("questions", "--data", folder)))
    assert told["schema"] == "nghitruong-questions/1"
    assert [one["text"] for one in told["promises"]] == [PROMISED]
    [(subject, detail)] = audited(folder)
    assert (subject, detail["public"]) == ("session 1", False)


def test_the_files_ending_says_how(folder: Path, tmp_path: Path) -> None:
    book, table = tmp_path / "questions.xlsx", tmp_path / "promises.csv"
    done(asked("questions", "--data", folder, "--output", book))
    assert load_workbook(book).sheetnames == ["Questions", "Promises"]
    done(asked("questions", "--data", folder, "--table", "promises", "--output", table))
    rows = list(csv.reader(io.StringIO(table.read_text("utf-8-sig"))))
    assert (len(rows), rows[1][1]) == (2, "Sở Nông nghiệp")
    assert table.stat().st_mode & 0o777 == 0o600


def test_everybody_gets_less(folder: Path) -> None:
    told = json.loads(done(asked("questions", "--data", folder, "--public")))
    assert len(told["questions"]) == 2
    assert "no session 7" in stopped(asked("questions", "--data", folder, "--session", "7"))


@pytest.mark.slow
def test_a_damaged_office_costs_only_the_verdicts(folder: Path) -> None:
    (folder / OFFICE_FILE).write_bytes(b"no database" * 100)
    answer = asked("questions", "--data", folder)
    assert (answer.returncode, json.loads(answer.stdout)["verdicts"]) == (0, {})
    assert "the promises have no verdicts" in answer.stderr

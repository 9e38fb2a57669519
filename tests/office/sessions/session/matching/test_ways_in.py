"""By the office's pages and by the shell: a corrected list hands nobody's PIN to another."""

import os
import pty
import subprocess
from pathlib import Path

import pytest

from tests.nghitruong.cli.typed import ENVIRONMENT, asked, command, stopped
from tests.office.secretariat import ONE, Secretariat
from tests.office.sessions.session.importing.views_helpers import handed_in, session_file
from tests.support.machine import needs
from tests.support.pace import PATIENCE

FIRST = session_file(delegates=[{"name": name} for name in ("Lê Thị Bưởi", "Trần Văn Cương")])
NAMES = ("Lê Thị Bưởi", "Trần Văn Cường", "Hồ Thị Ái")
CORRECTED = session_file(delegates=[{"name": NAMES[row]} for row in (2, 0, 1)])


@pytest.mark.parametrize(("target", "number"), [("2", 2), ("", 3)])
def test_a_row_put_in_front_moves_nobody(office: Secretariat, target: str, number: int) -> None:
    clerk = office.opens().visitor("C1")
    clerk.send(f"{handed_in(clerk, FIRST)}/store")
    store = f"{handed_in(clerk, CORRECTED)}/store"
    assert "The same as Trần Văn Cương (DB002)" in clerk.text()
    assert clerk.send(store, session=target).status_code == 400
    assert clerk.send(store, session=target, **{"who-DB003": "DB002"}).status_code == 303
    people = office.meeting(number).people
    assert tuple(people[id].name for id in ("DB001", "DB002", "DB086")) == NAMES


@pytest.mark.slow
def test_an_account_is_not_handed_on_by_a_form(office: Secretariat) -> None:
    clerk = office.opens().visitor("C1")
    clerk.send(f"{handed_in(clerk, FIRST)}/store")
    clerk.open(f"{ONE}/people")
    clerk.fill_in(f"{ONE}/people", id="DB001", name="Võ Khác", role="invitee")
    assert "belongs to Lê Thị Bưởi" in clerk.refusal()
    office.pin_of("A5")
    clerk.open(f"{ONE}/people/A5")
    assert clerk.fill_in(f"{ONE}/people/A5", name="Võ Khác").status_code == 400
    assert 'name="same"' in clerk.page
    assert clerk.fill_in(f"{ONE}/people/A5", same="on").status_code == 303


def second_import(folder: Path) -> tuple[str | Path, ...]:
    file = folder / "list.json"
    words = ("import", "--data", folder / "data", file)
    file.write_bytes(FIRST)
    assert asked(*words).returncode == 0
    file.write_bytes(CORRECTED)
    return words


def test_a_script_that_answers_nothing_gives_nobody_anothers_account(tmp_path: Path) -> None:
    answer = asked(*second_import(tmp_path), "--separate")
    assert (answer.returncode, answer.stdout) == (0, "2\n")
    assert "--same DB003=DB002" in answer.stderr
    assert "needs a new card" in answer.stderr
    assert "Trần Văn Cường: id DB002" not in answer.stderr


def test_a_script_can_answer(tmp_path: Path) -> None:
    words = second_import(tmp_path)
    assert "Nothing is asked" in stopped(asked(*words, "--new", "DB002"))
    answer = asked(*words, "--same", "DB003=DB002")
    assert answer.stdout == "1\n"
    assert "Trần Văn Cường: id DB002" in answer.stderr
    assert asked(*words).stdout == "1\n"


def test_a_doubt_ends_an_update_until_the_likely_answer_is_accepted(tmp_path: Path) -> None:
    words = second_import(tmp_path)
    assert "Likely: 1" in stopped(asked(*words))
    assert "Trần Văn Cương → Trần Văn Cường" in asked(*words, "--accept").stderr


@pytest.mark.slow
@needs("terminal")
def test_a_terminal_is_asked(tmp_path: Path) -> None:
    keys, terminal = pty.openpty()
    with os.fdopen(keys, "wb", 0) as typing, os.fdopen(terminal, "rb") as given:
        typing.write(b"9\n1\n")
        words, environment = command(*second_import(tmp_path)), os.environ | ENVIRONMENT
        answer = subprocess.run(
            words, stdin=given, env=environment, capture_output=True, check=True, timeout=PATIENCE
        )
    assert "Trần Văn Cường: id DB002" in answer.stderr.decode()


@pytest.mark.slow
def test_whoever_is_still_asked_about_is_neither_new_nor_gone(office: Secretariat) -> None:
    clerk = office.opens().visitor("C1")
    clerk.send(f"{handed_in(clerk, FIRST)}/store")
    clerk.open(f"{handed_in(clerk, CORRECTED)}?session=2")
    listed = clerk.page.partition('class="differences"')[2].partition("</section>")[0]
    assert NAMES[2] in listed
    assert "Trần Văn" not in listed
    assert "Not counted: 1" in listed

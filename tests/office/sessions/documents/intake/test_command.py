"""`nghitruong documents import`, as a script uses it."""

import json
import os
import subprocess
import sys
from contextlib import closing
from pathlib import Path

import pytest

from hub.auth.service import Door
from nghitruong.__main__ import main
from office.kit.jobs.worker import Worker
from office.sessions.documents.intake.operations import Delivery
from office.sessions.documents.intake.unattended import UnattendedImport
from office.sessions.documents.pipeline import queue
from office.sessions.documents.pipeline.parts import OCR
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import pages, renditions
from tests.office.conftest import ROOT
from tests.office.secretariat import Secretariat
from tests.office.sessions.documents.intake.files import FEES, VAGUE, agenda, draft, pdf, zipped
from tests.office.sessions.documents.intake.mails import mailed
from tests.office.sessions.documents.papers import papers_in
from tests.support.machine import needs
from tests.support.pace import PATIENCE

pytestmark = pytest.mark.timeout(900)
# Presses Ctrl-C between the first file and the second.
INTERRUPTED = """
import signal, sys
from nghitruong.__main__ import main
from office.sessions.documents.intake.unattended import UnattendedImport

def hand_in(intake, number, *file, _hand_in=UnattendedImport.hand_in):
    _hand_in(intake, number, *file) if number == 1 else signal.raise_signal(signal.SIGINT)

UnattendedImport.hand_in = hand_in
sys.exit(main())
"""


def started(data: Path, *typed: object, program=("-m", "nghitruong")) -> subprocess.Popen[str]:
    command = [sys.executable, *program, "documents", "import", "--data", data]
    pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True}
    english = os.environ | {"NGHITRUONG_LANGUAGE": "en"}
    return subprocess.Popen([*command, "--json", *typed], env=english, **pipes)


def imported(data: Path, *typed: object) -> tuple[int, dict[str, dict], str]:
    with started(data, *typed) as process:
        out, told = process.communicate(timeout=10 * PATIENCE)
    assert out, told
    return process.returncode, {one["file"]: one for one in json.loads(out)}, told


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    (made := tmp_path / "gửi").mkdir()
    (made / "1.pdf").write_bytes(draft("50.000"))
    (made / "2.eml").write_bytes(mailed({"2.zip": zipped({"2.pdf": draft("60.000")})}))
    (made / "~$x.docx").write_bytes(b"lock")
    return made


@pytest.mark.slow
def test_without_a_hub_it_files_issues_and_tells_of_failures(
    office: Secretariat, folder: Path
) -> None:
    office.hub.prepare(agenda())
    (folder / os.fsdecode("Tê tr×nh häc phÝ.pdf".encode("cp1252"))).touch()
    status, files, told = imported(office.hub.data, folder, "--no-secrets", "--issue")
    assert (status, files.pop("Tờ trình học phí.pdf")["outcome"]) == (1, "failed")
    assert sorted(one["outcome"] for one in files.values()) == ["filed", "issued"]
    assert {(one["document"], one["item"], one["title"]) for one in files.values()} == {
        (1, "i2", FEES)
    }
    assert "Read 3 of 3" in told


@pytest.mark.slow
def test_in_a_new_folder_files_are_found_at_once_and_join_the_first_session(
    tmp_path: Path, bundled: None, capsys: pytest.CaptureFixture[str]
) -> None:
    (file := tmp_path / "1.pdf").write_bytes(draft("50.000"))
    status, files, told = imported(data := tmp_path / "new", file)
    assert (status, files["1.pdf"]["outcome"], "no session yet" in told) == (0, "filed", True)
    assert main(["search", "hoc sinh nop", "--json", "--data", str(data)]) == 0
    assert [hit["title"] for hit in json.loads(capsys.readouterr().out)] == [FEES]
    with closing(Secretariat(data)) as office:
        clerk = office.opens(agenda()).visitor("C1")
        assert FEES in clerk.open("/office/sessions/1/documents").text


@pytest.mark.slow
def test_it_stops_before_taking_anything_and_says_why(
    office: Secretariat, folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    def refusal(*typed: object) -> str:
        assert main(["documents", "import", "--data", str(office.hub.data), *map(str, typed)]) == 2
        return capsys.readouterr().err

    for needs_session in (("--issue", "--no-secrets"), ("--item", 1), ("--session", 1)):
        assert "nghitruong import" in refusal(folder, *needs_session)
    office.hub.prepare(agenda())
    assert "--no-secrets" in refusal(folder, "--issue")
    assert "99" in refusal(folder, "--item", 99)
    assert "nowhere" in refusal(folder, "nowhere")
    (empty := folder / "rỗng").mkdir()
    assert refusal(empty)
    assert not list(office.hub.data.glob("files/*/*"))


def test_a_file_that_cannot_be_opened_fails_alone(office: Secretariat, tmp_path: Path) -> None:
    office.hub.prepare(agenda())
    with papers_in(office.hub.data) as papers:
        intake = UnattendedImport(papers.office, papers.settings, Delivery(session=1))
        intake.hand_in(1, tmp_path / "gone.pdf", "gone.pdf")
        (result,) = intake.results("en")
    assert (result.outcome, result.message[:24]) == ("failed", "The file can't be opened")


@pytest.mark.long
def test_interrupted_beside_a_hub_and_asked_again_it_ends_with_each_file_once(
    office: Secretariat, folder: Path
) -> None:
    (folder / "3.pdf").write_bytes(pdf(VAGUE, Kind.REPORT))
    delegate = office.opens(agenda()).visitor("A5", Door.SEAT)
    with started(office.hub.data, folder, program=("-c", INTERRUPTED)) as process:
        warning, progress, *_ = process.communicate(timeout=PATIENCE)[1].splitlines()
    assert "no state secrets" in warning
    assert "Imported 1 of 3" in progress
    _, files, _ = imported(office.hub.data, folder, "--review")
    assert sorted(one["outcome"] for one in files.values()) == ["filed", "review", "review"]
    status, files, _ = imported(office.hub.data, folder, "--no-secrets", "--issue")
    assert (status, sorted(one["version"] for one in files.values())) == (0, [1, 2, 3])
    shelf = delegate.browser.get("/shelf").json()["documents"]
    assert [(one["item"], one["title"]) for one in shelf] == [("i2", FEES), ("", VAGUE)]


@pytest.mark.long
@needs("bubblewrap", "libreoffice", "tesseract")
def test_real_files_find_their_kinds_and_items(tmp_path: Path) -> None:
    shared = next((it for it in (at / "shared/data" for at in ROOT.parents) if it.is_dir()), None)
    if shared is None:
        pytest.skip("no real session lies beside the repository")
    assert main(["import", str(shared / "session.json"), "--accept", "--data", str(tmp_path)]) == 0
    every = [*shared.glob("documents/*"), *shared.glob("legacy/*")]
    papers = sorted(one for one in every if one.suffix not in (".txt", ".md"))
    status, files, _ = imported(tmp_path, *papers)
    assert status == 0
    filed = {name[:2]: one for name, one in files.items() if name.endswith(".pdf")}
    items = ["i49", "i49", "i12", "i5", "i8", "i7", "", "i51"]
    assert [filed[f"0{number}"]["item"] for number in range(1, 9)] == items
    assert len({one["document"] for one in files.values()} - {None}) == 11
    assert files["tcvn3-2003-02144qd.doc"]["message"].startswith("Decision")
    assert files["vni-2006-Mau21_CKTC_NSH.xls"]["title"].startswith("CÂN ĐỐI QUYẾT TOÁN")


@pytest.mark.slow
def test_pages_are_counted_while_they_are_read_even_without_ocr(
    office: Secretariat, folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(queue, "missing_parts", lambda: [OCR])
    office.hub.prepare(agenda())
    with papers_in(office.hub.data) as papers:
        intake = UnattendedImport(papers.office, papers.settings, Delivery(session=1))
        intake.hand_in(1, folder / "1.pdf", "1.pdf")
        assert intake.page_progress() == (0, 0)
        Worker(papers.office, papers.settings, [queue.RENDER]).run_due()
        assert intake.page_progress() == (1, 1)
        with papers.office.begin() as connection:  # as after the first page of a long scan
            connection.execute(renditions.update().values(state="working", pages=1000))
            connection.execute(pages.update().values(text=None))
        assert intake.page_progress() == (1, 1000)

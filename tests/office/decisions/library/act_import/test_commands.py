"""`nghitruong library`, as a script uses it."""

import json
import time
from types import SimpleNamespace

import pytest

from hub import vote_signal
from hub.settings import load
from nghitruong.cli import library
from office.decisions.library.listing import list_acts
from tests.nghitruong.cli.typed import asked, done, stopped
from tests.office.decisions.library.act_import.samples import REPEAL, resolution, zip_of


@pytest.fixture
def run(tmp_path, monkeypatch):
    monkeypatch.setattr(library, "lower_priority", lambda: None)  # it would slow all later tests
    return lambda *words: asked("library", *words, "--data", tmp_path / "data", NO_PROGRESS="1")


def outcomes(answer):
    return {result["file"]: result["outcome"] for result in json.loads(answer.stdout)}


def test_a_missing_data_folder_has_no_acts_and_is_not_made(run, tmp_path):
    assert done(run("list", "--json")) == done(run("search", "học phí", "--json")) == "[]\n"
    assert run("search", "học phí").returncode == 1
    assert "question is too long" in run("search", "xyz " * 200, "học phí").stderr
    assert "nowhere" in stopped(run("import", tmp_path / "nowhere"))
    assert not (tmp_path / "data").exists()


def test_the_import_waits_for_a_vote(run, tmp_path, monkeypatch):
    (data_dir := tmp_path / "data").mkdir()
    (file := tmp_path / "a.txt").write_text(resolution(11), "utf-8")
    stored_meanwhile = []

    def end_vote(seconds):
        stored_meanwhile.append(library._in_office(load(data_dir), list_acts))
        vote_signal.clear_vote_signal(data_dir)

    monkeypatch.setattr(vote_signal, "time", SimpleNamespace(time=time.time, sleep=end_vote))
    vote_signal.signal_vote(data_dir)
    assert outcomes(run("import", file, "--json")) == {"a.txt": "imported"}
    assert stored_meanwhile == [[]]


def test_a_messy_folder_is_imported_once_listed_and_searched(run, tmp_path):
    inner = zip_of({"Bãi bỏ.md": resolution(12, REPEAL), "__MACOSX/._a": "x"})
    files = {
        "a.txt": resolution(11).encode(),
        "b.txt": resolution(11).encode("utf-16"),
        "c.txt": resolution(11, "Mức mới.").encode(),
        "broken.pdf": b"no PDF",
        "empty.txt": b"",
        "index.csv": b"file,number",
        "more.zip": zip_of({"năm 2024/inner.zip": inner}),
        "secret.txt": f"MẬT\n{resolution(13, 'xyzzy')}".encode(),
    }
    (folder := tmp_path / "acts").mkdir()
    for name, content in files.items():
        (folder / name).write_bytes(content)

    answer = run("import", tmp_path / "gone.txt", folder, "--json")
    assert answer.returncode == 1
    assert "acts/broken.pdf: The file is damaged" in answer.stderr
    assert outcomes(answer) == {
        **dict.fromkeys(("a.txt", "Bãi bỏ.md"), "imported"),
        **dict.fromkeys(("gone.txt", "broken.pdf", "empty.txt", "secret.txt"), "failed"),
        "b.txt": "duplicate",
        "c.txt": "differs",
        "index.csv": "skipped",
    }
    assert "acts/b.txt: Repeats 11/2024/NQ-HĐND" in answer.stderr
    assert "acts/c.txt: Same number as 11/2024/NQ-HĐND" in answer.stderr
    stored = (path for path in (tmp_path / "data").rglob("*") if path.is_file())
    assert not any(b"xyzzy" in path.read_bytes() for path in stored)
    again = run("import", folder / "more.zip", "--json")
    assert (again.returncode, outcomes(again)) == (0, {"Bãi bỏ.md": "duplicate"})

    first, second = json.loads(done(run("list", "--json")))
    assert (first["number"], first["status"]) == ("11/2024/NQ-HĐND", "not checked")
    (relation,) = second["relations"]
    assert (second["file"], relation["kind"]) == ("Bãi bỏ.md", "repeals")
    assert (relation["number"], relation["confirmed"]) == (first["number"], False)
    assert "11/2024/NQ-HĐND (proposed)" in done(run("list"))
    hit = json.loads(done(run("search", "hoc sinh co duoc tien an trua khong?", "--json")))[0]
    assert (hit["file"], hit["article"]) == ("a.txt", "1")
    assert "tiền ăn trưa" in hit["text"]
    assert "Article 1" in done(run("search", "ăn", "trưa"))

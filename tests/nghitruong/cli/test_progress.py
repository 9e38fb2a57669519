"""Progress on stderr, for a person and for a log."""

from io import StringIO

import pytest

from hub import progress
from nghitruong.__main__ import main
from nghitruong.cli.progress import CLEAR_LINE, ProgressDisplay
from tests.nghitruong.cli.office_backup_helpers import work


@pytest.fixture(autouse=True)
def english(monkeypatch):
    monkeypatch.setenv("NGHITRUONG_LANGUAGE", "en")
    monkeypatch.setenv("TERM", "xterm")


def shown(pages, *, terminal):
    """Return what is written while one page is read each second."""
    stream = StringIO()
    stream.isatty = lambda: terminal
    display = ProgressDisplay(stream, iter([0, *range(pages)]).__next__)
    with progress.listen(display.set_step):
        for _ in progress.track("progress.pages", range(pages)):
            display.tick()
    return stream.getvalue()


def test_a_log_gets_a_few_plain_lines_and_none_for_short_work():
    lines = shown(1000, terminal=False).splitlines()
    assert lines[:2] == ["Reading pages: 3/1000 (0%) [0:03]", "Reading pages: 8/1000 (0%) [0:08]"]
    assert 20 < len(lines) < 30
    assert shown(3, terminal=False) == ""


def test_a_terminal_gets_one_line_that_is_cleared_at_the_end():
    assert shown(2, terminal=True) == f"{CLEAR_LINE}Reading pages: 1/2 (50%) [0:01]{CLEAR_LINE}"


def test_an_abandoned_loop_ends_with_the_step_around_it():
    seen = []
    with progress.listen(seen.append):
        with progress.step("progress.copy"):
            files = progress.track("progress.files", "ab")
            next(files)
        files.close()
    assert [step and step.key for step in seen] == ["progress.copy", "progress.files", None]


@pytest.mark.slow
def test_commands_count_on_stderr_and_keep_their_output(hub, monkeypatch, capsys, tmp_path_factory):
    def run(*arguments):
        assert main([*map(str, arguments), "--data", str(hub.data)]) == 0
        return capsys.readouterr()

    def draw_at_once(display, step):
        set_step(display, step)
        display.tick()

    hub.prepare()
    work(hub.data)
    quiet = run("verify")
    set_step = ProgressDisplay.set_step
    monkeypatch.delenv("NO_PROGRESS")
    monkeypatch.setattr("nghitruong.cli.progress.LOG_DELAY", 0)
    monkeypatch.setattr("nghitruong.cli.progress.LOG_INTERVALS", (0, 0))
    monkeypatch.setattr(ProgressDisplay, "set_step", draw_at_once)
    verbose = run("verify")
    assert (verbose.out, quiet.err, run("verify", "--json").err) == (quiet.out, "", "")
    assert "Verifying files: 0/" in verbose.err
    assert "Verifying the events of session 1: 0/1 " in run("export").err
    assert "Copying tables: 0/" in run("copy", hub.data, tmp_path_factory.mktemp("copy")).err
    assert "Verifying tables: 0/" in run("backup", tmp_path_factory.mktemp("disk")).err

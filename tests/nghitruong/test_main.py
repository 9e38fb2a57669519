"""The command line answers in the reader's language and fails with a clear word."""

import os
import subprocess
import sys

import pytest

from tests.hub.forked import run_command
from tests.support.pace import PATIENCE

COMMANDS = ("demo", "serve", "import", "verify", "export", "backup", "restore")

pytestmark = pytest.mark.no_cover


def nghitruong(*arguments: str, language: str = "vi_VN.UTF-8") -> subprocess.CompletedProcess[str]:
    environment = {**os.environ, "NGHITRUONG_LANGUAGE": language, "PYTHONUTF8": "1"}
    command = [sys.executable, "-m", "nghitruong", *arguments]
    return subprocess.run(
        command, env=environment, capture_output=True, text=True, check=False, timeout=PATIENCE
    )


@pytest.mark.slow
def test_help_names_every_command_in_both_languages() -> None:
    vietnamese, english = nghitruong("--help"), nghitruong("--help", language="en_GB")
    assert vietnamese.returncode == english.returncode == 0
    assert all(command in vietnamese.stdout for command in COMMANDS)
    assert "Hội đồng nhân dân" in vietnamese.stdout
    assert "People's Council" in english.stdout


@pytest.mark.parametrize(
    ("encoding", "printed"), [("", "kiến nghị".encode()), ("latin-1", rb"ki\u1ebfn ngh\u1ecb")]
)
def test_vietnamese_is_printed_in_any_locale(encoding: str, printed: bytes) -> None:
    locale = {"LC_ALL": "C", "PYTHONUTF8": "0", "PYTHONCOERCECLOCALE": "0"}
    environment = os.environ | locale | {"NGHITRUONG_LANGUAGE": "vi", "PYTHONIOENCODING": encoding}
    command = [sys.executable, "-m", "nghitruong", "petitions", "--help"]
    answer = subprocess.run(
        command, env=environment, capture_output=True, check=True, timeout=PATIENCE
    )
    assert printed in answer.stdout


@pytest.mark.parametrize("command", COMMANDS)
def test_every_command_explains_its_options(command: str) -> None:
    answer = run_command(command, "--help")
    assert answer.returncode == 0
    assert "--data" in answer.stdout
    assert "--json" in answer.stdout


@pytest.mark.parametrize("arguments", [[], ["unheard-of"], ["import"]])
def test_a_wrong_call_ends_with_2_and_says_why_on_stderr(arguments: list[str]) -> None:
    answer = run_command(*arguments)
    assert (answer.returncode, answer.stdout) == (2, "")
    assert "usage: nghitruong" in answer.stderr


@pytest.mark.parametrize("foreign", ["hub/__init__.py", "db.py"])
def test_a_foreign_package_that_shadows_ours_is_named(tmp_path, monkeypatch, foreign) -> None:
    file = tmp_path / foreign
    file.parent.mkdir(exist_ok=True)
    file.touch()
    monkeypatch.chdir(tmp_path)
    result = nghitruong("--version")
    assert result.returncode == 1
    assert f"{file} shadows" in result.stderr

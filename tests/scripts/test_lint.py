"""The linter and the formatter check new TypeScript files and leave the older ones alone."""

import shutil
import subprocess
from pathlib import Path

import pytest

pytestmark = pytest.mark.slow

ROOT = Path(__file__).resolve().parents[2]
FAULTY = "let  count: any = 1;\nconsole.log(count);\n"


@pytest.fixture
def project(tmp_path: Path) -> Path:
    """The linter and its settings in a repository without commits."""
    subprocess.run(["git", "init", "-q"], cwd=tmp_path, check=True)
    (tmp_path / "scripts").mkdir()
    scripts = ("scripts/lint", "scripts/node", "scripts/typescript-older-than-linter.txt")
    for name in (".oxlintrc.json", "package.json", ".gitignore", *scripts):
        shutil.copy(ROOT / name, tmp_path / name)
    for name in (".venv", "node_modules"):
        (tmp_path / name).mkdir()
        for entry in (ROOT / name).iterdir():
            (tmp_path / name / entry.name).symlink_to(entry)
    return tmp_path


def lint(project: Path, faulty: list[str], *options: str) -> subprocess.CompletedProcess[str]:
    for name in faulty:
        (project / name).parent.mkdir(parents=True, exist_ok=True)
        (project / name).write_text(FAULTY)
    command = [str(project / "scripts/lint"), "--format=unix", *options]
    return subprocess.run(command, capture_output=True, text=True, timeout=60)


def test_a_new_faulty_file_is_refused_in_any_folder(project: Path) -> None:
    new = ["hub/client/new.ts", "tests/new.test.ts", "new/New.tsx", "new/scripts/bundle.ts"]
    result = lint(project, new)
    refused = [it.split(":")[0] for it in result.stdout.splitlines() if "no-explicit-any" in it]
    assert result.returncode == 1
    assert sorted(refused) == sorted(new)


def test_older_files_and_javascript_are_neither_refused_nor_fixed(project: Path) -> None:
    skipped = ["scripts/bundle.ts", "portal/static/new.js", "build/new.ts"]
    result = lint(project, skipped, "--fix")
    assert result.returncode == 0, result.stdout + result.stderr
    assert all((project / name).read_text() == FAULTY for name in skipped)


def test_a_new_file_must_be_formatted_and_fix_formats_it(project: Path) -> None:
    file = project / "new file.ts"
    file.write_text("console.log( 'a' )")
    refused = lint(project, [])
    assert (refused.returncode, "new file.ts" in refused.stderr) == (1, True)
    assert lint(project, [], "--fix").returncode == 0
    assert file.read_text() == 'console.log("a");\n'

"""CI's choice of tests follows the recent changes, fits its time, and is the same every time."""

import subprocess
from argparse import ArgumentTypeError
from fnmatch import filter as matching
from pathlib import Path

import pytest

from tests.support import affected, selection

ROOT = Path(__file__).parents[2]
FILES = {
    "office/kit/forms.py": "",
    "office/casework/tasks/giving/store.py": "from office.kit import (\n    forms,\n)",
    "office/casework/tasks/giving/templates/new.html": "",
    "office/casework/letters/views.py": "from office.casework.tasks.giving.store import give",
    "office/public/news/views.py": "",
    "hub/client/clock.ts": "",
    "room_display/src/Wall.tsx": 'import { now } from "../../hub/client/clock.ts";',
    "tests/office/public/news/desk.py": "",
    "tests/portal/test_news.py": "from tests.office.public.news.desk import publish",
    "tests/office/kit/test_forms.py": "",
    "tests/office/casework/tasks/giving/test_store.py": "",
    "tests/office/casework/tasks/giving/test_views.py": "",
    "tests/office/casework/tasks/test_flow.py": "",
    "tests/office/casework/letters/test_views.py": "",
    "tests/office/public/news/test_views.py": "",
    "tests/hub/client/test_page.py": "",
    "tests/room_display/test_wall.py": "",
}
SECONDS = {path: 10.0 for path in FILES if affected.is_test(path)}
HUNDRED = {f"tests/test_{number}.py": 10.0 for number in range(100)}


def commit(root):
    identity = ("-c", "user.name=A", "-c", "user.email=a@example.test")
    for arguments in (("add", "--all"), (*identity, "commit", "--allow-empty", "-m", "Change.")):
        subprocess.run(["git", *arguments], cwd=root, check=True, capture_output=True)


@pytest.fixture
def project(tmp_path, monkeypatch):
    """A repository whose first commit is no longer recent."""
    monkeypatch.setattr(affected, "RECENT_COMMITS", 2)
    affected.git(tmp_path, "init", "--quiet")
    for path, source in FILES.items():
        (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / path).write_text(source)
    for _ in range(3):
        commit(tmp_path)
    return tmp_path


def change(root, path):
    with (root / path).open("a") as file:
        file.write("\n")


def ranked(root):
    ranks = affected.rank_affected(root, affected.working_tree(root), SECONDS)
    return [path[len("tests/") : -len(".py")] for path in sorted(sorted(ranks), key=ranks.get)]


GIVING = ["office/casework/tasks/giving/test_store", "office/casework/tasks/giving/test_views"]


@pytest.mark.parametrize(
    ("changed", "tests"),
    [
        (
            "office/casework/tasks/giving/store.py",
            [*GIVING, "office/casework/tasks/test_flow", "office/casework/letters/test_views"],
        ),
        (
            "office/casework/tasks/giving/templates/new.html",
            [*GIVING, "office/casework/tasks/test_flow"],
        ),
        ("office/casework/tasks/giving/new.py", [*GIVING, "office/casework/tasks/test_flow"]),
        (
            "office/kit/forms.py",
            ["office/kit/test_forms", *GIVING, "office/casework/letters/test_views"],
        ),
        ("hub/client/clock.ts", ["hub/client/test_page", "room_display/test_wall"]),
        ("tests/office/public/news/desk.py", ["office/public/news/test_views", "portal/test_news"]),
        ("tests/office/casework/tasks/test_flow.py", ["office/casework/tasks/test_flow"]),
    ],
)
def test_a_change_affects_its_own_tests_first_and_then_its_importers(project, changed, tests):
    assert ranked(project) == []
    change(project, changed)
    assert ranked(project) == tests


def test_a_deleted_file_affects_those_that_still_import_it(project):
    (project / "office/casework/tasks/giving/store.py").unlink()
    assert "office/casework/letters/test_views" in ranked(project)


def test_committing_changes_nothing_and_newer_changes_come_first(project):
    for path in ("office/kit/forms.py", "office/casework/letters/views.py"):
        change(project, path)
        commit(project)
    change(project, "office/public/news/views.py")
    before = affected.working_tree(project), ranked(project)
    assert affected.git(project, "diff", "--cached") == ""
    commit(project)
    assert before == (affected.git(project, "rev-parse", "HEAD^{tree}"), ranked(project))
    assert before[1] == ["office/public/news/test_views", "office/casework/letters/test_views"]


def test_the_choice_fits_its_time_and_keeps_a_share_for_the_others():
    files = list(HUNDRED)
    ranks = {file: rank for rank, file in enumerate(files[:50])}
    choice = selection.choose(HUNDRED, 220, files[-2:], ranks, seed="a")
    assert (choice.always, choice.affected, len(choice.rotating)) == (files[-2:], files[:15], 5)
    assert sorted(file for group in choice for file in group) == sorted(files)
    assert choice == selection.choose(HUNDRED, 220, files[-2:], ranks, seed="a")
    printed = " ".join(selection.describe(choice, HUNDRED)).split()
    assert all(printed.count(Path(file).name) == 1 for file in files)


def test_every_file_gets_its_turn_as_the_commits_change():
    shares = [selection.choose(HUNDRED, 200, [], {}, seed).rotating for seed in range(40)]
    assert {len(share) for share in shares} == {20}
    assert set().union(*shares) == set(HUNDRED)


def test_tests_that_must_run_are_never_dropped_to_save_time():
    with pytest.raises(pytest.UsageError, match="take 10 s more than CI has"):
        selection.choose(HUNDRED, 970, list(HUNDRED), {}, seed="a")


def test_every_pattern_of_tests_that_always_run_matches_a_file():
    files = [str(path.relative_to(ROOT)) for path in ROOT.glob("tests/**/test_*.py")]
    patterns = selection.read_lines(selection.ALWAYS)
    assert patterns
    assert [pattern for pattern in patterns if not matching(files, pattern)] == []


def test_shards_hold_every_file_once_and_take_about_as_long():
    seconds = {f"tests/test_{number}.py": number for number in range(100)}
    parts = selection.split(seconds, 3)
    assert sorted(file for part in parts for file in part) == sorted(seconds)
    assert all(abs(sum(seconds[file] for file in part) - 1650) <= 3 for part in parts)


@pytest.mark.parametrize("text", ["0/2", "3/2", "2", "a/b"])
def test_a_shard_that_does_not_exist_is_refused(text):
    with pytest.raises(ArgumentTypeError, match="such as 2/4"):
        selection.parse_shard(text)

"""Plays a few fixed seeds, and shows that a planted fault is found, shortened and repeated."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.simulation.marks import Secrets, name_mark, text_mark
from tests.simulation.shrinking import shrink
from tests.simulation.steps import Fault, Step, Story

ROOT = Path(__file__).parents[2]
PLANTED = """
import sys
from office.kit.changes import Change
from tests.simulation.__main__ import main

def insert(tx, *arguments, _insert=Change.insert, **values):
    return _insert(tx, *arguments, **values) if tx.by.actor != "minh" else {}["planted"]

if __name__ == "__main__":
    Change.insert = insert
    sys.exit(main())
"""
WRONG_FACTS = """
import sys
from msgspec.structs import replace
from office.planning.calendars import feed_views
from office.planning.convening import placeholders
from office.planning.invitations import mail, paper
from office.decisions.record.drafting import votes
from office.casework.tasks.doing import mail as task_mail
from office.casework.tasks.reminders import feed
from portal.feeds import calendars
from portal.opendata import session_records
from tests.simulation.__main__ import main

def moved(_appointment=calendars.Appointment, **fields):
    return _appointment(**fields | {"place": "elsewhere"})

def event(*arguments, _event=feed._event):
    return replace(_event(*arguments), starts="2030-01-01", ends="2030-01-01")

def counts(wording, vote, tally, frozen, _counts=votes._counts):
    return _counts(wording, vote, replace(tally, against=999), frozen)

if __name__ == "__main__":
    feed._event, votes._counts = event, counts
    mail.format_place = paper.format_place = lambda *_: "elsewhere"
    session_records.box_of = lambda _: {"against": 999}
    feed_views.Appointment = calendars.Appointment = moved
    placeholders._moment = lambda *_: "ngày 01 tháng 01 năm 2030"
    task_mail.format_value = lambda _: "01/01/2030"
    sys.exit(main())
"""


def simulate(folder, *arguments, program=("-m", "tests.simulation")):
    command = [sys.executable, *program, "--folder", folder, "--save", folder, *arguments]
    variables = os.environ | {"PYTHONHASHSEED": "0"}
    del variables["TEST_ERROR_LOG"]  # it keeps a log of its own
    return subprocess.run(
        list(map(str, command)),
        cwd=ROOT,
        env=variables,
        capture_output=True,
        text=True,
        timeout=270,
    )


@pytest.fixture(scope="module")
def installations(tmp_path_factory, bundled):
    """A folder in which the first run makes an installation, and later runs find it."""
    return tmp_path_factory.mktemp("installations")


# These come first because they are short, and so have the time to make the installations.
@pytest.mark.slow
@pytest.mark.no_cover
@pytest.mark.timeout(280)
@pytest.mark.parametrize("name", ["busy-leaver", "merged-answer", "unable-people"])
def test_all_invariants_hold_in_a_rare_case(installations, name):
    done = simulate(installations, "--scenario", name)
    assert done.returncode == 0, done.stdout + done.stderr


# Seeds 1 and 2 start from the demo, where a step takes twice as long.
@pytest.mark.slow
@pytest.mark.no_cover
@pytest.mark.timeout(280)
@pytest.mark.parametrize(
    ("seed", "steps"),
    [(1, 30), (2, 30), (4, 100), (8, 100), pytest.param(1, 60, marks=pytest.mark.long)],
)
def test_all_invariants_hold_for_a_fixed_seed(installations, seed, steps):
    done = simulate(installations, "--seed", seed, "--steps", steps, "--shrink", 0)
    assert done.returncode == 0, done.stdout + done.stderr
    assert int(re.search(r"(\d+) of \d+ POST routes", done.stdout)[1]) >= steps // 3


@pytest.mark.long
@pytest.mark.no_cover
@pytest.mark.timeout(600)
def test_a_planted_fault_is_found_shortened_and_repeated(tmp_path, bundled):
    planted = ("-c", PLANTED)
    done = simulate(tmp_path, "--seed", 4, "--steps", 100, program=planted)
    assert done.returncode == 1, done.stdout + done.stderr
    assert "Seed 4: failed" in done.stdout
    assert len(re.findall(r" opens /", done.stdout)) == 1
    saved = min(tmp_path.glob("seed-4-*.json"))
    assert "Repeated" in simulate(tmp_path, "--replay", saved, program=planted).stdout
    assert simulate(tmp_path, "--replay", saved).returncode == 0


@pytest.mark.long
@pytest.mark.no_cover
@pytest.mark.timeout(600)
def test_a_calendar_paper_or_mail_that_tells_another_fact_is_found(tmp_path, bundled):
    assert simulate(tmp_path, "--scenario", "mailed-facts").returncode == 0
    done = simulate(tmp_path, "--scenario", "mailed-facts", program=("-c", WRONG_FACTS))
    assert set(re.findall("^disagreement: (.*?): ", done.stdout, re.MULTILINE)) == {
        "a task's body and deadline in /office/tasks/feed/ics",
        "a task's body and deadline in a mail",
        "a meeting's time and place in /office/meetings/0/invitation?docx",
        "a meeting's time and place in a mail",
        "a meeting's time and place in /office/calendar/feed/ics",
        "a session's time and place in /office/calendar/feed/ics",
        "a session's time and place in /office/sessions/0/convening/file",
        "a session's time and place in /feeds/sittings.ics",
        "a session's time and place in a mail",
        "a vote's count in the minutes",
        "a vote's count in /data/votes.csv",
    }


def test_only_the_steps_that_a_fault_needs_remain():
    steps = [Step(number=number, kind="form", now=0) for number in range(1, 41)]
    story = Story(seed=1, start="demo", steps=steps, fault=Fault(title="", detail=""))

    def repeats(tried):
        return {3, 17, 40} <= {step.number for step in tried.steps}

    assert [step.number for step in shrink(story, repeats, 60).steps] == [3, 17, 40]
    assert shrink(story, repeats, 0) == story


def test_a_denunciation_may_show_only_in_its_register():
    secrets, words = Secrets(), f"{name_mark(7).title()} {text_mark(7)} {text_mark(8)}"
    secrets.note_rows(7, {"petition": 2}, {"petition": 3})
    route, action = "/office/petitions/{id}/letter", "/office/petitions/3/letter"
    secrets.follow(9, route, action, {"kind": ["complaint"]})
    assert secrets.leaked(words, "/office/search") == []
    secrets.follow(9, route, action, {"kind": ["denunciation"]})
    leaked = [mark for mark, _ in secrets.leaked(words, "/office/search")]
    assert leaked == [text_mark(7), name_mark(7)]
    assert secrets.leaked(words, "/office/letters/1") == []

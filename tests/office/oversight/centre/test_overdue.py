"""Today, each kind's own list and the centre count the same work as overdue."""

import re
from datetime import timedelta

import pytest

from hub.auth.service import Door
from office.casework.feedback import answers, dispatch
from office.casework.letters import operations as letter_steps
from office.casework.letters import store as letters
from office.casework.letters.identity import Writer
from office.casework.letters.rules import Act
from office.casework.petitions import store as petitions
from office.casework.tasks import extensions
from office.casework.tasks.links import list_link as task_link
from office.oversight.centre.figures import Figures
from office.oversight.centre.links import DESK, list_link
from office.oversight.centre.periods import YEAR, Period
from office.oversight.centre.rules import Work
from tests.hub.auth.hall import CLERK
from tests.office.papers.registers.desk import read

pytestmark = pytest.mark.slow
DAY = timedelta(days=1)


def later(street, days: int):
    """Let days pass, and return the clerk, signed in again."""
    street.pass_days(days)
    return street.house.signed_in(CLERK, Door.DESK)


def rows(clerk, path: str) -> int:
    return len(re.findall(r'<th scope="row"', clerk.open(path).raise_for_status().text))


def check(clerk, work: Work, own_list: str, count: int) -> None:
    """Check the module's list, the centre's list and the centre's overview."""
    assert [rows(clerk, path) for path in (own_list, list_link(work, None, "overdue"))] == [
        count
    ] * 2
    assert f"{count} việc đang quá hạn" in read(clerk, DESK)


@pytest.mark.both_databases
def test_tasks(street):
    first = street.today
    _silent, extended, timely, returned, late, partial = (street.give(days=2) for _ in range(6))
    with street.change() as tx:
        extensions.decide(
            tx, extensions.ask(tx, extended, first + 20 * DAY, "Mưa"), first + 20 * DAY
        )
    waiting = street.report(timely)
    street.judge(street.report(returned), accepted=False)
    street.report(partial, "partly_done")
    street.pass_days(3)
    street.report(late)
    clerk = later(street, 7)

    check(clerk, Work.TASKS, task_link(status="overdue"), 4)
    assert "4 nhiệm vụ đã giao đang quá hạn" in read(clerk, "/office")
    assert "5 nhiệm vụ lỡ hạn gốc" in read(clerk, list_link("tasks", None, "missed"))
    assert rows(clerk, task_link(timely="no")) == 5
    assert "Quá hạn 1 ngày" in read(clerk, f"/office/tasks/{late}")
    own, urging = f"/office/work/{timely}", f"/office/tasks/{timely}/escalate"
    for page in (
        read(street.official(), own),
        read(clerk, urging),
        read(clerk, "/office/tasks?q=0003"),
    ):
        assert "Đã báo cáo, chờ duyệt" in page
        assert not re.search(r"[Qq]uá hạn \d+ ngày", page)
    urged = re.findall(r"NV-000(\d)", read(clerk, "/office/tasks/escalation"))
    assert set(urged) == {"1", "4", "6"}
    with street.house.office.connect() as connection:
        count = Figures(connection, street.today).total(Work.TASKS, Period.around(first, YEAR))
    assert (count.due, count.missed, count.waiting) == (5, 5, 1)

    street.judge(waiting, accepted=False)
    check(clerk, Work.TASKS, task_link(status="overdue"), 5)
    assert "Quá hạn 8 ngày" in read(street.official(), own)


def test_petitions(street):
    today = street.today
    returned = {"state": "returned", "answered_on": today}
    with street.change() as tx:
        for fate in (
            {"state": "sent"},
            returned | {"due_again": today + DAY},
            returned | {"due_again": today + 30 * DAY},
            {"state": "answered", "answered_on": today},
            {"state": "sent", "source": "archive"},
            {"state": "merged"},
        ):
            petitions.add(
                tx, **{"text": "Nước", "received": today, "source": "file"} | fate, due=today
            )
    clerk = later(street, 5)
    check(clerk, Work.PETITIONS, "/office/petitions?timely=overdue", 2)
    assert "Đôn đốc 2 kiến nghị quá hạn" in read(clerk, "/office")
    assert "3 kiến nghị lỡ hạn gốc" in read(clerk, list_link("petitions", None, "missed"))


def test_feedback(street):
    main, merged, extended, paused, timely, returned = (street.routed() for _ in range(6))
    street.do(dispatch.merge, merged, main)
    street.do(answers.ask_extension, extended, street.today + 60 * DAY, "Chờ vốn")
    street.do(answers.decide_extension, extended, granted=True)
    street.do(dispatch.ask, paused, "Ở đâu?")
    street.answer(timely)
    street.answer(returned)
    street.do(answers.send_back, returned, "Ảnh mờ")
    clerk = later(street, 25)
    check(clerk, Work.FEEDBACK, "/office/feedback?state=overdue", 2)
    assert "3 phản ánh lỡ hạn gốc" in read(clerk, list_link("feedback", None, "missed"))


def test_letters(street):
    def take(letter: int, *acts: Act) -> None:
        for act in acts:
            step = letter_steps.NewStep(act=act, day=street.today, body="Thanh tra")
            street.do(letter_steps.take, letter, step)

    new = letters.NewLetter(
        kind="complaint", received=street.today, writer=Writer(name="Lê An"), summary="Đất"
    )
    with street.change() as tx:
        settings = street.house.doors.settings
        silent, paused, passed_on_late = (letters.receive(tx, settings, new) for _ in range(3))
    take(silent, Act.TRANSFER)
    take(paused, Act.TRANSFER, Act.SUSPEND)
    street.pass_days(90)
    take(passed_on_late, Act.TRANSFER)
    clerk = later(street, 1)
    check(clerk, Work.LETTERS, "/office/letters?flag=late", 1)
    assert "Đôn đốc 1 đơn quá hạn" in read(clerk, "/office")

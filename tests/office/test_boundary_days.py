"""Each comparison with a deadline, on the day before it, on the day itself and on the day after."""

from datetime import date, datetime, time, timedelta

import pytest
from sqlalchemy import create_engine, select

from office.casework.feedback import store as feedback
from office.casework.feedback.screening.conditions import marks
from office.casework.letters.lists import flag_condition
from office.casework.letters.rules import suggest_next_action
from office.casework.letters.tables import Letter
from office.casework.petitions import links as petitions
from office.casework.petitions.evaluation.forms import EvaluationForm
from office.casework.petitions.evaluation.queue import reasons
from office.casework.petitions.meetings import rules as meetings
from office.casework.petitions.meetings.forms import CounterForm
from office.casework.tasks import links as tasks
from office.casework.tasks.detail.forms import RedatingForm
from office.casework.tasks.detail.rules import may_redate
from office.casework.tasks.giving.forms import InstructionForm
from office.casework.tasks.kpi.rules import in_time
from office.casework.tasks.kpi.views import EntryForm
from office.casework.tasks.rules import Status
from office.casework.tasks.views.lists import has_status
from office.council.deadlines.calculator import Deadlines
from office.council.deadlines.reminder_days import step_due
from office.decisions.record.life import rules as life
from office.kit.database.migrate import load_metadata
from office.kit.forms.fields import DateField, Invalid
from office.kit.forms.form import Form
from office.kit.notices.rules import mail_time
from office.kit.rights.actors import post_in_force
from office.oversight.centre.figures import category_conditions
from office.oversight.centre.rules import Work
from office.oversight.centre.steps import step_of
from office.oversight.centre.work_kinds import shape_of
from office.oversight.supervision.visits import rules as visits
from office.papers.incoming.forms import ReceivedForm
from office.sessions.members.rules import reminder_due
from tests.office.casework.tasks.workshop import task_with

DUE, DAY = date(2027, 3, 10), timedelta(days=1)
DAYS = [DUE - DAY, DUE, DUE + DAY]
BEFORE, UNTIL, FROM, AFTER = DAYS[:1], DAYS[:2], DAYS[1:], DAYS[2:]
WORKS = Deadlines(None).works
THAT_DAY = object()  # in a row: the day that is being tried

OPEN_TASK = {"status": "not_done", "due": DUE, "first_due": DUE, "given_on": DUE - 2 * DAY}
EXTENDED_TASK = OPEN_TASK | {"due": DUE + 9 * DAY}
DONE_TASK = EXTENDED_TASK | {"status": "done", "done_on": THAT_DAY}
SENT = {"state": "sent", "source": "meeting", "due": DUE}
RETURNED = SENT | {"state": "returned", "due": DUE - 9 * DAY, "due_again": DUE}
ANSWERED = SENT | {"state": "answered", "answered_on": THAT_DAY}
PROMISED = SENT | {"state": "evaluated", "result": "planned", "result_due": DUE}
CASE = {"state": "handling", "first_due": DUE, "due": DUE}
PUBLISHED = CASE | {"state": "answered", "verdict": "", "published_on": DUE - 7 * DAY}


def figure(name):
    return lambda day: category_conditions(shape_of(Work.TASKS, day), day)[name]


def next_step(work, name):
    return lambda day: step_of(work, day) == name


def noon(day):
    return datetime.combine(day, time(12))


QUERIES = {
    "task overdue": (OPEN_TASK, lambda day: has_status(Status.OVERDUE, day), AFTER),
    "task not yet overdue": (OPEN_TASK, lambda day: has_status(Status.NOT_DONE, day), UNTIL),
    "task done in time": (DONE_TASK, lambda day: tasks.timeliness(day)["yes"], UNTIL),
    "task done late": (DONE_TASK, lambda day: tasks.timeliness(day)["no"], AFTER),
    "extended task late": (EXTENDED_TASK, lambda day: tasks.timeliness(day)["no"], AFTER),
    "petition overdue": (SENT, lambda day: petitions.timeliness(day)["overdue"], AFTER),
    "returned overdue": (RETURNED, lambda day: petitions.timeliness(day)["overdue"], AFTER),
    "answered in time": (ANSWERED, lambda day: petitions.timeliness(day)["yes"], UNTIL),
    "answered late": (ANSWERED, lambda day: petitions.timeliness(day)["no"], AFTER),
    "promise to check": (PROMISED, lambda day: reasons(day)["come"], FROM),
    "letter late": ({"due": DUE}, lambda day: flag_condition("late", day), AFTER),
    "case overdue": (CASE, feedback.overdue, AFTER),
    "case awaits verdict": (PUBLISHED, lambda day: marks(day)["waiting"], UNTIL),
    "centre: missed": (EXTENDED_TASK, figure("missed"), AFTER),
    "centre: overdue": (OPEN_TASK | {"first_due": DUE - 9 * DAY}, figure("overdue"), AFTER),
    "centre: on time": (DONE_TASK, figure("on_time"), UNTIL),
    "centre: late": (DONE_TASK, figure("late"), AFTER),
    "centre: remind": (OPEN_TASK, next_step(Work.TASKS, "remind"), AFTER),
    "centre: escalate": (
        OPEN_TASK | {"due": DUE - 30 * DAY},
        next_step(Work.TASKS, "escalate"),
        AFTER,
    ),
    "centre: urgent": (
        CASE | {"state": "received"},
        next_step(Work.FEEDBACK, "route_urgent"),
        FROM,
    ),
    "post begins": ({"first_day": DUE}, post_in_force, FROM),
    "post ends": ({"last_day": DUE}, post_in_force, UNTIL),
}
MONITORED_LETTER = Letter.from_mapping(
    dict.fromkeys(Letter.__struct_fields__) | {"state": "monitoring", "due": DUE}
)
RULES = {
    "letter urged": (
        lambda day: suggest_next_action(MONITORED_LETTER, day) == "urge",
        AFTER,
    ),
    "mailed at once": (lambda day: mail_time(noon(day), DUE) == noon(day), FROM),
    "task redated": (
        lambda day: may_redate(task_with(**OPEN_TASK, imported_on=None), day, asked=False),
        UNTIL,
    ),
    "score: in time": (lambda day: in_time(DUE, day, day) == (1, 1), UNTIL),
    "score: missed": (lambda day: in_time(DUE, None, day) == (0, 1), AFTER),
    "body reminded": (lambda day: step_due([0], DUE, DUE - 9 * DAY, day, WORKS) == 0, FROM),
    "member reminded": (lambda day: reminder_due(DUE, [0], DUE - DAY, noon(day), WORKS), [DUE]),
    "meeting untyped": (lambda day: meetings.look_of("planned", DUE, day) == "untyped", AFTER),
    "visit today": (
        lambda day: visits.status_of("open", DUE, day, awaited=False) == "today",
        [DUE],
    ),
    "visit ahead": (
        lambda day: visits.device_state(0, DUE, DUE, day, finished=True) == "ready",
        BEFORE,
    ),
    "resolution in force": (lambda day: life.latest_stage({life.Stage.IN_FORCE: DUE}, day), FROM),
}


@pytest.fixture(scope="module")
def connection():
    """The office's tables without constraints, so that a row needs only the columns compared."""
    engine = create_engine("sqlite://", enable_from_linting=False)
    with engine.connect() as connection:
        for table in load_metadata().tables.values():
            columns = ", ".join(f'"{column.name}"' for column in table.c)
            connection.exec_driver_sql(f'CREATE TABLE "{table.name}" ({columns})')
        connection.commit()
        yield connection
    engine.dispose()


@pytest.mark.parametrize(("row", "condition", "expected"), QUERIES.values(), ids=list(QUERIES))
def test_days_on_which_a_query_finds_a_row(connection, row, condition, expected):
    def is_found(day):
        query = select(condition(day))
        values = {name: day if value is THAT_DAY else value for name, value in row.items()}
        connection.rollback()
        for table in query.get_final_froms():
            connection.execute(table.insert().values(id=1, **values))
        return connection.execute(query).scalar_one()

    assert list(filter(is_found, DAYS)) == expected


@pytest.mark.parametrize(("holds", "expected"), RULES.values(), ids=list(RULES))
def test_days_on_which_a_rule_holds(holds, expected):
    assert list(filter(holds, DAYS)) == expected


class DayForm(Form):
    today = earliest = DUE
    day = DateField("today.today")


@pytest.mark.parametrize(
    ("validate", "accepted"),
    [
        (RedatingForm.validate_due, FROM),
        (EvaluationForm.validate_result_due, AFTER),
        (InstructionForm.validate_day, UNTIL),
        (CounterForm.validate_day, UNTIL),
        (EntryForm.validate_day, UNTIL),
        (ReceivedForm.validate_arrived, UNTIL),
    ],
)
def test_days_around_today_that_a_form_accepts(validate, accepted):
    for day in DAYS:
        form = DayForm("vi", stored={"day": day})
        if day in accepted:
            validate(form, form.day)
        else:
            with pytest.raises(Invalid):
                validate(form, form.day)

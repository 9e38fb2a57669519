"""In whose name somebody works on a task: its lead, a helper, or one that was either.

The caller passes two tests that recognise its visitor: `leads` is asked about a task, and `helps`
about a helping body.
"""

from collections.abc import Callable

from msgspec import Struct
from sqlalchemy import Connection, select

from hub.auth.service import DAY
from office.casework.tasks.rules import OPEN
from office.casework.tasks.store import helpers_of, is_correctable
from office.casework.tasks.tables import Task, TaskHelper, helpers, tasks
from office.kit.changes import history
from office.kit.database.rows import Values, decode
from office.kit.database.tables import changed_rows, changes
from office.kit.rights.bodies import Body

GRACE = 3 * DAY  # a form that was left open over a weekend is still taken
LeadTest = Callable[[Task], bool]
HelperTest = Callable[[Body], bool]


class TaskRole(Struct, frozen=True):
    """The part that a body has, or had, in a task. It ended at `lost_at`, if that is set."""

    task: Task  # for a former lead, as it was on its last day
    body: Body
    leads: bool
    lost_at: int | None = None
    corrects: bool = False  # the task is done, and stays so while its files are corrected

    @property
    def lost(self) -> bool:
        return self.lost_at is not None

    @property
    def open(self) -> bool:
        """Whether the body still has its part, and the task has not ended."""
        return not self.lost and self.task.status in OPEN

    @property
    def takes_reports(self) -> bool:
        return self.open or self.corrects


def find_role(
    connection: Connection, task: Task, leads: LeadTest, helps: HelperTest
) -> TaskRole | None:
    """Return the role of the present or former lead or helper that the two tests recognise.

    Former ones are found in the change log, so that nobody's typing is lost when a task changes
    hands.
    """
    if leads(task):
        return TaskRole(task, _body(task), leads=True, corrects=is_correctable(connection, task))
    if helper := next(filter(helps, map(_body, helpers_of(connection, task.id))), None):
        return TaskRole(task, helper, leads=False)
    for revision in reversed(history(connection, tasks, task.id)):
        if revision.before and leads(earlier := _as_it_was(task, revision.before)):
            return TaskRole(earlier, _body(earlier), leads=True, lost_at=revision.at)
    return _former_helper(connection, task, helps)


def just_ended(connection: Connection, role: TaskRole, now: int) -> bool:
    """Return whether a role that is no longer open ended less than `GRACE` ago."""
    past = history(connection, tasks, role.task.id)
    ended = (
        revision.at for revision in past if revision.before and revision.before["status"] in OPEN
    )
    return now < (role.lost_at or max(ended, default=0)) + GRACE


def _former_helper(connection: Connection, task: Task, helps: HelperTest) -> TaskRole | None:
    """Return the role of a helper that was removed, with the task as it was then."""
    logged = changed_rows.c
    removed = select(logged.before, changes.c.id, changes.c.at).join_from(changed_rows, changes)
    removed = removed.where(logged.table_name == helpers.name, logged.after.is_(None))
    candidates = removed.where(logged.before.contains(str(task.id))).order_by(changes.c.id.desc())
    for line, change, at in connection.execute(candidates).all():
        helper = TaskHelper.from_mapping(decode(helpers, line))
        if helper.task != task.id or not helps(_body(helper)):
            continue
        past = history(connection, tasks, task.id)
        until_then = [revision.after for revision in past if revision.change <= change]
        if not (until_then and until_then[-1]):
            return None
        return TaskRole(_as_it_was(task, until_then[-1]), _body(helper), leads=False, lost_at=at)
    return None


def _as_it_was(task: Task, logged: Values) -> Task:
    """Return a task with the values of a revision, which lacks columns that were added later."""
    return Task.from_mapping(task.as_dict() | logged)


def _body(holder: Task | TaskHelper) -> Body:
    return Body(holder.body, holder.unit)

"""Finds the files of reports that were accepted and no longer are."""

from sqlalchemy import Select, Text, cast, exists, literal, select

from hub.catalogue import text
from office.casework.tasks.requests import PREFIX
from office.casework.tasks.rules import OPEN, ReportState, Status
from office.casework.tasks.tables import reports, tasks
from office.kit.database.tables import changed_rows
from office.kit.files.tables import attachments

# An undone acceptance is known only to the log.
_WAS_ACCEPTED = exists().where(
    changed_rows.c.table_name == reports.name,
    changed_rows.c.row_id == cast(reports.c.id, Text),
    changed_rows.c.after.contains(f'"state":"{ReportState.ACCEPTED}"'),
)
_REOPENED = (
    (reports.c.claim == Status.DONE) & (reports.c.body == tasks.c.body) & tasks.c.status.in_(OPEN)
)
_STANDS = (reports.c.state == ReportState.ACCEPTED) & ~_REOPENED
_ATTACHED = (attachments.c.table_name == reports.name) & (
    attachments.c.row_id == cast(reports.c.id, Text)
)


def rejected_files(key_prefix: str) -> Select[str, str]:
    """Select `file` and `reason` for the requests whose keys begin so.

    A file is rejected while its report's acceptance is undone or its task is open again, unless
    a report that stands has the same file.
    """
    files = (
        select(attachments.c.file)
        .select_from(tasks.join(reports).join(attachments, _ATTACHED))
        .where(tasks.c.subject.startswith(PREFIX + key_prefix))
        .correlate(None)
    )
    reason = literal(text("vi", "tasks.report_not_accepted") + " ") + tasks.c.code
    return files.add_columns(reason.label("reason")).where(
        ~_STANDS, _WAS_ACCEPTED, attachments.c.file.not_in(files.where(_STANDS))
    )

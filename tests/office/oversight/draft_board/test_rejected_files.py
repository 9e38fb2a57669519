"""The files of a report leave the dossier for as long as that report is not accepted."""

import pytest

from hub.errors import UserError
from office.casework.tasks.operations import reopen
from office.casework.tasks.tables import reports
from office.oversight.draft_board.queries import get_draft
from office.oversight.draft_board.rules import Duty
from office.sessions.documents.access import (
    of_withdrawn_business,
    select_versions,
    withdrawal_reason,
)
from office.sessions.documents.operations import issue
from tests.office.oversight.draft_board.board_helpers import assigned
from tests.office.oversight.draft_board.files_helpers import appraised_by, filed

__all__ = ["assigned", "filed"]


def withdrawn(council) -> list[str]:
    query = select_versions(of_withdrawn_business()).with_only_columns(withdrawal_reason())
    with council.house.office.connect() as connection:
        return list(connection.scalars(query))


@pytest.mark.both_databases
def test_a_reopened_task_takes_its_unissued_files_along(filed):
    task = filed.task("1:file")
    assert withdrawn(filed) == []
    with filed.change() as tx:
        issue(tx, 1)
    with filed.change() as reopening:
        reopen(reopening, task.id, "Sai mức thu.")
        assert get_draft(reopening.connection, 1).owed[Duty.FILE].version is None
    assert appraised_by(filed, "A10") == [1]
    assert withdrawn(filed) == [
        f"Báo cáo kèm tệp này không còn được chấp nhận, xem nhiệm vụ {task.code}"
    ]
    with pytest.raises(UserError, match="file_rejected"), filed.change() as tx:
        issue(tx, 2)
    with filed.change() as tx:
        tx.undo(reopening.id)
    assert (appraised_by(filed, "A10"), withdrawn(filed)) == ([1, 2], [])


def test_a_report_that_is_returned_after_all_takes_its_files_along(filed):
    with filed.change() as tx:
        tx.update(reports, filed.house.rows(reports, "id")[-1][0], state="returned")
    assert appraised_by(filed, "A10") == []

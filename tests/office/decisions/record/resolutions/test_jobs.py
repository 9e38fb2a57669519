"""What the jobs do while no hub runs and nobody opens a page."""

from sqlalchemy import select

from db.engine import write
from office.decisions.record.resolutions.store import resolutions_by_item
from office.decisions.record.resolutions.submission import FILE, SUBMIT
from office.decisions.record.resolutions.sync import FOLLOW, WATCH
from office.kit.jobs.worker import Worker
from office.sessions.documents.tables import documents
from tests.office.decisions.record.resolutions import council
from tests.office.kit.jobs.stored import enqueue_stored


def test_drafts_are_read_once_and_only_what_is_ready_is_submitted_and_filed(papers, voted):
    def run(kind, **args):
        with write(papers.office) as connection:
            enqueue_stored(connection, kind, args, owner="S1")
        return Worker(papers.office, papers.settings, [WATCH, FOLLOW, SUBMIT]).run_due()

    assert (run(WATCH), run(WATCH)) == (2, 1), "a journal that has not grown is not read again"
    run(SUBMIT, session=1, items=["aid", "roads", "staff", "fees", "closed"], address="")
    council.issue(papers, "roads")
    Worker(papers.office, papers.settings, [FILE]).run_due()
    with papers.office.connect() as connection:
        rows = resolutions_by_item(connection, 1)
        filed = connection.scalars(select(documents.c.number).filter_by(kind="resolution")).all()
    assert {item: (bool(row.draft), row.state) for item, row in rows.items()} == {
        "closed": (False, None),
        "aid": (True, None),
        "roads": (True, "issued"),
        "staff": (False, None),
        "budget": (True, None),
    }
    assert filed == ["01/NQ-HĐND"]

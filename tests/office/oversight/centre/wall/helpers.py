"""What `test_in_browser.py` shares with other tests."""

from office.casework.feedback.intake import new_case, new_code
from office.casework.feedback.store import today_of
from office.casework.feedback.tables import cases
from tests.office.casework.tasks.views.helpers import elsewhere


def report_urgent(office) -> None:
    with elsewhere(office) as tx:
        days = dict.fromkeys(("received_on", "moved_on", "first_due", "due"), today_of(tx))
        own = {"kind": "road", "channel": "phone", "urgent": True, "received_at": tx.now}
        tx.insert(cases, **new_case(new_code(tx.connection)) | days | own)

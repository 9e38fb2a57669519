"""What `test_views.py` shares with other tests."""

from hub.meeting.sitting.session import OpenSitting
from tests.hub.meeting.sentences import CHAIR
from tests.office.secretariat import ONE

PAGE, CHANGE = f"{ONE}/settings", f"{ONE}/settings/change"
SAT = (CHAIR, OpenSitting(sitting="B1"))
OWN_RULE = {
    "rule": "",
    "name": "Ba phần tư tổng số",
    "reached": "at_least",
    "numerator": "3",
    "denominator": "4",
    "base": "total",
    "effective_from": "2026-01-01",
    "citation": "Quy chế làm việc, Điều 12",
}
OWN_CITATION = {
    "subject": "quorum_needed",
    "text": "Điều 12 Quy chế làm việc",
    "effective_from": "2025-11-01",
}

"""What the leak test plants and allows for `office.public.submissions` and its public pages."""

from datetime import date

from db.engine import write
from office.public.submissions import store
from office.public.submissions.tables import erasure_requests

MARKED = {}
NOT_CRAWLED = {}


def plant(council):
    """Without a code, neither what was sent nor the reason for a refusal may show."""
    papers, day = council.papers, date(2026, 1, 5)
    content = store.Content(text="zznoidung", name="zznguoigui", email="zzthu@example.vn")
    new = store.NewSubmission(track="zzluong", key="k" * 16, content=content, language="vi", at=0)
    with write(papers.office) as connection:
        subject = f"submission:{store.add(connection, store.key_of(papers.settings), new)}"
        days = dict.fromkeys(("asked_on", "due", "decided_on"), day)
        refused = {"state": "refused", "reason": "zzlydo", "in_person": False}
        connection.execute(erasure_requests.insert().values(subject=subject, **days, **refused))
    return ["/sent", "/privacy"]

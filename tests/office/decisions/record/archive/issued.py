"""What the office does after the session: it issues minutes and resolution, or marks a secret."""

from pathlib import Path

from msgspec.structs import replace
from sqlalchemy import select

from office.decisions.record.account import Account
from office.decisions.record.loader import account_in
from office.decisions.record.minutes import submission as minutes
from office.decisions.record.minutes.queries import minutes_of
from office.decisions.record.minutes.rules import fingerprint_minutes
from office.decisions.record.resolutions import submission as resolutions
from office.decisions.record.resolutions.store import find_resolution, store_text
from office.decisions.record.resolutions.sync import follow
from office.decisions.record.resolutions.text.fragments import Fragment
from office.papers.outgoing.tables import outgoing
from office.sessions.documents.operations import mark_paper_item
from office.text.official.document import Paragraph, Style
from tests.office.decisions.record.archive.sessions import Held
from tests.office.kit.jobs.stored import enqueue_stored
from tests.office.papers.signing.signed import signed_and_issued
from tests.office.sessions.documents.dossiers.sittings import work_off
from tests.office.sessions.documents.papers import Papers, papers_in

DRAFT = (
    Paragraph("Căn cứ Luật Tổ chức chính quyền địa phương;", Style.BASIS),
    Paragraph("QUYẾT NGHỊ:", Style.CENTRED),
    Paragraph("Điều 1. Hỗ trợ mỗi héc-ta lúa bị thiệt hại hai triệu đồng."),
    Paragraph("Điều 2. Giao Ủy ban nhân dân tỉnh tổ chức thực hiện."),
)
# Under other names, so that no hub's worker takes them: the tests' hubs would write in English.
SUBMIT_MINUTES = replace(minutes.SUBMIT, name="tests.submitting_minutes")
SUBMIT_RESOLUTIONS = replace(resolutions.SUBMIT, name="tests.submitting_resolutions")


def issue_all(data: Path) -> None:
    """Give the resolution its text, and issue it and the minutes."""
    with papers_in(data) as papers:
        account = account_in(papers.settings, papers.office, 1)
        follow(papers.office, papers.settings, account, 0)
        with papers.change() as tx:
            draft = [Fragment(str(key), block) for key, block in enumerate(DRAFT)]
            store_text(tx.connection, find_resolution(tx.connection, 1, "nq").id, draft=draft)
        submit_and_issue(papers, account, ["nq"])


def submit_and_issue(papers: Papers, account: Account, items: list[str]) -> None:
    """Submit minutes and resolutions by their own jobs, and sign them with test certificates."""
    session = {"session": account.session}
    with papers.change() as tx:
        seen = fingerprint_minutes(minutes_of(tx.connection, account, "vi").entries)
        chosen = {"seen": seen, "recipients": "Lưu: VT", "signers": {}}
        enqueue_stored(tx.connection, SUBMIT_MINUTES, session | chosen, owner="S1")
    # One after the other: a submitted resolution changes the minutes.
    work_off(papers, SUBMIT_MINUTES)
    with papers.change() as tx:
        chosen = {"items": items, "address": ""}
        enqueue_stored(tx.connection, SUBMIT_RESOLUTIONS, session | chosen, owner="S1")
    work_off(papers, SUBMIT_RESOLUTIONS)
    with papers.office.connect() as connection:
        own = select(outgoing.c.id).filter_by(**session).order_by(outgoing.c.id)
        submitted = connection.scalars(own).all()
    for paper in submitted[-1 - len(items) :]:
        signed_and_issued(papers.office, papers.settings, paper)


def mark_secret(data: Path, item: str) -> None:
    with papers_in(data) as papers, papers.change() as tx:
        mark_paper_item(tx, 1, Held(guarded=True).meeting, item)

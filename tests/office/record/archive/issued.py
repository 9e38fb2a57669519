"""What the office does after the session: it issues minutes and resolution, or marks a secret."""

from pathlib import Path

from msgspec.structs import replace
from sqlalchemy import select

from office.documents.operations import mark_paper_item
from office.official.document import Paragraph, Style
from office.outgoing.tables import outgoing
from office.record.loader import account_in
from office.record.minutes import submission as minutes
from office.record.minutes.queries import minutes_of
from office.record.minutes.rules import fingerprint_minutes
from office.record.resolutions import submission as resolutions
from office.record.resolutions.store import find_resolution, store_text
from office.record.resolutions.sync import follow
from office.record.resolutions.text.pieces import Piece
from tests.office.documents.dossiers.sittings import work_off
from tests.office.documents.papers import papers_in
from tests.office.kit.jobs.stored import enqueue_stored
from tests.office.record.archive.sessions import Held
from tests.office.signing.signed import signed_and_issued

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
    """Submit both by their own jobs, and sign and issue them with test certificates."""
    with papers_in(data) as papers:
        office, settings = papers.office, papers.settings
        account = account_in(settings, office, 1)
        follow(office, settings, account, 0)
        with papers.change() as tx:
            draft = [Piece(str(key), block) for key, block in enumerate(DRAFT)]
            store_text(tx.connection, find_resolution(tx.connection, 1, "nq").id, draft=draft)
            seen = fingerprint_minutes(minutes_of(tx.connection, account, "vi").entries)
            chosen = {"seen": seen, "recipients": "Lưu: VT", "signers": {}}
            enqueue_stored(tx.connection, SUBMIT_MINUTES, {"session": 1, **chosen}, owner="S1")
        # One after the other: a submitted resolution changes the minutes.
        work_off(papers, SUBMIT_MINUTES)
        with papers.change() as tx:
            chosen = {"items": ["nq"], "address": ""}
            enqueue_stored(tx.connection, SUBMIT_RESOLUTIONS, {"session": 1, **chosen}, owner="S1")
        work_off(papers, SUBMIT_RESOLUTIONS)
        with office.connect() as connection:
            *_, first, second = connection.scalars(select(outgoing.c.id).order_by(outgoing.c.id))
        signed_and_issued(office, settings, first)
        signed_and_issued(office, settings, second)


def mark_secret(data: Path, item: str) -> None:
    with papers_in(data) as papers, papers.change() as tx:
        mark_paper_item(tx, 1, Held(guarded=True).meeting, item)

"""Files as offices send them, and a clerk who uploads them."""

import io
import time
from collections.abc import Callable
from datetime import date
from functools import cache
from zipfile import ZIP_DEFLATED, ZipFile

from hub.meeting.kinds import ItemKind
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Item
from nghitruong.demo.office.document_layout import typeset
from nghitruong.demo.office.document_samples import Sample
from office.kit.pdf import SERIF, A4PdfWriter
from office.sessions.documents.rules import Kind
from tests.hub.meeting.sentences import plan
from tests.support.pace import PATIENCE

INTAKE = "/office/sessions/1/documents/intake"
FEES = "Quy định mức thu học phí tại các cơ sở giáo dục công lập"
ROAD = "Về chủ trương đầu tư dự án Đường ven biển"
VAGUE = "Một số việc cần làm trong thời gian tới"
TITLES = ("Báo cáo tình hình kinh tế - xã hội", f"Nghị quyết {FEES}", f"Nghị quyết {ROAD}")
TEXT = "Điều 1. Mức thu\nMỗi học sinh nộp {} đồng một tháng, thu theo từng học kỳ của năm học."


def agenda() -> Plan:
    kinds = (ItemKind.REPORT, ItemKind.VOTE, ItemKind.VOTE)
    listed = enumerate(zip(TITLES, kinds, strict=True), 1)
    return plan(
        items=tuple(Item(id=f"i{n}", title=t, kind=k, sitting="B1") for n, (t, k) in listed)
    )


@cache
def pdf(
    title: str, kind: Kind = Kind.SUBMISSION, text: str = "Nội dung.", number: str = ""
) -> bytes:
    sample = Sample(name="", kind=kind, title=title, text=text, number=number, days=1)
    return typeset(sample, date(2026, 12, 8), 1_796_000_000_000_000)


def draft(fee: str) -> bytes:
    return pdf(FEES, Kind.DRAFT_RESOLUTION, TEXT.format(fee))


def zipped(files: dict[str, bytes], method: int = ZIP_DEFLATED) -> bytes:
    with ZipFile(packed := io.BytesIO(), "w", method) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return packed.getvalue()


def until(holds: Callable[[], object]) -> None:
    """Wait for what a worker in another process does."""
    deadline = time.monotonic() + 3 * PATIENCE
    while not holds():
        assert time.monotonic() < deadline
        time.sleep(0.5)


def locked(password: str) -> bytes:
    paper = A4PdfWriter("vi", "", 1_796_000_000_000_000)
    paper.set_encryption(owner_password=password, user_password=password)
    paper.add_page()
    paper.write_in(SERIF, 12)
    paper.cell(text="Một trang")
    return paper.done()

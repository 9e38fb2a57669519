"""What `test_views.py` shares with other tests."""

from datetime import date

from office.decisions.record.life.rules import LIBRARY, LIFE
from office.decisions.record.resolutions.store import get_or_create_resolution, store_text
from office.decisions.record.resolutions.tables import resolutions
from office.papers.outgoing import operations as outgoing_operations
from office.sessions.documents import operations
from office.sessions.documents.tables import renditions
from office.text.official.document import Official, Paragraph
from tests.hub.auth.hall import CLERK

TEXT = (
    "Điều 1. Hỗ trợ <b>sau bão.",
    "Điều 2. Giao Sở Y tế thực hiện.",
    "Nghị quyết này đã được Hội đồng nhân dân tỉnh khóa IX thông qua ngày 09 tháng 7 năm 2025./.",
)


def send(visitor, path, **fields):
    path = path.replace(LIBRARY, LIFE)  # an act's forms are not below its page
    visitor.open(path)
    answer = visitor.fill_in(path, **fields)
    return visitor.follow(answer).partition("?")[0] if answer.status_code == 303 else ""


def recorded(shop, item="aid", notation="30/2025/NQ-HĐND", **more):
    official = Official(kind="", title="", council="", blocks=tuple(map(Paragraph, TEXT)))
    with shop.change() as tx:
        row, paper = (
            get_or_create_resolution(tx, 1, item),
            outgoing_operations.enter(tx, {"series": "normative", "title": "x"}, CLERK),
        )
        outgoing_operations.issue_as_written(tx, paper, notation, date(2025, 7, 10))
        facts = {"normative": True, "effective": date(2025, 7, 20), "submitted_on": "v"}
        tx.update(resolutions, row.id, paper=paper, **facts, **more)
        store_text(tx.connection, row.id, title=f"Về {item}", basis="v", locked=official)
    return f"{LIBRARY}/{row.id}"


def file(shop, kind, number, to=None):
    with shop.change() as tx:
        made = renditions.insert().values(name="a.pdf", state="ready").returning(renditions.c.id)
        facts = {"item": "aid", "kind": kind, "number": number, "day": date(2025, 6, 2)}
        known = operations.Facts(session=1, title="Hồ sơ", **facts)
        document, version = operations.add_document(tx, known, tx.connection.scalar(made))
        operations.address(tx, document, to)
        operations.issue(tx, version)

"""The register and the exchange's page say the same of a sent paper."""

import pytest
from alembic.migration import MigrationContext
from alembic.operations import Operations

from db.engine import write
from office.papers.exchange.migrations import v0003_note_what_was_replaced as migration
from office.papers.exchange.tables import PATH, copies
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.exchange.councils import rounds
from tests.office.papers.exchange.post_helpers import both
from tests.office.papers.registers.desk import OUT, read

pytestmark = pytest.mark.slow

__all__ = ["both"]
ENTRY, SENT, CHORE = f"{OUT}/1", f"{PATH}/out/1", "Gửi 1 văn bản đã ban hành"


def accepted_but_owed_to_one(us, them) -> None:
    us.send(us.issue("về đê", b"", us.other, "Chính phủ"))
    rounds(us, them)
    them.accept("về đê")
    rounds(them, us)
    assert CHORE in read(us.clerk, "/office")


def assert_withdrawn(us, words: str) -> None:
    for path in (OUT, ENTRY, SENT):
        assert words in (page := read(us.clerk, path))
        assert not [it for it in ("nơi chưa gửi", "gửi cách khác", "Ghi đã gửi") if it in page]
    assert CHORE not in read(us.clerk, "/office")


def test_a_recall_stands_in_the_register_its_rows_and_its_history(both):
    us, them = both
    accepted_but_owed_to_one(us, them)
    us.press(f"{SENT}/recall", reason="Ký nhầm bản")
    assert_withdrawn(us, "Đã thu hồi ở 0 trong 1 nơi")
    assert "Chờ đồng ý thu hồi" in read(us.clerk, ENTRY)
    rounds(us, them)
    them.press(f"{them.page_of('về đê', 'accepted')}/keep", reason="Đã chi tiền")
    rounds(them, us)
    page = read(us.clerk, ENTRY)
    assert "Không đồng ý thu hồi Đã chi tiền" in page
    assert "Chính phủ Không gửi nữa" in page
    assert page.index("thu hồi qua Trục Lý do: Ký nhầm bản") < page.index("gửi qua Trục liên thông")
    us.press(f"{ENTRY}/secret")
    assert "Ký nhầm bản" not in read(us.clerk, ENTRY)


@on_sqlite
def test_a_replaced_paper_says_so_until_its_replacement_is_taken_back_unaccepted(both):
    us, them = both
    accepted_but_owed_to_one(us, them)
    us.send(us.issue("mới"), replaces="1")
    us.round()
    assert_withdrawn(us, "Được thay thế bằng văn bản 02/NQ-HĐND")
    assert "gửi văn bản thay thế" in read(us.clerk, ENTRY)
    with write(us.office) as connection, Operations.context(MigrationContext.configure(connection)):
        connection.exec_driver_sql("ALTER TABLE exchange_copy DROP COLUMN replaced_by")
        migration.upgrade()
    assert us.rows(copies, "replaced_by") == [(2,), (None,)]
    us.press(f"{PATH}/out/2/recall", reason="Nhầm")
    assert "Được thay thế" not in read(us.clerk, ENTRY)


@on_sqlite
def test_a_successor_is_named_with_the_body_that_has_ended(both):
    us = both[0]
    us.know(name="Sở Xây dựng", code="H1.14")
    us.know(name="Sở Giao thông", code="H1.16", last_day="28/02/2025", successor_code="H1.14")
    us.issue("về đê", b"", "Sở Giao thông", us.other)
    heir = "Sở Xây dựng (kế thừa Sở Giao thông)"
    assert f"Sẽ gửi đến: {heir}; {us.other}" in read(us.clerk, ENTRY)
    us.send(1)
    for path in (ENTRY, SENT):
        assert read(us.clerk, path).count("kế thừa") == 1
        assert f'<th scope="row">{heir}</th>' in us.clerk.page

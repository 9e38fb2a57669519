"""What the council's own resolutions say about force counts or is asked about, while they stand."""

from datetime import date
from io import BytesIO

import pytest
from msgspec.structs import replace

from office.decisions.library import review
from office.decisions.library.act_import.queue_views import PATH
from office.decisions.library.act_import.review import count_pending
from office.decisions.library.adding import add_act
from office.decisions.library.indexing import CATCH_UP
from office.decisions.library.reading.acts import read_act
from office.decisions.library.tables import to_reread
from office.decisions.record.life.tables import entered
from office.decisions.record.resolutions.store import get_or_create_resolution, store_text
from office.decisions.record.resolutions.tables import relations, resolutions
from office.kit.files.content import save_file
from office.kit.jobs import enqueue
from office.kit.registry import erase_subjects
from office.papers.outgoing import operations
from office.papers.outgoing.tables import outgoing
from office.text.official.document import Official
from office.text.official.files import official_docx
from office.text.official.prose import blocks_of
from tests.hub.auth.hall import CLERK
from tests.office.decisions.library.reading.periods_helpers import HEADED, read
from tests.office.oversight.supervision.life.library_helpers import (
    OLD,
    OURS,
    add,
    confirm,
    library,
    load,
    press,
)

__all__ = ["library"]
REPEAL = f"Điều 2. Bãi bỏ Nghị quyết số {OLD} ngày 01 tháng 7 năm 2020 của Hội đồng nhân dân tỉnh."
ENDING = f"Điều 2. Nghị quyết số {OLD} hết hiệu lực kể từ ngày Nghị quyết này có hiệu lực."
CLAUSE = (
    f"Nghị quyết này đã được {OURS} khóa XIX, kỳ họp thứ ba thông qua ngày 10 tháng 7 năm 2025 "
    "và có hiệu lực từ ngày 20 tháng 7 năm 2025./."
)
DAY = date(2025, 7, 10)


def paper_with(words):
    blocks = blocks_of(f"QUYẾT NGHỊ:\nĐiều 1. Hỗ trợ học sinh 500.000 đồng.\n{words}\n{CLAUSE}")
    return Official(kind="NGHỊ QUYẾT", title="Hỗ trợ học sinh", council=OURS, blocks=blocks)


def issue(library, words, number="30/2025/NQ-HĐND", *, earlier_release=False):
    """Issue the resolution with the key "1", and return its paper."""
    with library.change() as tx:
        row = get_or_create_resolution(tx, 1, "aid")
        paper = operations.enter(tx, {"series": "normative", "title": "x"}, CLERK)
        if earlier_release:  # it is read only if it is the resolution's when it is issued
            operations.issue_as_written(tx, paper, number, DAY)
        tx.update(resolutions, row.id, paper=paper, normative=True, effective=date(2025, 7, 20))
        store_text(tx.connection, row.id, title="Hỗ trợ", basis="v", locked=paper_with(words))
        if not earlier_release:
            operations.issue_as_written(tx, paper, number, DAY)
    return paper


def annul(library, paper):
    with library.change() as tx:
        operations.annul(tx, paper, "Ghi sai")


def status(library, key):
    return load(library, key, "2027-02-01").status


def pending(library):
    with library.house.office.connect() as connection:
        return sum(count_pending(connection))


def catch_up(library):
    with library.change() as tx:
        enqueue(tx.connection, CATCH_UP)
    library.house.work()


@pytest.mark.parametrize("words", [REPEAL, ENDING])
def test_a_repeal_is_proposed_and_counts_while_its_number_stands(library, words):
    old = add(library, OLD)
    paper = issue(library, words)
    assert (status(library, old), status(library, "1")) == ("uncertain", "in_force")
    assert pending(library) == confirm(library) == 1
    assert status(library, old) == "annulled"
    annul(library, paper)
    assert status(library, old) == "in_force"
    issue(library, "Điều 2. Giao UBND tỉnh thực hiện.", "31/2025/NQ-HĐND")
    assert (status(library, old), pending(library)) == ("in_force", 0)


def test_an_annulled_resolution_leaves_nothing_to_review(library):
    paper = issue(library, f"{REPEAL}\nĐiều 3. Điều 1 hết hiệu lực khi có quy định mới.")
    assert pending(library) == 2
    annul(library, paper)
    assert pending(library) == 0


def test_a_relation_that_the_secretary_has_recorded_is_not_proposed(library):
    old = add(library, OLD)
    with library.change() as tx:
        row = get_or_create_resolution(tx, 1, "aid")
        tx.insert(relations, resolution=row.id, kind="replaces", notation=OLD, year=2020)
    issue(library, REPEAL)
    assert (status(library, old), pending(library)) == ("replaced", 0)


def test_a_resolution_on_an_annulled_result_and_what_it_repeals_are_to_be_verified(library):
    old = add(library, OLD)
    issue(library, REPEAL)
    confirm(library)
    for basis, expected in (("v", ("in_force", "annulled")), ("", ("uncertain", "uncertain"))):
        with library.change() as tx:
            tx.update(resolutions, 1, submitted_on="v")
            store_text(tx.connection, 1, basis=basis)
        assert (status(library, "1"), status(library, old)) == expected
    assert load(library, "1", "2027-02-01").force().limits == [("life.limit_groundless", "")]


@pytest.mark.both_databases
def test_a_closed_sittings_repeal_puts_the_act_in_doubt_and_names_nothing(library):
    old = add(library, OLD)
    with library.change() as tx:
        tx.update(resolutions, get_or_create_resolution(tx, 1, "aid").id, withheld=True)
    paper = issue(library, f"{REPEAL}\nĐiều 3. Điều 1 hết hiệu lực khi có quy định mới.")
    assert (status(library, old), pending(library)) == ("uncertain", 0)
    assert load(library, old, "2025-07-09").status == "in_force"
    library.house.clerk.open(f"/office/library/{old}?grounds=0")
    assert "phiên họp kín có thể đã" in library.house.clerk.page
    assert "30/2025" not in library.house.clerk.page
    annul(library, paper)
    assert status(library, old) == "in_force"


@pytest.mark.parametrize(
    ("words", "ended"),
    [(HEADED, "period_ended"), ("Điều 2. Nghị quyết này áp dụng đến ngày 31/12/2025.", "expired")],
)
def test_its_end_counts_until_a_clerk_removes_it(library, words, ended):
    issue(library, words)
    assert (load(library, "1", "2025-12-31").status, status(library, "1")) == ("in_force", ended)
    assert (
        "31/12/2025" in library.house.clerk.open("/office/library/1?day=2027-02-01&grounds=0").text
    )
    press(library, "1", "end")
    catch_up(library)
    assert status(library, "1") == "in_force"


def test_a_question_waits_under_review_and_on_today(library):
    words, clerk = "Học sinh bán trú được hỗ trợ đến hết năm 2026.", library.house.clerk
    issue(library, words)
    assert status(library, "1") == "uncertain"
    assert PATH in clerk.open("/office").text
    assert words in clerk.open("/office/library/1").text
    assert words in clerk.open(PATH).text
    assert clerk.fill_in(f"{PATH}?page=1", act="confirm", own="1").status_code == 303
    assert (status(library, "1"), pending(library)) == ("in_force", 0)


def test_a_resolution_of_an_earlier_release_is_read_once(library):
    old = add(library, OLD)
    issue(library, REPEAL, earlier_release=True)
    assert status(library, old) == "in_force"
    catch_up(library)
    assert status(library, old) == "uncertain"
    with library.change() as tx:
        review.reject_relations(tx, [1])
    catch_up(library)
    assert status(library, old) == "in_force"


def test_a_stored_import_gets_its_period_unless_a_clerk_has_removed_it(library):
    with library.change() as tx:
        key, _ = add_act(tx, replace(read(HEADED), period_end=None), "a.txt", None)
        review.confirm_acts(tx, [1])
    for expected in ("period_ended", "in_force"):
        with library.change() as tx:
            tx.connection.execute(to_reread.insert().values(act=key))
        catch_up(library)
        assert status(library, key) == expected
        with library.change() as tx:
            tx.update(entered, 1, period_end=None)


def test_an_amendment_of_the_period_puts_its_end_in_doubt(library):
    amending = (
        f"{OURS}\nSố: 09/2025/NQ-HĐND\nBắc Ninh, ngày 10 tháng 7 năm 2025\nNGHỊ QUYẾT\nSửa đổi\n"
        "Điều 1. Sửa đổi Điều 3 Nghị quyết số 05/2023/NQ-HĐND như sau:\n"
        "“Điều 3. Thời gian thực hiện\nTừ ngày 01/01/2024 đến hết ngày 31/12/2030.”\n"
        f"Điều 2. {CLAUSE}"
    )
    with library.change() as tx:
        key, _ = add_act(tx, replace(read(HEADED), issuer=OURS), "a.txt", None)
        add_act(tx, read_act(amending.splitlines(), "b.txt"), "b.txt", None)
        review.confirm_acts(tx, [1, 2])
    assert confirm(library) == 1
    assert status(library, key) == "uncertain"


@pytest.mark.slow
def test_the_standing_committees_resolution_is_read_if_it_bears_on_force(library):
    house, number = library.house, "05/2020/NQ-TTHĐND"
    old, papers = add(library, number, issuer=f"Thường trực {OURS}"), []
    for serial, words in enumerate((f"Điều 2. Bãi bỏ Nghị quyết số {number}.", "Điều 2. Thi hành")):
        file = BytesIO(official_docx(paper_with(words)))
        digest = save_file(house.office, house.site.auth.settings, file, house.now)
        with library.change() as tx:
            papers.append(
                operations.enter(tx, {"series": "standing/resolution", "title": "x"}, CLERK)
            )
            tx.update(outgoing, papers[-1], docx=digest)
            operations.issue_as_written(tx, papers[-1], f"0{serial + 1}/NQ-TTHĐND", DAY)
    house.work()
    assert [status(library, key) for key in (old, "n2")] == ["uncertain", "in_force"]
    assert pending(library) == confirm(library) == 1
    assert status(library, old) == "annulled"
    annul(library, papers[0])
    assert [status(library, key) for key in (old, "n2")] == ["in_force", "void"]
    with library.change() as tx:
        erase_subjects(tx, [f"outgoing:{papers[0]}"])
        assert [row.id for row in tx.connection.execute(entered.select())] == [1]

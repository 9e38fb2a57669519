"""A clerk keeps the outgoing register."""

from datetime import date
from hashlib import sha256

import pytest

from hub.auth.service import Door
from hub.clock import localtime
from hub.errors import UserError
from office.documents.tables import paper_items
from office.kit.database.tables import changed_rows
from office.outgoing import operations
from office.outgoing.paper import erase_secret_items
from office.outgoing.series import MINUTES, RESOLUTION, next_number
from office.outgoing.tables import deliveries, outgoing
from tests.hub.auth.hall import HA
from tests.office.kit.files.sending import post
from tests.office.kit.register.stock import on_sqlite
from tests.office.outgoing.papers import CHAIR, issued, on, row_of, submitted
from tests.office.registers.desk import (
    OUT,
    attach,
    clerk_on,
    do,
    enter,
    fill,
    issue,
    pdf_of,
    read,
)
from tests.office.secretariat import read_pdf

TODAY = date(2026, 11, 30)


@pytest.mark.both_databases
def test_a_paper_is_numbered_at_issue_and_followed_to_its_recipients(backoffice):
    clerk, to = backoffice.clerk, "- Sở Y tế;\n- Sở Xây dựng;\n- Lưu: VT, KTNS."
    assert localtime(backoffice.now).date() == TODAY
    first, second = enter(clerk, "kết quả giám sát", recipients=to), enter(clerk, "hai")
    assert "01/BC-HĐND Chờ cấp số: 2 văn bản không trình ký" in read(clerk, OUT)
    assert "Cấp số cho 2 văn bản đi" in read(clerk, "/office")
    do(clerk, second, "number")
    do(clerk, first, "number")
    clerk.fill_in(f"{OUT}/{first}/do/number")  # pressed twice
    assert backoffice.rows(outgoing, "notation", "kept_by") == [
        *(("02/BC-HĐND", "VT, KTNS"), ("01/BC-HĐND", ""))
    ]
    assert "Gửi 1 văn bản" in read(clerk, "/office")
    do(clerk, first, "deliver", state="sent")
    do(clerk, first, "deliver", row="1", state="received")
    do(clerk, first, "deliver", row="2", state="refused", remark="thiếu phụ lục 2")
    do(clerk, first, "address", name="Sở Y tế; Sở Nội vụ; SỞ NỘI VỤ")
    do(clerk, first, "address", name="sở nội  vụ.")
    assert backoffice.rows(deliveries, "state", "sent_on", "answered_on") == [
        *(("received", TODAY, TODAY), ("refused", TODAY, TODAY), ("unsent", None, None))
    ]
    assert "Sở Xây dựng từ chối thiếu phụ lục 2" in read(clerk, f"{OUT}/refused")
    for page in (f"{OUT}?q=2/bc+luc&kind.0=report", "/office/search?q=Số:+2/BC-HDND"):
        assert "Báo cáo kết quả giám sát" in read(clerk, page)
    assert "Báo cáo hai" not in clerk.text()


@pytest.mark.slow
@on_sqlite
@pytest.mark.parametrize(
    ("typed", "said"),
    [
        ({"row": None}, "ít nhất một nơi"),
        ({"state": "refused"}, "lý do"),
        ({"day": "01/12/2026"}, "đến hôm nay"),
        ({"state": "lost"}, "mở lại trang"),
    ],
)
def test_a_sending_that_cannot_be_is_refused_with_its_cause(backoffice, typed, said):
    paper = issue(backoffice.clerk, "một", recipients="Sở Y tế")
    assert do(backoffice.clerk, paper, "deliver", **{"state": "sent", **typed}).status_code == 400
    assert said in backoffice.clerk.refusal()
    assert backoffice.rows(deliveries, "state") == [("unsent",)]


@pytest.mark.slow
@on_sqlite
def test_minutes_signed_in_ink_get_their_number_first_and_are_issued_with_their_scan(backoffice):
    clerk, scan = backoffice.clerk, pdf_of("Số: 01/BB-HĐND")
    with on(backoffice.office, TODAY) as tx:
        paper = submitted(tx, "paper", MINUTES, signers=(CHAIR,))
    assert "Số 01/BB-HĐND · 30/11/2026" in read(clerk, clerk.follow(do(clerk, paper, "number")))
    with on(backoffice.office, TODAY) as tx:
        assert operations.active_edition(tx.connection, "paper")
        with pytest.raises(UserError, match="moved_on"):
            operations.add_signature(tx, paper, "chair", "a", "a")
    assert "bản quét dạng PDF" in post(clerk, f"{OUT}/{paper}/do/scan").text
    attach(backoffice, f"{OUT}/{paper}", scan)
    do(clerk, paper, "scan")
    row = row_of(backoffice.office, paper)
    assert (row.state, row.by_hand, row.pdf) == ("issued", True, sha256(scan).hexdigest())
    assert 'name="title"' not in clerk.open(f"{OUT}/{paper}/edit").text
    assert clerk.open(f"{OUT}/{paper}/secret").status_code == 404


@pytest.mark.slow
@on_sqlite
def test_an_annulled_number_stays_with_its_reason_and_record(backoffice):
    clerk = backoffice.clerk
    paper, unwanted = issue(clerk, "một", recipients="Sở Y tế"), enter(clerk, "thừa")
    do(clerk, paper, "deliver", state="sent")
    assert clerk.open(f"{OUT}/{paper}/annulment").status_code == 404
    assert fill(clerk, f"{OUT}/{paper}/annul", reason=" ").status_code == 400
    fill(clerk, f"{OUT}/{paper}/annul", reason="ký nhầm bản")
    fill(clerk, f"{OUT}/{unwanted}/withdraw", reason="gõ hai lần")
    assert row_of(backoffice.office, issue(clerk, "hai")).notation == "02/BC-HĐND"
    chair = backoffice.signed_in(HA, Door.DESK)
    assert "01/BC-HĐND 30/11 Số đã cấp rồi hủy: ký nhầm bản." in read(chair, OUT)
    assert "Đã ban hành → Đã hủy số" in read(chair, f"{OUT}/{paper}")
    record = " ".join(read_pdf(chair.open(f"{OUT}/{paper}/annulment").content).split())
    for said in ("số 01/BC-HĐND ngày 30/11/2026", "ký nhầm bản", "thu hồi: Sở Y tế"):
        assert said in record


@pytest.mark.slow
def test_a_council_sets_its_code_and_the_numbers_to_go_on_from(backoffice):
    clerk, numbers = backoffice.clerk, f"{OUT}/numbers"
    for wrong in ("12/NQ", "VP"):
        assert fill(clerk, f"{OUT}/codes", council=wrong).status_code == 400
    for code in ("HĐNDX", "HĐND.XI"):
        fill(clerk, f"{OUT}/codes", council=code)
        fill(clerk, numbers, type="letter", last=str(120 + len(code)))
    issue(clerk, "V/v họp", "letter", drafter="PC")
    issue(clerk, "V/v xe", "letter", body="office")
    assert backoffice.rows(outgoing, "notation") == [("128/HĐND.XI-PC",), ("01/VP",)]
    assert fill(clerk, numbers, type="letter", last="200").status_code == 400
    assert "hổng số" in clerk.text()
    assert "129/HĐND.XI" in clerk.text()
    assert fill(clerk, numbers, type="normative", body="office", last="1").status_code == 400


@on_sqlite
@pytest.mark.slow
def test_the_first_number_of_a_series_fixes_its_start(backoffice):
    clerk = backoffice.clerk
    issue(clerk, "V/v họp", "letter")
    assert backoffice.rows(outgoing, "number") == [(1,)]
    assert fill(clerk, f"{OUT}/numbers", type="letter", last="200").status_code == 400
    assert "hổng số" in clerk.text()


@pytest.mark.slow
@on_sqlite
def test_an_entry_is_corrected_but_keeps_its_series_once_numbered(backoffice):
    clerk = backoffice.clerk
    paper = enter(clerk, "sai", recipients="Sở Y tế")
    fill(clerk, f"{OUT}/{paper}/edit", type="plan")
    do(clerk, paper, "number")
    fill(clerk, f"{OUT}/{paper}/edit", type="report", title="Đúng", copies="3")
    assert backoffice.rows(outgoing, "notation", "series", "copies") == [("01/KH-HĐND", "plan", 3)]
    assert "Kế hoạch: Đúng" in read(clerk, f"{OUT}?q=dung")


@on_sqlite
@pytest.mark.slow
def test_a_year_far_ahead_is_opened_only_by_a_clerk(backoffice):
    issue(backoffice.clerk, "một")
    clerk = clerk_on(backoffice, date(2027, 3, 1))
    paper = enter(clerk, "hai", "normative")
    assert do(clerk, paper, "number").status_code == 400
    assert clerk.send("/office/registers/year", year="2028").status_code != 303
    clerk.open(OUT)
    clerk.send("/office/registers/year")
    do(clerk, paper, "number")
    assert "01/2027/NQ-HĐND" in read(clerk, OUT)
    assert "01/BC-HĐND" not in clerk.text()
    assert "01/BC-HĐND" in read(clerk, f"{OUT}/year/2026")


@pytest.mark.slow
@pytest.mark.both_databases
def test_only_the_number_is_shown_of_a_secret_item_and_of_a_strangers_session(backoffice):
    clerk = backoffice.clerk
    with on(backoffice.office, TODAY) as tx:
        # The visitor's own roles count for the current session, which here has the number 0.
        secret = issued(tx, "resolution:0:7", session=0, title="về khu vực phòng thủ")
        issued(tx, "resolution:0:8", session=0, title="về giá đất")
        other = issued(tx, "resolution:5:1", session=5, title="về phòng họp kín")
        tx.insert(paper_items, session=0, item="7")
    assert "03/NQ-HĐND" in read(clerk, OUT)
    assert "giá đất" in clerk.text()
    clerk.fill_in(f"{OUT}/export")
    backoffice.work()
    printed = read_pdf(clerk.open(f"{OUT}/export?job={_job(clerk)}").content)
    pages = [read(clerk, it) for it in (OUT, f"{OUT}?q=ve", "/office/search?q=ve", "/office")]
    assert not any("phòng thủ" in it or "họp kín" in it for it in (*pages, printed))
    assert "01/NQ-HĐND" in printed
    assert "01/NQ-HĐND" not in read(clerk, f"{OUT}?q=phong")
    assert [clerk.open(f"{OUT}/{it}").status_code for it in (secret, other)] == [404, 404]
    with on(backoffice.office, TODAY) as tx:
        erase_secret_items(tx, 0, {"7"})
        logged = tx.connection.execute(changed_rows.select()).all()
    assert "phong thu" not in str(logged)


def _job(clerk) -> str:
    return clerk.open(OUT).text.partition("export?job=")[2].partition('"')[0]


@on_sqlite
@pytest.mark.slow
def test_the_menu_counts_no_paper_that_the_clerk_cannot_open(backoffice):
    for session, counted in ((5, 0), (0, 1)):
        with on(backoffice.office, TODAY) as tx:
            paper = submitted(tx, f"resolution:{session}:1", session=session)
            operations.number_on_paper(tx, paper, next_number(tx.connection, RESOLUTION, TODAY))
        counts = backoffice.clerk.browser.get("/office/counts").json()
        assert counts.get("/office/outgoing", 0) == counted

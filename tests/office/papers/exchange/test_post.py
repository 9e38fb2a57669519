"""Two clerks send, accept, refuse, recall and replace documents through a shared folder."""

from datetime import date
from io import BytesIO

import pytest
from msgspec.structs import replace

from hub.catalogue import text
from hub.clock import localtime
from office.casework.tasks.tables import tasks
from office.kit.files.tables import files
from office.papers.exchange.edxml.messages import (
    Attachment,
    Business,
    Document,
    DocumentReference,
    Organ,
    Purpose,
    Status,
)
from office.papers.exchange.edxml.statuses import StatusCode
from office.papers.exchange.edxml.writer import serialize_message
from office.papers.exchange.ends.factory import open_end
from office.papers.exchange.organs.directory import Directory
from office.papers.exchange.tables import PATH, copies, inbox, outbox
from office.papers.incoming.tables import incoming
from office.papers.outgoing.tables import deliveries, outgoing
from office.papers.signing.child_tasks import Occasion, sign_pdf
from office.papers.signing.keys.file import trial_key
from office.papers.signing.stamps import Holder, Look, Stamp
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.exchange.councils import OPAQUE, rounds
from tests.office.papers.exchange.post_helpers import LETTER, both, in_ten_days
from tests.office.papers.registers.desk import IN, OUT, attach, fill, pdf_of, read
from tests.office.papers.signing.government import saved_again
from tests.office.papers.signing.papers import CHAIR, unsigned
from tests.office.papers.signing.verification_helpers import add_page, updated
from tests.support.scanner import MARK, VIRUS, imitation

__all__ = ["both"]


def post(council, *messages) -> None:
    """As another vendor's system would."""
    for one in messages:
        settings = replace(council.doors.settings, exchange_organ_id=one.sender.id)
        kind = "edoc" if isinstance(one, Document) else "status"
        open_end(settings).send(BytesIO(serialize_message(one)), kind)
        council.round()


def kept_files(council) -> int:
    with council.office.connect() as connection:
        return len(connection.execute(files.select()).all())


@pytest.mark.both_databases
def test_a_question_is_registered_makes_a_task_is_followed_to_its_end_and_answered(both):
    us, them = both
    us.committee()
    them.send(them.issue("về đê"), due=f"{in_ten_days(us):%d/%m/%Y}", urgency="urgent")
    assert them.rows(deliveries, "state") == [("unsent",)]
    rounds(them, us, them)
    assert them.rows(copies, "status") + them.rows(deliveries, "state") == [("01",), ("sent",)]
    assert "về đê" in read(us.clerk, PATH)
    us.accept("về đê")
    entry = us.rows(incoming, "sender", "notation", "title", "urgency")
    assert entry == [("HĐND tỉnh Hai", "01/NQ-HĐND", "Nghị quyết về đê", "urgent")]
    assert us.rows(tasks, "subject", "body", "due") == [("document:1", "Ban", in_ten_days(us))]
    assert "toàn văn.bin" in read(us.clerk, f"{IN}/1")
    for act, status in (("", "04"), ("receive", "05"), ("finish", "06")):
        if act:
            us.press(f"{IN}/1", act=act)
        rounds(us, them)
        assert them.rows(copies, "status") == [(status,)]
    assert "1 trong 1 nơi đã tiếp nhận" in read(them.clerk, f"{PATH}/out/1")
    assert them.rows(deliveries, "state") == [("received",)]
    us.send(us.issue("trả lời"), answers="1")
    rounds(us, them, us)
    assert "Trả lời văn bản" in read(them.clerk, them.page_of("trả lời"))
    assert all("01/NQ" in read(us.clerk, f"{PATH}?view={it}") for it in ("decided", "sent", "all"))


@pytest.mark.slow
@on_sqlite
def test_a_refusal_needs_a_reason_and_the_paper_goes_again_under_its_number(both):
    us, them = both
    us.send(us.issue("về đê"))
    rounds(us, them)
    refuse = f"{them.page_of('về đê')}/refuse"
    assert fill(them.clerk, refuse, ground="other").status_code == 400
    them.press(refuse, ground="other", reason="Thiếu phụ lục II")
    rounds(them, us)
    assert us.rows(deliveries, "state", "remark") == [("refused", "Thiếu phụ lục II")]
    assert "Gửi lại 1 nơi" in read(us.clerk, f"{PATH}/out/1")
    attach(us, f"{OUT}/1", b"annex", "Phụ lục II.txt")
    us.send(1)
    rounds(us, them)
    assert "Phụ lục II.txt" in read(them.clerk, them.page_of("về đê"))
    them.accept("về đê")
    assert fill(them.clerk, them.page_of("về đê", "accepted"), act="accept").status_code == 400
    rounds(them, us)
    assert them.rows(incoming, "notation") == [("01/NQ-HĐND",)]
    assert us.rows(deliveries, "state") == [("received",)]


@pytest.mark.slow
@on_sqlite
def test_a_recalled_paper_is_shown_neither_as_failed_nor_as_accepted(both):
    us, them = both
    us.send(us.issue("đã đi"))
    rounds(us, them)
    us.send(us.issue("còn chờ"))
    for paper in (1, 2):
        us.press(f"{PATH}/out/{paper}/recall", reason="Ký nhầm bản")
    assert "Đã thu hồi ở 0 trong 1 nơi" in read(us.clerk, f"{PATH}/out/1")
    rounds(us, them, us)
    assert "Đã thu hồi ở 1 trong 1 nơi" in read(us.clerk, f"{PATH}/out/1")
    for path in (f"{PATH}/out/2", f"{OUT}/2", f"{PATH}?view=sent"):
        assert "Đã thu hồi, chưa gửi đi" in (page := read(us.clerk, path))
        assert "Không gửi được" not in page
    assert "gold" not in us.clerk.open(f"{PATH}/out/2").text


@pytest.mark.slow
@on_sqlite
def test_recall_and_replacement_close_the_entry_and_its_task_unless_the_clerk_declines(both):
    us, them = both
    for title in ("trả", "giữ", "cũ", "chưa mở"):
        us.send(us.issue(title), due=in_ten_days(us).isoformat())
    rounds(us, them)
    for title in ("trả", "giữ", "cũ"):
        them.accept(title)
    with them.office.begin() as connection:
        missed = date(2020, 1, 1)
        connection.execute(tasks.update().filter_by(id=3).values(due=missed, first_due=missed))
    for path in (f"{OUT}/1/annul", f"{PATH}/out/2/recall"):
        us.press(path, reason="Ký nhầm bản")
    us.press(f"{PATH}/out/4/recall", reason="Văn bản mật")
    us.send(us.issue("mới"), replaces="3")
    rounds(us, them)
    assert "Ký nhầm bản" in read(them.clerk, f"{IN}/1")
    them.press(them.page_of("trả", "accepted"), act="give_back")
    them.press(f"{them.page_of('giữ', 'accepted')}/keep", reason="Đã chi tiền")
    them.accept("mới")
    rounds(them, us)
    assert [it for (it,) in them.rows(incoming, "state")] == ["returned", "new", "returned", "new"]
    assert them.rows(tasks, "status") == [("withdrawn",), ("not_done",), ("not_implemented",)]
    assert [it for (it,) in us.rows(copies, "recall")] == ["15", "16", "", "15", ""]
    assert "Đã chi tiền" in read(us.clerk, f"{PATH}/out/2")


@pytest.mark.slow
@on_sqlite
def test_doubles_strangers_updates_and_early_recalls_of_other_systems(both):
    us, revoking = both[0], Business(purpose=Purpose.REVOKE, about=LETTER.id, reason="Nhầm")
    post(us, LETTER, LETTER, replace(LETTER, sender=Organ("000.H2.01", "Mã cũ")))
    post(us, replace(LETTER, sender=Organ("H3", "Ba"), business=revoking))
    assert [it for (it,) in us.rows(inbox, "state")] == ["waiting", "double", "early"]
    assert "<b>đê" not in us.clerk.open(us.page_of(LETTER.subject)).text
    us.accept(LETTER.subject)
    post(us, replace(LETTER, subject="Sửa", business=replace(revoking, purpose=Purpose.UPDATE)))
    us.accept("Sửa")
    assert us.rows(incoming, "state") == [("returned",), ("new",)]
    post(us, replace(LETTER, sender=Organ("H3", "Ba")))
    assert us.rows(inbox, "state", "recall")[-1] == ("recalled", "15")


@on_sqlite
def test_one_press_reaches_a_group_and_statuses_run_only_forward(both):
    us = both[0]
    us.know(name="Sở Y tế", code="H1.11", also="Các sở")
    us.know(name="Sở Tài chính", code="H1.12", also="Các sở")
    us.know(name="Sở Kế hoạch", code="H1.13", last_day="28/02/2025", successor_code="H1.12")
    us.send(us.issue("về đê", b"", "Các sở (để thực hiện)", "Sở Kế hoạch", "Báo tỉnh"))
    assert "gửi cách khác: Báo tỉnh" in read(us.clerk, f"{PATH}/out/1")
    about = DocumentReference(
        organ=us.code, code="01/NQ-HĐND", id=us.rows(copies, "document")[0][0]
    )
    told = {"about": about, "at": localtime(us.now), "description": "…"}
    for sender, code in (("H1.12", "05"), ("H1.12", "02"), ("H1.12", "15"), ("H9", "06")):
        post(us, Status(sender=Organ(sender, "Sở"), code=StatusCode(code), **told))
    assert us.rows(copies, "organ", "status", "recall") == [("H1.11", "", ""), ("H1.12", "05", "")]
    assert us.rows(deliveries, "state") == [("sent",), ("received",), ("unsent",)]
    with us.office.connect() as connection:
        assert [*Directory(connection, date(2025, 2, 28)).meant_by("so ke hoach")] == ["H1.13"]
    assert fill(us.clerk, "/office/organs/new", name="Sở", code="H1..2").status_code == 400


@on_sqlite
@pytest.mark.slow
def test_what_is_erased_annulled_or_about_a_citizens_letter_does_not_leave(both):
    us, them = both
    us.press(f"{OUT}/{us.send(us.issue('về an ninh'))}/secret")
    us.press(f"{OUT}/{us.send(us.issue('ký nhầm'))}/annul", reason="Nhầm")
    us.clerk.open(f"{OUT}/{us.issue('về đơn')}")
    with us.change() as tx:
        tx.update(outgoing, 3, subject="letter:1")
    us.clerk.fill_in(f"{PATH}/out/3")
    assert us.clerk.refusal() == text("vi", "exchange.sealed")
    rounds(us, them)
    assert them.rows(inbox, "id") == []
    assert "an ninh" not in str(us.rows(outbox, "envelope"))


@pytest.mark.slow
@on_sqlite
def test_a_secret_is_erased_with_its_package_whenever_it_is_found(both):
    us = both[0]
    stamped = Attachment("b.pdf", pdf_of("TỐI MẬT", "Báo cáo an ninh"))
    post(us, replace(LETTER, id="1", attachments=(stamped,)))
    assert (us.rows(inbox, "state", "told"), kept_files(us)) == ([("refused", "02")], 0)
    post(us, replace(LETTER, id="2"))
    us.press(f"{us.page_of(LETTER.subject)}/secret")
    post(us, LETTER, replace(LETTER, place="Huế"))
    us.accept(LETTER.subject)
    us.press(f"{IN}/1/secret")
    post(us, LETTER, replace(LETTER, place="Vinh"))
    assert ({*us.rows(inbox, "subject", "raw")}, kept_files(us)) == ({("", None)}, 0)


@pytest.mark.slow
@on_sqlite
def test_the_registers_work_and_erase_secrets_without_exchange_and_tasks(both, withdraw_slices):
    us = both[0]
    post(us, replace(LETTER, due=localtime(us.now).date()))
    us.accept(LETTER.subject)
    paper = us.send(us.issue("về an ninh"))
    links = {f"{IN}/1": f"{PATH}/in/1", f"{OUT}/{paper}": f"{PATH}/out/{paper}"}
    for page, link in links.items():
        assert link in us.clerk.open(page).text

    withdraw_slices("office.papers.exchange", "office.casework.tasks.giving")
    for page, link in links.items():
        response = us.clerk.open(page)
        assert response.status_code == 200
        assert link not in response.text
        us.press(f"{page}/secret")

    assert us.rows(inbox, "subject", "raw") == [("", None)]
    assert "an ninh" not in str(us.rows(outbox, "envelope"))
    assert us.rows(tasks, "status", "title") == [
        ("withdrawn", "Việc đã thu hồi, nội dung đã được gỡ")
    ]


@pytest.mark.slow
@on_sqlite
def test_a_package_that_cannot_be_read_is_kept_and_holds_up_no_other(both, tmp_path):
    us, them = both
    open_end(them.doors.settings).send(BytesIO(serialize_message(replace(LETTER, id="1"))), "edoc")
    (dropped,) = (tmp_path / "axis" / us.code).rglob("*.edxml")
    dropped.write_bytes(broken := dropped.read_bytes().replace(b"</edXML:Subject>", b""))
    post(us, LETTER)
    page = us.page_of("", "unreadable")
    assert us.clerk.open(f"{page}/raw").content == broken
    us.press(page, act="reread")
    us.round()
    us.press(page, act="aside")
    assert sorted(us.rows(inbox, "state")) == [("aside",), ("waiting",)]


@pytest.mark.slow
@on_sqlite
def test_a_pdf_that_was_changed_after_signing_turns_the_gold_key_to_refusal(both):
    us, them = both
    occasion = Occasion(Holder(CHAIR.name, True), us.now, us.doors.settings)
    stamps = (Stamp(CHAIR.field, Look.PERSON),)
    pdf = sign_pdf(unsigned(CHAIR), stamps, trial_key(CHAIR.name), occasion)
    us.send(us.issue("nguyên", pdf))
    us.send(us.issue("sửa", updated(pdf, add_page)))
    us.send(us.issue("hỏng", saved_again(pdf)))
    rounds(us, them)
    damaged = them.page_of("hỏng")
    assert text("vi", "signing.verdict_damaged") in read(them.clerk, damaged)
    assert f'class="key gold" href="{damaged}/refuse"' in them.clerk.page
    whole, changed = them.page_of("nguyên"), them.page_of("sửa")
    assert "Không bị sửa sau khi ký" in read(them.clerk, whole)
    assert f"{whole}/files/1?page=1" in them.clerk.page
    assert f'class="key gold" href="{changed}/refuse"' in them.clerk.open(changed).text
    assert them.clerk.open(f"{whole}/files/1").content == pdf
    assert them.clerk.open(f"{whole}/files/1?page=1").content.startswith(b"\x89PNG")
    assert text("vi", "doors.no_page") in them.clerk.open(f"{whole}/files/2").text
    them.accept("nguyên")
    assert CHAIR.name in read(them.clerk, f"{IN}/1")


def test_packages_wait_for_the_virus_scanner_and_an_infected_one_is_not_taken(both, tmp_path):
    one, two = both
    infected = replace(LETTER, id="letter-8", attachments=(Attachment("b.bin", OPAQUE + MARK),))
    post(two, LETTER, infected)
    one.set(clamd_socket=str(tmp_path / "none"))
    rounds(*[one] * 4)  # more than a package's readings
    assert one.rows(inbox, "state") == [("unread",)] * 2
    assert "ClamAV" in one.clerk.open(f"{PATH}/in/1").text
    with imitation() as address:
        one.set(clamd_socket=address)
        rounds(one)
    ids = {state: (id, fault) for id, state, fault in one.rows(inbox, "id", "state", "fault")}
    assert ids["waiting"][1] is None
    for page in ("", "/raw"):
        assert VIRUS in one.clerk.open(f"{PATH}/in/{ids['unreadable'][0]}{page}").text


@pytest.mark.slow
@on_sqlite
def test_an_update_is_not_called_new_to_the_register(both):
    us, new = both[0], text("vi", "exchange.new")
    post(us, LETTER)
    assert new in read(us.clerk, us.page_of(LETTER.subject))
    us.accept(LETTER.subject)
    update = Business(purpose=Purpose.UPDATE, about=LETTER.id, reason="Nhầm")
    post(us, replace(LETTER, subject="Sửa", business=update))
    assert new not in read(us.clerk, us.page_of("Sửa"))
    assert text("vi", "exchange.same_number") in us.clerk.text()

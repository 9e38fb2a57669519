"""Two councils exchange documents over the simulated national axis and a simulated gateway."""

from io import BytesIO

import pytest
from msgspec.structs import replace

from hub.catalogue import text
from office.kit.jobs import queue
from office.papers.exchange import dispatch
from office.papers.exchange.edxml import reader
from office.papers.exchange.edxml.messages import Business, Organ, Purpose
from office.papers.exchange.edxml.writer import serialize_message
from office.papers.exchange.ends.edoc import EdocEnd
from office.papers.exchange.ends.factory import open_end
from office.papers.exchange.ends.port import Away, Refused
from office.papers.exchange.simulator.faults import Faults, set_faults
from office.papers.exchange.tables import PATH, copies, inbox, link, outbox
from office.papers.incoming.tables import incoming
from office.papers.outgoing.tables import deliveries
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.exchange.councils import rounds
from tests.office.papers.exchange.outages_helpers import HOUR, check_arrived_once, let_pass
from tests.office.papers.exchange.post_helpers import LETTER
from tests.office.papers.exchange.real_protocols_helpers import (
    axis,
    both,
    calls,
    protocol,
    subjects,
)
from tests.office.papers.registers.desk import IN, OUT, fill, read
from tests.support.failures import expects_error

__all__ = ["axis", "both", "protocol"]

pytestmark = pytest.mark.slow
SENT = f"{PATH}/out/1"
on_both_protocols = pytest.mark.parametrize("protocol", ["vdxp", "gateway"])


def messages(council) -> list:
    return [reader.read(xml.encode()) for (xml,) in council.rows(outbox, "envelope")]


def decide(council, choice: str, package: int) -> None:
    council.press(PATH, **{choice: str(package)})


def lose_answer(council, axis, fault: str = "lose_answers") -> None:
    set_faults(axis.folder, Faults(only="sendEdoc", **{fault: True}))
    council.round()
    set_faults(axis.folder, Faults())


def fail_sending(monkeypatch, subject: str, error: Exception) -> None:
    send = EdocEnd.send

    def failing(end, package, kind):
        if f">{subject}<".encode() in package.read():
            raise error
        return send(end, package, kind)

    monkeypatch.setattr(EdocEnd, "send", failing)


@on_sqlite
@on_both_protocols
def test_a_paper_is_sent_handled_updated_replaced_and_recalled(both):
    us, them = both
    us.know(name="Sở Y tế", code="H99.13")
    us.send(us.issue("cũ"))
    rounds(us, them)
    them.committee()
    them.accept("cũ", unit="1")
    for act, status in (("receive", "05"), ("finish", "06")):
        them.press(f"{IN}/1", act=act)
        rounds(them, us)
        assert us.rows(copies, "status") == [(status,)]
    arrived, accepted, *_ = messages(them)
    assert arrived.staff.name == "Văn thư" != accepted.staff.name
    assert accepted.staff.name in read(them.clerk, "/office")
    us.press(f"{SENT}/update", reason="Sửa hạn")
    rounds(us, them)
    them.accept("cũ")
    us.send(us.issue("mới", b"", us.other, "Sở Y tế"), replaces="1")
    rounds(us, them)
    them.accept("mới")
    us.press(f"{PATH}/out/2/recall", reason="Ký nhầm")
    recalls = [(it.code, it.about.organ, it.to) for it in messages(us)[-2:]]
    assert recalls == [("13", "H2.01", ()), ("13", "H99.13", ())]
    rounds(us, them)
    them.press(them.page_of("mới", "accepted"), act="give_back")
    rounds(them, us)
    assert us.rows(copies, "updated", "recall") == [("15", ""), ("", "15"), ("", "15")]
    assert them.rows(incoming, "state") == [("returned",)] * 3
    assert read(us.clerk, f"{OUT}/2").count("thu hồi qua Trục") == 1


def test_a_paper_revokes_one_that_was_not_returned_and_is_itself_registered(both):
    us, them = both
    us.send(us.issue("cũ"))
    rounds(us, them)
    them.accept("cũ")
    us.press(f"{SENT}/recall", reason="Nhầm")
    rounds(us, them)
    them.press(f"{them.page_of('cũ', 'accepted')}/keep", reason="Cần văn bản")
    rounds(them, us)
    us.send(us.issue("thu hồi"), revokes="1")
    revoking = messages(us)[-1]
    assert (revoking.business.purpose, revoking.business.reason) == (1, "thu hồi")
    assert revoking.answers == (replace(messages(us)[0].cited, organ=them.code),)
    assert "DocumentId" not in us.rows(outbox, "envelope")[-1][0].partition("Bussiness>")[2]
    rounds(us, them)
    assert "Theo văn bản 02/NQ-HĐND" in read(them.clerk, f"{IN}/1")
    them.press(them.page_of("cũ", "accepted"), act="give_back")
    them.accept("thu hồi")
    rounds(them, us)
    assert them.rows(incoming, "state") == [("returned",), ("new",)]
    assert us.rows(copies, "status", "recall") == [("03", "15"), ("03", "")]


@on_sqlite
@pytest.mark.long
def test_a_revocation_counts_only_where_it_goes(both):
    us = both[0]
    us.know(name="Sở Y tế", code="H99.13")
    us.send(us.issue("cũ", b"", "Sở Y tế"))
    us.round()
    us.issue("gửi nơi khác")
    us.issue("thu hồi", b"", "Sở Y tế")
    assert fill(us.clerk, f"{PATH}/out/2", revokes="1").status_code == 400
    assert fill(us.clerk, f"{PATH}/out/3", revokes="1", replaces="1").status_code == 400
    us.send(3, revokes="1")
    us.press(f"{PATH}/out/3/recall", reason="Khoan")
    assert us.rows(copies, "recall") == [("",), ("",)]
    us.send(3)
    rounds(us, us)
    assert us.rows(copies, "recall") == [("15",), ("",)]
    assert "chưa đến" not in read(us.clerk, f"{PATH}/out/3")


@on_sqlite
@pytest.mark.long
def test_a_revoking_paper_may_overtake_the_revoked_one(both):
    us, them = both
    business = Business(purpose=Purpose.REVOKE)
    revoking = replace(LETTER, id="8", number="8", answers=(LETTER.cited,), business=business)
    for document in (revoking, LETTER):
        open_end(them.doors.settings).send(BytesIO(serialize_message(document)), "edoc")
    us.round()
    assert us.rows(inbox, "state") == [("waiting",), ("recalled",), ("noted",)]


@on_sqlite
def test_a_recall_queued_by_an_earlier_release_reaches_each_recipient(both):
    us, them = both
    us.know(name="Sở Y tế", code="H99.13")
    us.send(us.issue("một", b"", us.other, "Sở Y tế"))
    us.round()
    us.press(f"{SENT}/recall", reason="Nhầm")
    document, recall, _ = messages(us)
    old = replace(recall, about=document.cited, to=(Organ("H2.01"), Organ("H99.13")))
    with us.office.begin() as connection:
        connection.execute(outbox.delete().filter_by(id=3))
        envelope = serialize_message(old).decode()
        connection.execute(outbox.update().filter_by(id=2).values(envelope=envelope))
    rounds(us, them, us)
    assert us.rows(copies, "recall") == [("15",), ("15",)]


@on_sqlite
@pytest.mark.parametrize("error", [Refused, Away])
def test_a_failing_package_holds_up_only_what_must_follow_it(both, monkeypatch, error):
    us, them = both
    us.send(us.issue("kẹt"))
    us.send(us.issue("thay thế"), replaces="1")
    us.send(us.issue("khác"))
    with monkeypatch.context() as patch:
        fail_sending(patch, "kẹt", error("ends.rejected", why="Hệ thống bận"))
        rounds(us, us, us, them)
    assert subjects(them) == ["khác"]
    for path in (SENT, f"{OUT}/1", f"{PATH}?view=queued"):
        assert "Hệ thống bận" in read(us.clerk, path)
    assert "1 gói tin chưa được Trục nhận" in read(us.clerk, "/office")
    us.press(PATH)
    rounds(us, them)
    assert subjects(them) == ["khác", "kẹt", "thay thế"]


@on_sqlite
@pytest.mark.long
def test_a_refused_paper_or_recall_goes_back_to_the_clerk_in_the_end(both, axis, monkeypatch):
    us, them = both
    us.send(us.issue("một"))
    us.round()
    us.press(f"{SENT}/recall", reason="Nhầm")
    us.send(us.issue("hai"))
    set_faults(axis.folder, Faults(refuse=True))  # as with a wrong secret
    us.round()
    assert us.rows(outbox, "failures") == [(0,)] * 3
    set_faults(axis.folder, Faults(refuse=True, only="sendEdoc"))
    for hours, failed in ((0, [False, False]), (1, [False, True]), (72, [True, True])):
        let_pass(monkeypatch, hours * HOUR)
        us.round()
        assert [bool(fault) for (fault,) in us.rows(outbox, "fault")[1:]] == failed
    set_faults(axis.folder, Faults())
    assert f'href="{SENT}/recall"' in us.clerk.open(SENT).text
    us.press(f"{SENT}/recall", reason="Nhầm")
    us.send(2)
    rounds(us, them, us)
    assert us.rows(copies, "status", "recall") == [("01", "15"), ("01", "")]


@on_sqlite
def test_a_package_that_cannot_be_fetched_stays_until_the_clerk_gives_it_up(both, axis):
    us, them = both
    for title in ("một", "hai", "ba"):
        them.send(them.issue(title))
    them.round()
    end = open_end(us.doors.settings)
    first, second, _ = end.waiting()
    set_faults(axis.folder, Faults(broken=(first, second)))
    us.round()
    assert us.rows(inbox, "state") == [("unfetched",), ("unfetched",), ("waiting",)]
    rounds(us, us)
    assert "Máy vẫn thử tải" in read(us.clerk, f"{PATH}/in/1")
    us.press(f"{PATH}/in/1", act="aside")
    set_faults(axis.folder, Faults(broken=(first,)))
    us.round()
    assert us.rows(inbox, "state") == [("aside",), ("waiting",), ("waiting",)]
    assert (subjects(us), end.waiting()) == (["ba", "hai"], [])


@on_sqlite
def test_what_is_known_to_have_arrived_is_not_sent_again(both, axis):
    us, them = both
    us.send(us.issue("một"))
    set_faults(axis.folder, Faults(lose_answers=True))
    rounds(us, them)
    set_faults(axis.folder, Faults(refuse_repeats=True))
    us.round()
    assert calls(axis, "sendEdoc") == 2  # the document and its status
    them.accept("một")
    them.round()
    them.press(PATH)
    them.round()
    for council in both:
        assert all(at and not fault for at, fault in council.rows(outbox, "ended_at", "fault"))


@on_sqlite
@pytest.mark.parametrize(
    ("protocol", "fault"), [("vdxp", "lose_answers"), ("gateway", "empty_answers")]
)
def test_a_lost_answer_waits_for_any_recipient_or_the_clerk(both, axis, fault):
    us = both[0]
    us.know(name="Sở Y tế", code="H99.13")  # answers at once
    us.send(us.issue("một"))
    lose_answer(us, axis, fault)
    us.press(PATH)
    rounds(us, us)
    assert calls(axis, "sendEdoc") == 1
    for path in (SENT, f"{PATH}?view=queued"):
        assert f"Hãy hỏi {us.other}" in read(us.clerk, path)
    assert "Chưa rõ Trục đã nhận 1 gói tin" in read(us.clerk, "/office")
    us.send(us.issue("hai", b"", us.other, "Sở Y tế"))
    lose_answer(us, axis, fault)
    us.round()
    assert [bool(at) for (at,) in us.rows(outbox, "ended_at")] == [False, True]
    decide(us, "arrived", 1)
    decide(us, "again", 1)  # from a colleague's older page
    us.round()
    assert calls(axis, "sendEdoc") == 2
    assert us.rows(deliveries, "state")[0] == ("sent",)


@on_sqlite
def test_only_a_package_that_may_have_left_needs_the_clerk(both, axis):
    us, them = both
    us.send(us.issue("một"))
    set_faults(axis.folder, Faults(proxy_page=True))
    us.round()
    lose_answer(us, axis, "away")
    assert us.rows(outbox, "unconfirmed") == [(False,)]
    lose_answer(us, axis, "proxy_page")
    assert text("vi", "exchange.away_kept", count=0) not in read(us.clerk, PATH)
    rounds(us, them)
    assert subjects(them) == []
    decide(us, "again", 1)
    rounds(us, them, us)
    check_arrived_once(us, them, ["một"])


@on_sqlite
@pytest.mark.parametrize("protocol", ["simple"])
def test_our_own_protocol_sends_again_after_a_lost_answer(both, axis):
    us = both[0]
    us.send(us.issue("một"))
    lose_answer(us, axis)
    us.round()
    assert us.rows(outbox, "failures", "unconfirmed") == [(1, False)]
    assert us.rows(deliveries, "state") == [("sent",)]


@on_sqlite
def test_a_worker_that_stops_after_sending_does_not_send_again(both, axis, monkeypatch):
    us = both[0]
    us.send(us.issue("một"))

    def stop(*_args, **_kwargs):
        raise Away("ends.unreachable")

    with monkeypatch.context() as patch:
        patch.setattr(dispatch, "_end", stop)
        us.round()
    us.round()
    assert calls(axis, "sendEdoc") == 1
    assert 'name="again"' in us.clerk.open(f"{PATH}?view=queued").text


@on_sqlite
@pytest.mark.long
@expects_error("is given up: jobs.worker_died")
def test_a_worker_that_is_overtaken_sends_nothing_more(both, axis, monkeypatch):
    us, them = both
    us.send(us.issue("một"))
    us.send(us.issue("hai"))
    end_package = dispatch._end

    def overtaken(*args, **kwargs):
        end_package(*args, **kwargs)
        monkeypatch.setattr(dispatch, "_end", end_package)
        let_pass(monkeypatch, queue.LEASE)
        assert us.work()

    monkeypatch.setattr(dispatch, "_end", overtaken)
    us.work()
    assert calls(axis, "sendEdoc") == 1
    us.round()
    assert calls(axis, "sendEdoc") == 2
    rounds(them, us)
    check_arrived_once(us, them, ["một", "hai"])


@pytest.mark.long
@pytest.mark.timeout(180)
@on_sqlite
@on_both_protocols
def test_no_fault_of_any_operation_loses_or_doubles_a_document(both, axis):
    us, them = both
    operations = ("sendEdoc", "getReceivedEdocList", "getEdoc", "updateStatus")
    answers = ("proxy_page", "proxy_page_200", "empty_answers", "cut_answers", "refuse")
    faults = [Faults(only=only, **{name: True}) for only in operations for name in answers]
    faults += [Faults(expire_tokens=True, duplicate=True), Faults(repeat=True, variants=True)]
    titles = [f"số {number}" for number in range(len(faults))]
    for title, fault in zip(titles, faults, strict=True):
        us.send(us.issue(title))
        set_faults(axis.folder, fault)
        rounds(us, them)
        set_faults(axis.folder, Faults())
        us.press(PATH)
        if fault.only == "sendEdoc" and (fault.proxy_page or fault.proxy_page_200):
            decide(us, "again", len(us.rows(outbox, "id")))
        rounds(us, them)
    us.round()
    check_arrived_once(us, them, titles)
    assert us.rows(link, "fault") == them.rows(link, "fault") == [(None,)]

"""A moved matter keeps its sender and its evidence, also if an earlier release moved it."""

import re
import runpy
from pathlib import Path

import pytest
from alembic.migration import MigrationContext
from alembic.operations import Operations

from db.engine import write
from office.casework.feedback import identity
from office.casework.feedback.identity import Contact
from office.casework.feedback.tables import photos, reporters
from office.casework.letters import store
from office.casework.letters.identity import Writer, mask_writer
from office.casework.letters.tables import (
    from_petitions,
    letters,
    looks,
    scans,
    statements,
    to_seal,
    writers,
)
from office.casework.petitions import store as petitions
from office.casework.petitions.likeness import lineage
from office.casework.petitions.rules import State
from office.kit.database.verify import verify_tables
from office.papers.outgoing.tables import outgoing
from office.public import citizen_inbox
from office.public.citizen_inbox.senders import share_copied_reports
from office.public.citizen_inbox.tables import items
from office.public.submissions import data_requests, targets
from office.public.submissions.retention import erase_content
from office.public.submissions.tables import erasure_requests, submissions
from tests.office.casework.letters.counter import PATH, WHY, did, permit, receive
from tests.office.casework.letters.identity_helpers import written
from tests.office.casework.letters.stored_names_helpers import mask_names
from tests.office.papers.registers import desk
from tests.office.papers.registers.desk import fill, read
from tests.office.public.citizen_inbox.views_helpers import KEY, erase
from tests.office.secretariat import read_pdf
from tests.portal.contact.citizen import INBOX, SENDER, took
from tests.portal.sending import look_up, receipt_code

SAID = "Địa chính bảo kê, nhà hoẵng tôi chịu không nổi."
DENOUNCE = {"kind": "denunciation", "neutral": "Về một cán bộ."}


def look(house, field: str) -> str:
    return fill(house.clerk, f"{PATH}/writers/1", field=field, reason=WHY).text


@pytest.mark.parametrize("address", ["7 Lê Lợi", "Số 07, đường Lê Lợi, Huế", "nhà 7 phố lê lợi"])
def test_a_house_is_masked_however_its_street_is_written(address):
    masked = mask_writer(Writer(address=address), "ở số 7 đường Lê Lợi, cạnh 17 Lê Lợi")
    assert masked == "ở số […], cạnh 17 Lê Lợi"


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_report_that_moves_twice_is_sealed_found_and_erased(citizen, house, street):
    street.reported(key=KEY, said=SAID, contact=Contact(**SENDER), photos=(street.photo(),))
    clerk, code = house.clerk, street.case(1).code

    def on_phone():
        return code in citizen.guest.browser.post("/sent", data={"reports": f"{code}:{KEY}"}).text

    clerk.follow(fill(clerk, "/office/feedback/1/petition?skip="))
    assert on_phone()
    clerk.follow(fill(clerk, "/office/petitions/1/letter", **DENOUNCE))
    assert not on_phone()
    for key, told in ((KEY, [code]), ("x" * 32, [])):
        assert citizen.guest.browser.post("/sent", data={"listed": f"{code}:{key}"}).json() == told
    assert house.rows(letters, "summary", "eligibility") == [("Về một cán bộ.", "unsigned")]
    assert "hoẵng" not in written(house)
    assert house.rows(reporters, "contact") == [(None,)]
    assert (house.rows(photos, "id"), house.rows(scans, "letter")) == ([], [(1,)])
    clerk.open(INBOX)
    assert clerk.follow(clerk.fill_in(f"{INBOX}/find", code=code)) == f"{PATH}/1"
    permit(house)
    assert (SENDER["name"] in look(house, "name"), SAID in look(house, "originals")) == (True, True)

    erase(street, "reporter")
    assert "Xuyến" not in look(house, "name")
    assert "hoẵng" not in look(house, "originals")
    assert house.rows(scans, "id") == house.rows(statements, "id") == []
    assert verify_tables(house.office, house.doors.settings.data_dir).redacted


@pytest.mark.slow
def test_the_letters_of_a_split_petition_share_their_writer(citizen, house, street):
    clerk = house.clerk
    took(clerk, citizen.send("petition", text=SAID, **SENDER), "petition")
    with street.change() as tx:
        lineage.split(tx, 1, ["Đo thiếu đất nhà hoẵng.", SAID])
    clerk.follow(fill(clerk, "/office/petitions/2/letter", kind="complaint"))
    assert SENDER["name"] in clerk.text()
    clerk.follow(fill(clerk, "/office/petitions/3/letter", **DENOUNCE))
    assert house.rows(letters, "writer") == [(1,), (1,)]
    assert "hoẵng" not in written(house)
    assert "1 đơn đã niêm phong cần viết tóm tắt" in read(clerk, "/office")


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_sender_is_corrected_once_and_stays_while_any_register_needs_them(citizen, house, street):
    clerk, settings = house.clerk, house.doors.settings
    item = citizen.send("other", text=SAID, **SENDER, email="dan@example.test")
    took(clerk, item, "report", kind="road", place="A")
    clerk.follow(fill(clerk, "/office/feedback/1/petition?skip="))
    clerk.follow(fill(clerk, "/office/petitions/1/letter", kind="complaint"))
    assert "dan@example.test" in clerk.text()
    clerk.follow(fill(clerk, f"{PATH}/writers/1/edit", phone="0905111222"))

    assert "0905111222" in read(clerk, f"{INBOX}/1")
    with street.change() as tx:
        assert [it.phone for it in identity.look(tx, settings, 1, WHY)] == ["0905111222"]
        erase_content(tx.connection, [1], tx.now)
        identity.erase_contacts(tx.connection, reporters.c.id == 1)
    assert "0905111222" in read(clerk, f"{PATH}/1")


@pytest.mark.slow
@pytest.mark.parametrize("copied_by_an_earlier_release", [False, True])
def test_a_sender_ends_with_the_last_register(citizen, house, street, copied_by_an_earlier_release):
    item, settings = citizen.send("other", text=SAID, **SENDER), house.doors.settings
    if copied_by_an_earlier_release:
        street.reported(said=SAID, contact=Contact(**SENDER))
        with write(house.office) as db:
            db.execute(items.update().values(state="entered", feedback=1))
        share_copied_reports(house.office, settings)
    else:
        took(house.clerk, item, "report", kind="road", place="A")
    assert house.rows(reporters, "contact", "sender") == [(None, 1)]

    with street.change() as tx:
        erase_content(tx.connection, [1], tx.now)
        assert identity.look(tx, settings, 1, WHY) == [Contact(**SENDER)]
        identity.erase_contacts(tx.connection, reporters.c.id == 1)
    assert house.rows(writers, "sealed", "marks") == [(b"", "")]


@pytest.mark.slow
def test_a_reports_code_erases_the_submission_behind_it(citizen, house, street):
    took(house.clerk, citizen.send("other", text=SAID, **SENDER), "report", kind="road", place="A")
    erase(street, "reporter")
    assert house.rows(submissions, "content") == [(None,)]


@pytest.mark.slow
@pytest.mark.both_databases
def test_an_upgrade_seals_what_was_moved_before(citizen, house, street):
    clerk, settings = house.clerk, house.doors.settings
    took(clerk, citizen.send("petition", text=SAID, **SENDER), "petition")
    with street.change() as tx:  # the words were copied, and the sender was left behind
        facts = {"source": "online", "eligibility": "anonymous", "received": street.today}
        new = store.NewLetter(writer=Writer(), kind="denunciation", summary=SAID, **facts)
        tx.insert(from_petitions, petition=1, letter=store.receive(tx, settings, new))
        petitions.move(tx, 1, State.MOVED)
    clerk.follow(receive(clerk, summary=SAID, **DENOUNCE))
    migration = Path(citizen_inbox.__file__).parent / "migrations/v0002_queue_moved_letters.py"
    with write(house.office) as db, Operations.context(MigrationContext.configure(db)):
        runpy.run_path(str(migration))["upgrade"]()

    mask_names(house)

    assert house.rows(letters, "summary", "eligibility") == [
        ("Nội dung đã niêm phong, chưa có tóm tắt.", "unsigned"),
        ("Về một cán bộ.", "eligible"),
    ]
    assert (house.rows(to_seal, "id"), house.rows(submissions, "track")) == ([], [("complaint",)])
    assert "hoẵng" not in written(house)
    permit(house)
    assert (SENDER["name"] in look(house, "name"), SAID in look(house, "originals")) == (True, True)
    assert verify_tables(house.office, settings.data_dir).redacted


@pytest.mark.slow
def test_an_upgrade_finishes_only_an_erasure_granted_after_the_letter(citizen, house, street):
    def decide(submission: int, state: data_requests.State) -> None:
        """Like an earlier release, this does not reach the letter."""
        with street.change() as tx:
            subject = targets.load(tx.connection, f"submission:{submission}")
            request = data_requests.ask(tx, subject, in_person=True)
            tx.update(erasure_requests, request, state=state, decided_on=street.today)
            if state == data_requests.State.ERASED:
                erase_content(tx.connection, [submission], tx.now)

    clerk, ids = house.clerk, (1, 2, 3)
    for _ in ids:
        took(clerk, citizen.send("petition", text=SAID, **SENDER), "petition")
    decide(1, data_requests.State.ERASED)  # this sender then gives their name again
    for id in ids:
        clerk.follow(fill(clerk, f"/office/petitions/{id}/letter", kind="complaint", **SENDER))
    decide(2, data_requests.State.ERASED)
    decide(3, data_requests.State.REFUSED)
    with write(house.office) as db:
        db.execute(to_seal.insert(), [{"id": id, "upgraded": True} for id in ids])

    mask_names(house)

    assert [SENDER["name"] in read(clerk, f"{PATH}/{id}") for id in ids] == [True, False, True]
    assert house.rows(scans, "letter") == [(3,)]


@pytest.mark.slow
def test_the_outgoing_register_keeps_no_remark_on_a_denouncer(citizen, house):
    def transfer_and_annul(paper: int, reason: str) -> None:
        did(clerk, 1, "transfer", body="Thanh tra tỉnh", signer="Hồ Viết Lực")
        clerk.follow(desk.do(clerk, paper, "number"))
        clerk.follow(fill(clerk, f"/office/outgoing/{paper}/annul", reason=reason))

    clerk = house.clerk
    clerk.follow(receive(clerk, **SENDER))
    transfer_and_annul(1, "Nhà hoẵng xin rút")
    clerk.follow(fill(clerk, f"{PATH}/1/edit", **DENOUNCE))
    transfer_and_annul(2, f"Bà {SENDER['name']} xin rút")

    assert house.rows(outgoing, "reason") == [
        ("Đã niêm phong cùng nguyên văn.",),
        ("Bà […] xin rút",),
    ]
    assert not re.search("hoẵng|Xuyến", written(house))
    assert house.rows(looks, "field") == [("typed",)]
    reprint = " ".join(read_pdf(clerk.browser.get(f"{PATH}/1/papers/1/pdf").content).split())
    assert ("đơn khiếu nại" in reprint, "Bản in lại, đã che" in reprint) == (True, True)


@pytest.mark.slow
def test_a_receipt_names_each_part_and_nobody_elses_signature(citizen, house, street):
    clerk, codes = house.clerk, []
    for _ in range(2):
        item = citizen.send("petition", text=SAID, **SENDER)
        codes.append(receipt_code(citizen.guest))
        took(clerk, item, "petition")
    with street.change() as tx:
        lineage.split(tx, 1, ["Sửa đường.", SAID])
        lineage.merge(tx, 2, 4)
    assert 'href="/office/petitions/2/compare/4"' in clerk.open("/office/petitions/4/letter").text
    clerk.follow(fill(clerk, "/office/petitions/4/letter", along="yes", **DENOUNCE))

    own, merged = (look_up(citizen.guest, code) for code in codes)
    assert re.search("1. Đã nhận, nhưng chưa phải là đơn.+2. .*KN-0003", own, re.DOTALL)
    assert re.search("Đã vào sổ kiến nghị.+Đã vào sổ đơn thư", own, re.DOTALL)
    assert ("người khác đứng tên" in merged, "đơn hợp lệ" in merged) == (True, False)

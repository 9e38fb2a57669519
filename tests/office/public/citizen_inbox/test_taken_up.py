"""A message that a delegate has taken up can still be protected, and loses no evidence."""

import re
from datetime import date

import pytest
from sqlalchemy import select

from office.casework.letters.tables import permits, scans
from office.casework.petitions import store as petitions
from office.casework.petitions.likeness import lineage
from office.casework.petitions.tables import petitions as petition_table
from office.kit.database.tables import changed_rows
from office.public.submissions import targets
from office.public.submissions.retention import erase_content
from tests.office.casework.letters.counter import WHY
from tests.office.papers.registers.desk import fill
from tests.office.public.delegate_messages.conftest import council, office
from tests.office.public.delegate_messages.council import FIVE, HOLDER, page, submit
from tests.portal.sending import PDF

__all__ = ["council", "office"]
pytestmark = pytest.mark.slow
OWN, MESSAGE, ITEM = "/my/messages/1", "/office/delegate-messages/1", "/office/inbox/1"
SAID, REWORDED = "Địa chính nhận phong bì.", "Đề nghị chấn chỉnh việc đo đất."
DENOUNCE = {"kind": "denunciation", "neutral": "Về một cán bộ."}


def take_up(council, number=1) -> str:
    code = council.write(SAID, {"a.pdf": PDF * number}, name="Lê Thị Hoa")
    submit(council.delegate(), f"/my/messages/{number}/petition", text=REWORDED)
    return code


def permit(council) -> None:
    with council.change() as tx:
        tx.insert(permits, id="C1", granted_by="admin", at=tx.now)


def erase(council, number=1) -> list[str]:
    with council.change() as tx:
        subject = targets.load(tx.connection, f"submission:{number}")
        return targets.erase(tx, council.settings, subject)


def scan_ids(council) -> list[int]:
    with council.office.connect() as connection:
        return list(connection.scalars(select(scans.c.id).order_by(scans.c.id)))


def test_the_letter_keeps_the_citizens_words_and_files_after_the_submission_expires(council):
    code, clerk = take_up(council.start()), council.clerk
    submit(clerk, "/office/petitions/1/letter", kind="complaint")
    submit(clerk, "/office/letters/1/edit", **DENOUNCE)
    with council.change() as tx:
        erase_content(tx.connection, [1], tx.now)
    permit(council)
    originals = fill(clerk, "/office/letters/writers/1", field="originals", reason=WHY).text
    assert f"Lời của chính người gửi:\n{SAID}" in originals
    assert REWORDED in originals
    files = [fill(clerk, f"/office/letters/1/scans/{id}", reason=WHY) for id in scan_ids(council)]
    assert [file.content for file in files] == [SAID.encode("utf-8-sig"), PDF]

    assert erase(council) == [
        "letters.kept_entry",
        "letters.erased_writer",
        "citizen_inbox.kept_papers",
        "citizen_inbox.kept_unrecognised",
        "submissions.kept_dates",
    ]
    assert scan_ids(council) == []
    receipt = council.status(code)
    assert ("xin gửi đơn mới" in receipt, "Không cần gửi lại" in receipt) == (True, False)


def test_a_protected_message_takes_its_petition_to_the_letters(council):
    take_up(council.start())
    clerk, delegate = council.clerk, council.delegate()
    submit(delegate, OWN, f"{OWN}/protect")
    assert delegate.open(OWN).status_code == 404
    assert not re.search("phong bì|Thị Hoa", page(clerk, MESSAGE))
    submit(clerk, MESSAGE, f"{ITEM}/take")
    submit(clerk, f"{ITEM}?way=letter", summary="Về một cán bộ.", **DENOUNCE)
    assert "Nội dung đã chuyển sang sổ đơn thư" in page(clerk, "/office/petitions/1")
    assert REWORDED not in clerk.page
    assert "Về một cán bộ." in page(clerk, "/office/letters/1")
    assert scan_ids(council) == [1, 2]


def test_filing_the_petition_as_a_complaint_does_not_end_the_protection(council):
    take_up(council.start())
    submit(council.clerk, MESSAGE, f"{MESSAGE}/protect")
    letter = submit(council.clerk, "/office/petitions/1/letter", kind="complaint")
    assert not re.search("phong bì|Thị Hoa", letter + page(council.clerk, ITEM))


def test_a_merged_sender_stays_protected_and_erases_only_their_own_files(council):
    take_up(council.start())
    take_up(council, 2)
    clerk = council.clerk
    with council.change() as tx:
        lineage.merge(tx, 1, 2)
    submit(clerk, MESSAGE, f"{MESSAGE}/protect")
    submit(clerk, "/office/petitions/2/letter", kind="complaint", along="yes")
    assert not re.search("phong bì|Thị Hoa", page(clerk, ITEM))
    assert scan_ids(council) == [1, 2]
    submit(clerk, "/office/letters/1/edit", **DENOUNCE)
    assert scan_ids(council) == [1, 2, 3, 4]
    erase(council)
    assert scan_ids(council) == [1, 2]


def test_a_question_is_protected_and_comes_back_as_handed_in(council):
    code, delegate = council.start(HOLDER).write(SAID, name="Lê Thị Hoa"), council.delegate()
    submit(delegate, f"{OWN}/question", topic="Đất", text=REWORDED, to="I1")
    submit(delegate, OWN, f"{OWN}/protect")
    assert delegate.open(OWN).status_code == 404
    assert "Văn phòng đang xem xét" in council.status(code)
    permit(council)
    submit(council.clerk, MESSAGE, f"{MESSAGE}/deliver", delegate=FIVE)
    assert SAID in page(delegate, OWN)
    assert f"{OWN}/question" not in delegate.page


@pytest.mark.parametrize("fate", ["merged", "split", "sent", "answered"])
def test_a_denunciation_recalls_its_petition_wherever_that_is(council, fate):
    code, clerk = take_up(council.start()), council.clerk
    with council.change() as tx:
        other = petitions.add(tx, text="Sửa cầu.", received=date(2026, 11, 2), source="counter")
        if fate == "merged":
            lineage.merge(tx, 1, other)
        elif fate == "split":
            first, _ = lineage.split(tx, 1, [REWORDED, "Đề nghị đo đất lại."])
            lineage.merge(tx, first, other)
        else:
            sent = {"body": "UBND xã", "sent_on": date(2026, 11, 3), "due": date(2026, 11, 4)}
            petitions.amend(tx, 1, state=fate, **sent)
    submit(clerk, MESSAGE, f"{MESSAGE}/protect")
    submit(clerk, MESSAGE, f"{ITEM}/take")
    submit(clerk, f"{ITEM}?way=letter", summary="Về một cán bộ.", **DENOUNCE)

    with council.office.connect() as connection:
        rows = connection.execute(select(petition_table).order_by(petition_table.c.id)).all()
        assert "đo đất" not in str(connection.execute(select(changed_rows)).all())
    counted = [(row.text, row.state) for row in rows if row.state not in ("moved", "split")]
    assert counted == [("Sửa cầu.", "received")]
    assert [row.due for row in rows if row.due] == []
    assert "chưa phải là đơn hợp lệ" in council.status(code)

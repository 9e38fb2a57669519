"""An erasure reaches names of files, papers without a number, exports and repeated sentences."""

import re
from io import BytesIO

import pytest
from sqlalchemy import select

from office.casework.feedback import answers as case_answers
from office.casework.feedback import identity, intake
from office.casework.feedback import store as cases
from office.casework.letters.tables import scans
from office.casework.petitions import store as register
from office.casework.petitions.likeness import lineage
from office.casework.petitions.tables import petitions
from office.kit.changes import history
from office.kit.database.verify import verify_tables
from office.kit.files.attachments import attach
from office.kit.files.content import save_file
from office.kit.files.tables import attachments, files
from office.kit.jobs.tables import jobs
from office.kit.registry import job_kinds
from office.papers.outgoing.tables import outgoing
from office.public.citizen_inbox.file_names import _masked_name
from office.public.citizen_inbox.mentions import Mask
from office.public.citizen_inbox.quotations import Quotations
from office.public.submissions.retention import FINISH
from office.text.privacy.redaction import Writer
from tests.office.papers.registers import desk
from tests.office.public.citizen_inbox.erased_everywhere_helpers import (
    HER,
    SAID,
    grant,
    tables_with,
    unsigned_letter,
    work,
)
from tests.office.public.citizen_inbox.mentions_helpers import petition
from tests.office.public.citizen_inbox.views_helpers import KEY
from tests.office.text.privacy.confirming import tick_on
from tests.portal.contact.citizen import SENDER

POTHOLE = "Ổ gà to ngay trước cổng nhà tôi. Hôm qua con trai tôi đi học bị ngã xe."
REMOVED = "Nội dung đã xóa theo yêu cầu của người gửi."


@pytest.mark.parametrize(
    ("name", "masked"),
    [
        ("Bien ban lam viec voi ba Kiều Thị Thắm.jpg", "Bien ban lam viec voi ba […].jpg"),
        ("don_kieu_thi_tham.pdf", "don_[…].pdf"),
        ("DonKieuThiTham2.docx", "Don[…]2.docx"),
        ("0912333444.png", "[…].png"),
        ("Ho_so-thiet.ke2.pdf", "Ho_so-thiet.ke2.pdf"),
    ],
)
def test_a_name_is_found_however_a_file_spells_it(name, masked):
    assert _masked_name(name, Mask([Writer(name="Kiều Thị Thắm", phone="0912333444")])) == masked


def test_only_the_repeated_sentences_go():
    quotations = Quotations(POTHOLE.split(". "))
    assert (
        quotations.remove_from(f"Đường hỏng. {POTHOLE} Đã báo xã.") == "Đường hỏng. […] Đã báo xã."
    )
    assert quotations.remove_from("O ga to ngay truoc cong nha…") == REMOVED
    answer = "Sở đã vá xong ổ gà to trên tuyến đường liên xã."
    assert quotations.remove_from(answer) == answer
    assert Quotations([POTHOLE], shared=[POTHOLE]).remove_from(POTHOLE) == POTHOLE


def submit_transfer(citizen, street, id: int, body: str) -> None:
    clerk, path = citizen.house.clerk, f"/office/petitions/sending/new/transfer/{id}"
    street.do(register.amend, id, state="classified", body=body)
    page = clerk.open(path).text
    tick = {"confirmed": tick_on(page)} if 'name="confirmed"' in page else {}
    clerk.follow(clerk.fill_in(path, **tick))


@pytest.mark.slow
@pytest.mark.both_databases
def test_files_papers_and_exports_lose_the_sender(citizen, house, street):
    code, clerk, settings = petition(citizen, HER, SAID), house.clerk, house.doors.settings
    petition(citizen, SENDER)
    street.do(register.amend, 1, text=SAID)
    digest = save_file(house.office, settings, BytesIO(b"%PDF-1.4"), house.now)
    with street.change() as tx:
        for name in ("Làm việc với bà Phạm Thị Khuyên.pdf", "pham_thi_khuyen.pdf"):
            attach(tx, petitions.name, 1, digest, name)
        attach(tx, petitions.name, 2, digest, "Hồ sơ.pdf")
    with street.change() as tx:
        tx.delete(attachments, 2)
    submit_transfer(citizen, street, 1, "Sở Tài chính")
    clerk.follow(desk.do(clerk, 1, "number"))  # a numbered paper is a record
    street.do(register.amend, 1, state="classified")
    with street.change() as tx:
        tx.update(outgoing, 1, state="annulled")
    submit_transfer(citizen, street, 1, "Sở Y tế")
    submit_transfer(citizen, street, 2, "Sở Xây dựng")
    for id in (1, 2):
        clerk.open("/office/petitions")
        clerk.follow(
            clerk.fill_in("/office/petitions/export", row=str(id), all=None, export="xlsx")
        )
    work(house, *(kind for name, kind in job_kinds().items() if name == "petitions.exporting"))
    hers, other = (row.outcome for row in exports(house))
    before = house.rows(outgoing, "state", "pdf", "docx")

    told = grant(citizen, code)
    work(house, FINISH)
    assert tables_with(house, re.compile("thi.khuyen|chay than")) == set()
    assert house.rows(attachments, "name") == [("Làm việc với bà […].pdf",), ("Hồ sơ.pdf",)]
    after = house.rows(outgoing, "state", "pdf", "docx")
    assert after == [before[0], ("returned", None, None), before[2]]
    with house.office.connect() as connection:
        stored = set(connection.scalars(select(files.c.digest)))
    assert stored.isdisjoint([*before[1][1:], hers["values"]["digest"]])
    assert [row.outcome for row in exports(house)] == [other]
    assert clerk.open(other["link"]).status_code == 200
    assert clerk.open("/office/petitions/sending/2").status_code == 200
    parts = ("erased_editions", "erased_exports", "masked_file_names", "kept_files")
    assert {f"citizen_inbox.{part}" for part in parts} <= set(told)
    verify_tables(house.office, settings.data_dir)


def exports(house) -> list:
    with house.office.connect() as connection:
        query = select(jobs).filter_by(kind="petitions.exporting").order_by(jobs.c.id)
        return connection.execute(query).all()


@pytest.mark.slow
def test_a_summary_in_the_reporters_words_leaves_the_portal(citizen, public, street):
    case, answer = street.reported(key=KEY, said=POTHOLE), "Sở đã vá xong mặt đường trong sáng nay."
    title, _, words = POTHOLE.partition(". ")
    street.do(cases.amend, case, title=title, text=f"{words} Đường liên xã.", public=True)
    street.do(cases.amend, case, state="handling", body=street.health.body)
    with street.change() as tx:
        case_answers.send(tx, case_answers.draft(tx, case, answer))
        pasted = intake.Report(key="f" * 32, said=f"{POTHOLE} {answer}", contact=identity.Contact())
        intake.join(tx, street.seal, case, pasted)
    page = f"/feedback/{street.case(case).code}"
    grant(citizen, f"{page}#k={'f' * 32}")
    assert street.case(case).title == title
    assert "feedback_answer" in tables_with(citizen.house, re.compile("va xong mat duong"))

    assert "citizen_inbox.erased_quotations" in grant(citizen, f"{page}#k={KEY}")
    assert tables_with(citizen.house, re.compile("cong nha toi|con trai")) == set()
    assert (street.case(case).title, street.case(case).text) == (REMOVED, "[…] Đường liên xã.")
    assert REMOVED in citizen.guest.open(page).text


@pytest.mark.slow
def test_a_petition_loses_her_sentences_also_in_a_part_that_was_joined_again(citizen, street):
    code = petition(citizen, HER, POTHOLE)
    street.do(register.amend, 1, text=POTHOLE)
    street.do(lineage.split, 1, POTHOLE.split(". "))
    street.do(lineage.rejoin, 1)
    grant(citizen, code)
    assert citizen.house.rows(petitions, "text") == [(REMOVED,)]
    assert tables_with(citizen.house, re.compile("cong nha toi|con trai")) == set()


@pytest.mark.slow
def test_the_log_forgets_the_sealed_names_of_a_letters_files(citizen, public, house):
    grant(citizen, unsigned_letter(citizen, public))
    with house.office.connect() as connection:
        past = history(connection, scans, 1)
    assert {(revision.after or revision.before)["name"] for revision in past} == {b""}
    verify_tables(house.office, house.doors.settings.data_dir)

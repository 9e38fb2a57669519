"""Merged and split petitions keep their words and files, and no code is given twice."""

import io
from datetime import date

import pytest

from office.casework.letters.earlier_petitions import erase_secret_petition, has_words
from office.casework.petitions import store
from office.casework.petitions.likeness import lineage
from office.casework.petitions.likeness.belongings import RECOVER_FILES
from office.casework.petitions.rules import State
from office.casework.petitions.sending import batches
from office.casework.petitions.sending.choices import open_choice
from office.casework.petitions.sending.paper import word_letter
from office.casework.petitions.tables import petitions
from office.casework.petitions.triage.tables import questions
from office.casework.tasks.operations import NewTask, enter
from office.casework.tasks.passages import Origin
from office.casework.tasks.tables import tasks
from office.home.item_briefs.tables import links as brief_links
from office.kit.changes import change
from office.kit.database.tables import given_numbers
from office.kit.files.attachments import attach
from office.kit.files.content import save_file
from office.kit.files.tables import attachments
from office.kit.jobs.queue import run_now
from office.kit.rights.bodies import Body
from office.kit.rights.tables import unit
from office.oversight.ledger.tables import links as ledger_links
from tests.hub.auth.hall import SON, THE_HUB
from tests.office.casework.petitions.likeness.said import raised, row
from tests.office.public.submissions.jobs import run_jobs

DOCTOR = "Đề nghị bổ sung bác sĩ."
NIGHT = "Thiếu bác sĩ, nhất là ca trực đêm. Gọi 0912345678."


def attach_minutes(backoffice, petition: int) -> None:
    digest = save_file(backoffice.office, backoffice.doors.settings, io.BytesIO(b"bien ban"), 1)
    with change(backoffice.office, THE_HUB, 1) as tx:
        attach(tx, petitions.name, petition, digest, "bien-ban.txt")


def test_the_letter_of_transfer_has_the_merged_words_without_personal_data(office_db):
    head = raised(office_db, DOCTOR, state=State.CLASSIFIED, body="Sở Y tế")
    other, rows = raised(office_db, NIGHT), [row(office_db, head)]
    with change(office_db, THE_HUB, 0) as tx:
        alone = batches.marks(tx.connection, rows)
        lineage.merge(tx, other, head)
        choice = open_choice(tx.connection, batches.Kind.TRANSFER, rows)
        annex = str(word_letter(tx.connection, choice, rows, "HĐND", date(2026, 12, 1)).annexes)
        assert batches.marks(tx.connection, rows) != alone
    assert (DOCTOR in annex, "ca trực đêm" in annex, "0912345678" in annex) == (True, True, False)


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_body_reads_merged_words_and_chosen_files_until_they_are_unmerged(backoffice):
    office, clerk = backoffice.office, backoffice.clerk
    [body], committee = backoffice.committee(SON), backoffice.rows(unit, "id")[-1][0]
    head = raised(office, DOCTOR, state=State.SENT, body="Ban", unit=committee)
    other, page = raised(office, NIGHT), f"/office/answers/{head}"
    attach_minutes(backoffice, other)
    with change(office, THE_HUB, backoffice.now) as tx:
        lineage.merge(tx, other, head)
    assert "có thêm nội dung" in body.open("/office/notices").text
    assert ("ca trực đêm" in body.open(page).text, "bien-ban" in body.page) == (True, False)
    assert body.open(f"{page}/enclosures/1").status_code == 404
    clerk.open(f"/office/petitions/{head}")
    clerk.fill_in(f"/office/petitions/{head}/enclosures?1")
    assert body.browser.get(f"{page}/enclosures/1").content == b"bien ban"
    with change(office, THE_HUB, backoffice.now) as tx:
        lineage.unmerge(tx, other)
    assert "ca trực đêm" not in body.open(page).text
    assert body.open(f"{page}/enclosures/1").status_code == 404


@pytest.mark.slow
@pytest.mark.parametrize("way_back", ["", "?undo"])
def test_rejoining_keeps_files_questions_and_state_and_frees_no_code(backoffice, way_back):
    office, clerk = backoffice.office, backoffice.clerk
    whole = raised(office, "Sửa cầu và kéo điện.", state=State.CLASSIFIED)
    path = f"/office/petitions/{whole}/split"
    clerk.open(path)
    clerk.follow(clerk.fill_in(path, part=["Sửa cầu.", "Kéo điện."]))
    attach_minutes(backoffice, 2)
    with change(office, THE_HUB, 0) as tx:
        asked = {"owner": "", "day": date(2026, 12, 1), "question": "Cầu nào?", "reply": "Khe Nứa"}
        tx.connection.execute(questions.insert().values(petition=2, **asked))
    clerk.follow(clerk.fill_in(path + way_back))
    assert clerk.browser.get(f"/office/petitions/{whole}/files/1").content == b"bien ban"
    with office.connect() as connection:
        assert [(it.petition, it.reply) for it in connection.execute(questions.select())] == [
            (whole, "Khe Nứa")
        ]
    assert row(office, whole).state == State.CLASSIFIED
    assert row(office, raised(office, "Nạo vét hồ.")).code == "KN-0004"


@pytest.mark.slow
@pytest.mark.both_databases
def test_what_an_earlier_release_rejoined_gets_its_file_back_and_keeps_its_codes(backoffice):
    office = backoffice.office
    whole = raised(office, "Sửa cầu và kéo điện.")
    with change(office, THE_HUB, 0) as tx:
        parts = lineage.split(tx, whole, ["Sửa cầu.", "Kéo điện."])
    attach_minutes(backoffice, parts[0])
    with change(office, THE_HUB, 0) as tx:
        for part in parts:
            tx.delete(petitions, part)
        store.move(tx, whole, State.RECEIVED)
        tx.connection.execute(given_numbers.delete())
        run_now(tx.connection, RECOVER_FILES)
    run_jobs(backoffice, RECOVER_FILES)
    assert backoffice.rows(attachments, "row_id") == [(str(whole),)]
    assert row(office, raised(office, "Nạo vét hồ.")).code == "KN-0004"


@pytest.mark.slow
def test_a_chain_goes_on_when_its_head_becomes_a_denunciation(backoffice):
    office, clerk = backoffice.office, backoffice.clerk
    said = "Bà Lê Thị Quyên đề nghị sửa cầu."
    head, middle, last = (raised(office, words) for words in ("Cán bộ vòi tiền.", said, NIGHT))
    with change(office, THE_HUB, 0) as tx:
        lineage.merge(tx, last, middle)
        lineage.merge(tx, middle, head)
    path = f"/office/petitions/{head}/letter"
    assert said in clerk.open(path).text
    clerk.follow(
        clerk.fill_in(path, kind="denunciation", name="Lê Thị Quyên", neutral="Về một cán bộ.")
    )
    assert backoffice.rows(petitions, "state", "merged_into", "text")[1:] == [
        ("received", None, "Bà […] đề nghị sửa cầu."),
        ("merged", middle, NIGHT),
    ]


def test_rejoining_moves_the_parts_tasks_and_links_to_the_original(backoffice):
    whole = raised(backoffice.office, "Sửa cầu và kéo điện.")
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        parts = lineage.split(tx, whole, ["Sửa cầu.", "Kéo điện."])
        for part in parts:
            tx.insert(brief_links, session=1, item="i1", petition=part)
            tx.insert(
                ledger_links,
                spoken=f"1:{part}",
                petition=part,
                resolution="",
                article="",
                agreed=True,
            )
        origin = Origin(source="petition", subject=f"petition:{parts[0]}", source_title="KN-0002")
        enter(
            tx,
            origin,
            NewTask(title="Sửa cầu", lead=Body("Sở Xây dựng", None), due=date(2027, 1, 5)),
        )
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        lineage.rejoin(tx, whole)
    assert backoffice.rows(brief_links, "petition") == [(whole,)]
    assert backoffice.rows(ledger_links, "petition") == [(whole,)] * 2
    assert backoffice.rows(tasks, "subject", "source_path") == [
        ("petition:1", "/office/petitions/1")
    ]


def test_an_erased_petition_has_no_words(office_db):
    petition = raised(office_db, DOCTOR)
    with change(office_db, THE_HUB, 0) as tx:
        erase_secret_petition(tx, petition)
        assert not has_words(tx.connection, petition)

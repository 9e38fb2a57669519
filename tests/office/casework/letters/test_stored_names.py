"""A denouncer's name that an earlier release left in a text is masked wherever it could show."""

import io

import pytest
from openpyxl import load_workbook

from db.engine import write
from office.casework.letters.identity import Identities
from office.casework.letters.reception.paths import DAYS, REGISTER, VISITS
from office.casework.letters.reception.tables import visits
from office.casework.letters.tables import letters, looks, steps, writers
from office.kit.changes import change
from office.kit.database.tables import changed_rows
from office.kit.database.verify import verify_tables
from office.kit.jobs.tables import jobs
from tests.hub.auth.hall import THE_HUB
from tests.office.casework.letters.counter import (
    PATH,
    WRITER,
    did,
    permit,
    receive,
    receive_unchecked,
)
from tests.office.casework.letters.identity_helpers import written
from tests.office.casework.letters.reception.helpers import arrive, hear, plan, turn
from tests.office.casework.letters.stored_names_helpers import mask_names
from tests.office.papers.registers.desk import fill
from tests.office.sessions.members.council import words_of


@pytest.mark.slow
@pytest.mark.both_databases
def test_pages_papers_and_the_export_mask_a_stored_name(backoffice):
    clerk = backoffice.clerk
    receive_unchecked(backoffice, "Xuyen kể.")
    assert backoffice.rows(letters, "summary") == [("[…] kể.",)]
    did(clerk, 1, "transfer", body="Sở Y tế", text="Xem xét.", signer="Lê Văn An")
    with write(backoffice.office) as connection:
        connection.execute(letters.update().values(summary="Tức Thị Xuyến kể."))
        connection.execute(steps.update().values(text="Hỏi Thị Xuyến."))
    paper = words_of(clerk.open(f"{PATH}/1/papers/1/docx").content)
    assert "Hỏi […]." in paper
    assert "Xuyến" not in paper
    for page in (f"{PATH}/1", PATH):
        assert "Tức […] kể." in clerk.open(page).text
        assert "Xuyến" not in clerk.page
    clerk.fill_in(f"{PATH}/export", all="1")
    backoffice.work()
    ((outcome,),) = backoffice.rows(jobs, "outcome")
    sheet = load_workbook(io.BytesIO(clerk.open(outcome["link"]).content)).active
    assert "Tức […] kể." in [cell for row in sheet.values for cell in row]


@pytest.fixture
def stored_earlier(backoffice, monkeypatch):
    """A denouncer's visit, letter, step and look, masked only as the earlier release did."""
    clerk = backoffice.clerk
    plan(backoffice)
    permit(backoffice)
    with monkeypatch.context() as patch:
        patch.setattr("office.text.privacy.redaction.find_mentions", lambda *_, **__: [])
        patch.setattr("office.casework.letters.forms.points_at_anybody", lambda _: False)
        arrive(clerk, name=WRITER["name"], kind="denunciation", subject="Thị Xuyến kể về kè.")
        turn(clerk, 1, "called")
        assert hear(clerk, 1, said="Thị Xuyến nói.", result="taken") == 303
        fill(clerk, f"{PATH}/1/edit", summary="Thị Xuyến kể về cống.")
        did(clerk, 1, "transfer", body="Sở Y tế", text="Hỏi Thị Xuyến.", signer="Lê Văn An")
        fill(clerk, f"{PATH}/writers/1", field="phone", reason="Gọi hỏi thêm Thị Xuyến")
    with write(backoffice.office) as connection:
        connection.execute(writers.update().values(texts_masked=False))


@pytest.mark.slow
@pytest.mark.usefixtures("stored_earlier")
@pytest.mark.both_databases
def test_a_stored_name_leaves_search_history_forms_reception_and_the_slip(backoffice):
    clerk = backoffice.clerk
    pages = [f"{PATH}/1", f"{PATH}/1/edit", "/office/search?q=kể"]
    pages += [f"{VISITS}/1", f"{VISITS}/1/edit"]
    searches = ["/office/search?q=xuyen", f"{PATH}?q=xuyen", f"{REGISTER}?q=xuyen"]
    assert [page for page in pages if "Xuyến" in clerk.open(page).text] == pages
    assert [page for page in searches if "kể về" in clerk.open(page).text] == searches

    mask_names(backoffice)

    assert [page for page in (*pages, f"{DAYS}/1") if "Xuyến" in clerk.open(page).text] == []
    assert [page for page in searches if "kể về" in clerk.open(page).text] == []
    assert "[…] kể về kè." in words_of(clerk.open(f"{VISITS}/1/slip?format=docx").content)
    assert "[…] kể về kè." in clerk.open(f"{PATH}/1").text  # the history keeps the first wording
    assert "[…] kể về cống." in clerk.open(f"{PATH}?q=cong").text
    assert backoffice.rows(looks, "reason")[-1] == ("Gọi hỏi thêm […]",)
    assert backoffice.rows(writers, "texts_masked") == [(True,)]
    with backoffice.office.connect() as connection:
        assert "xuy" not in str([*map(tuple, connection.execute(changed_rows.select()))]).lower()
    assert verify_tables(backoffice.office, backoffice.doors.settings.data_dir).redacted

    assert "Xuyến" not in clerk.open(f"{PATH}/writers/1").text
    assert "Nguyên văn" in clerk.page
    assert "Xuyến" not in fill(clerk, f"{PATH}/writers/1", field="originals", reason="").text
    shown = fill(clerk, f"{PATH}/writers/1", field="originals", reason="Đối chiếu với đơn gốc")
    assert "Thị Xuyến kể về kè." in shown.text
    assert "Thị Xuyến kể về cống." in shown.text
    assert backoffice.rows(looks, "field")[-1] == ("originals",)


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_family_name_is_gone_when_its_letter_becomes_a_denunciation(backoffice):
    receive(backoffice.clerk, summary="Nhà họ Kiều kể.")
    mask_names(backoffice)
    assert backoffice.rows(letters, "summary") == [("Nhà họ Kiều kể.",)]
    fill(backoffice.clerk, f"{PATH}/1/edit", kind="denunciation", neutral="Nhà họ Kiều kể.")
    assert "Nhà họ Kiều kể." in backoffice.clerk.text()  # refused: the writer is not hidden yet
    backoffice.clerk.follow(backoffice.clerk.fill_in(f"{PATH}/1/edit", neutral="Về kè."))
    mask_names(backoffice)
    assert backoffice.rows(letters, "summary") == [("Về kè.",)]
    assert "Kiều" not in written(backoffice)


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_refused_form_repeats_no_part_of_the_name(backoffice):
    answer = receive(backoffice.clerk, "denunciation", summary="Nhà họ Kiều kể.", people="x")
    assert answer.status_code == 400
    assert "Nhà họ […] kể." in answer.text


@pytest.mark.slow
def test_the_job_seals_the_notes_that_an_earlier_release_kept(backoffice):
    plan(backoffice)
    arrive(backoffice.clerk, kind="denunciation")
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        tx.update(visits, 1, state="done", result="guided", said="Nhà hoẵng kể")
    mask_names(backoffice)
    assert "hoẵng" not in written(backoffice)
    with backoffice.office.connect() as connection:
        assert Identities(connection, backoffice.doors.settings).originals(1) == ["Nhà hoẵng kể"]

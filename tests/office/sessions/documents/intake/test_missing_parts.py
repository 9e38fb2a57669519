"""What the clerk sees and can do on a server that lacks Debian's programs."""

from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from office.sessions.documents.pipeline import parts
from office.sessions.documents.tables import pages
from tests.office.sessions.documents.intake.conftest import ON_SQLITE, Intake
from tests.office.sessions.documents.intake.files import FEES, INTAKE, draft
from tests.office.sessions.documents.pipeline.samples import PROSE, docx_of, pdf_of, scan
from tests.support.machine import needs

pytestmark = [pytest.mark.slow, ON_SQLITE, pytest.mark.timeout(240)]


@contextmanager
def bare(container: str = "") -> Iterator[None]:
    parts._missing.cache_clear()
    try:
        with pytest.MonkeyPatch.context() as environment:
            environment.setenv("PATH", "")
            environment.setenv("container", container)
            yield
    finally:
        parts._missing.cache_clear()


@pytest.mark.long
@needs("bubblewrap", "libreoffice")
def test_the_page_names_each_command_and_afterwards_nothing_is_uploaded_again(
    intake: Intake,
) -> None:
    files = {"a.pdf": draft("50.000"), "quét.pdf": pdf_of(scan()), "b.docx": docx_of("Tờ trình")}
    with bare():
        for name, content in files.items():
            intake.upload(name, content)
        intake.work()
        assert FEES in intake.view("?view=filed")
        page = intake.view("?view=failed")
    assert [page.count(part.command) for part in (parts.JAIL, parts.OCR)] == [2, 1]
    assert "Có 1 bản quét" not in page
    assert "Có 1 bản quét" in intake.view("?view=failed")
    intake.clerk.send(intake.form(), act="retry")
    intake.post(f"{INTAKE}/scans")
    assert "Có 1 bản quét" not in intake.view()
    intake.work()
    assert "Có 1 bản quét" not in intake.view()
    assert "Không đọc được 0" in intake.view()
    assert any(PROSE[0] in text for (text,) in intake.rows(pages, "text"))


def test_in_a_container_the_page_asks_for_a_pdf_and_not_for_packages(intake: Intake) -> None:
    with bare(container="docker"):
        intake.upload("b.docx", docx_of("Tờ trình"))
        intake.work()
        page = intake.view()
    assert page.count("chạy trong container") == 2
    assert "bubblewrap" not in page
    assert "Chọn tệp khác" in page

"""From a file to a rendition: pages one by one, failures in words, and trying again."""

import io
import os
import signal
import subprocess
import sys
import time
from tempfile import TemporaryFile

import pypdfium2 as pdfium
import pytest
from PIL import Image, ImageFilter

from db.engine import LIVE_FILE, write
from hub.errors import UserError
from office.kit.jobs import queue
from office.kit.jobs.tables import jobs
from office.kit.notices.tables import notice
from office.sessions.documents.pipeline import children, erase, render_again
from office.sessions.documents.pipeline import jobs as pipeline_jobs
from office.sessions.documents.pipeline.parts import JAIL, OCR, WRITER, lacking
from office.sessions.documents.pipeline.queue import RENDER
from office.sessions.documents.pipeline.tables import unfinished
from tests.office.sessions.documents.pipeline.mill import Mill, said
from tests.office.sessions.documents.pipeline.samples import (
    PROSE,
    docx_of,
    pdf_of,
    saved,
    scan,
    stamped,
)
from tests.support.failures import expects_error
from tests.support.machine import needs
from tests.support.pace import PATIENCE

LAW = ("Chương I\nQUY ĐỊNH CHUNG\nĐiều 1. Phạm vi", "Điều 2. Mức hỗ trợ\nTheo số 12/TTr-\nubnd.")


@pytest.mark.both_databases
def test_a_pdf_becomes_pages_with_words_and_contents(any_mill: Mill):
    made = any_mill.made(pdf_of(*LAW))
    assert (made.state, made.pages, made.pdf, made.remarks) == ("ready", 2, made.source, [])
    assert [(one["title"], one["page"], one["level"]) for one in made.outline] == [
        ("Chương I. QUY ĐỊNH CHUNG", 1, 1),
        ("Điều 1. Phạm vi", 1, 2),
        ("Điều 2. Mức hỗ trợ", 2, 2),
    ]
    second = any_mill.pages(made.id)[1]
    assert second.text == "Điều 2. Mức hỗ trợ\nTheo số 12/TTr-ubnd."
    assert Image.open(io.BytesIO(any_mill.file(second.picture))).size == (1280, second.height)
    assert Image.open(io.BytesIO(any_mill.file(second.thumbnail))).width == 200
    assert not any_mill.rows(unfinished)
    assert not any_mill.rows(notice)


@pytest.mark.parametrize(
    ("content", "why"),
    [
        (b"", "empty"),
        (b"<!DOCTYPE html><html><body>x</body></html>", "web_page"),
        (b"MZ\x90\x00\x03\x00", "unknown_type"),
        (b"PK\x03\x04\x14\x00[Content_Types].xml", "damaged"),
        (b"%PDF-1.4 cut off", "damaged"),
    ],
)
def test_a_file_that_cannot_be_read_says_why(mill: Mill, content, why):
    made = mill.made(content, "báo cáo.docx")
    assert (made.state, said(made), made.pdf) == ("failed", [why], None)


@pytest.mark.slow
def test_a_password_opens_a_pdf_and_rests_nowhere(mill: Mill, caplog):
    made = mill.made(pdf_of(*LAW, password="chia-khoa"))
    assert said(made) == ["password"]
    assert said(mill.again(made.id, "khac")) == ["wrong_password"]
    assert mill.rows(unfinished)[0].password is None
    with write(mill.office) as connection:
        render_again(connection, mill.settings, made.id, "C1", "chia-khoa")
        render_again(connection, mill.settings, made.id, "C1")  # the form, sent twice
        with pytest.raises(UserError):
            render_again(connection, mill.settings, made.id, "C1", "x" * 256)
    assert mill.work() == 1
    made = mill.row(made.id)
    assert (made.state, said(made)) == ("ready", ["unlocked"])
    with pdfium.PdfDocument(mill.file(made.pdf)) as handed_out:
        assert len(handed_out) == 2
    assert not mill.traces("chia-khoa")
    assert "chia-khoa" not in caplog.text


@pytest.mark.slow
@needs("bubblewrap", "libreoffice")
def test_without_debians_parts_pdfs_work_and_scans_are_read_later(mill: Mill, monkeypatch):
    with monkeypatch.context() as bare:
        bare.setenv("PATH", "")
        assert lacking(JAIL, OCR) == [JAIL, OCR]
        made, word = mill.made(pdf_of(LAW[0], scan())), mill.made(docx_of("Tờ trình"))
    assert (made.state, said(made)) == ("ready", ["unread"])
    assert [page.text is None for page in mill.pages(made.id)] == [False, True]
    assert said(word) == ["part_missing"]
    assert word.remarks[0]["values"]["command"] == f"{JAIL.command} && {WRITER.command}"
    first = mill.pages(made.id)[0]
    assert said(mill.again(made.id)) == ["scan"]
    assert mill.pages(made.id)[0] == first
    assert PROSE[0] in mill.text(made.id)


@pytest.mark.long
def test_a_stamp_that_is_found_once_ocr_is_there_erases_the_scan(mill: Mill, monkeypatch):
    with monkeypatch.context() as bare:
        bare.setenv("PATH", "")
        made = mill.made(saved(stamped(scan(), "MẬT"), "JPEG"))
    assert (made.state, mill.again(made.id).state) == ("ready", "erased")


def test_an_erasure_just_after_the_job_has_begun_is_no_failure(any_mill: Mill, monkeypatch):
    def run(builder, _run=pipeline_jobs.RenditionBuilder.run):
        erase(any_mill.office, any_mill.settings, builder._id)
        _run(builder)

    monkeypatch.setattr(pipeline_jobs.RenditionBuilder, "run", run)
    assert any_mill.made(pdf_of(*LAW)).state == "erased"


@pytest.mark.long
def test_the_clerk_is_told_which_sheets_of_a_scan_are_blurred(mill: Mill):
    blurred = scan(PROSE * 4).filter(ImageFilter.GaussianBlur(5))
    made = mill.made(saved(scan(), "TIFF", save_all=True, append_images=[blurred]))
    assert said(made) == ["blurred", "scan"]
    assert [remark["values"] for remark in made.remarks] == [
        {"count": 1, "pages": "2"},
        {"count": 2},
    ]


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["PDF", "TIFF"])
def test_sheets_that_are_read_side_by_side_keep_their_order(mill: Mill, monkeypatch, kind):
    monkeypatch.setattr("os.sched_getaffinity", lambda _: {0, 1})
    first, *others = (scan([f"Báo cáo của năm {year}"]) for year in (2024, 2025, 2026))
    made = mill.made(saved(first, kind, save_all=True, append_images=others))
    assert [page.text[-4:] for page in mill.pages(made.id)] == ["2024", "2025", "2026"]


@pytest.mark.slow
def test_a_stamp_ends_the_reading_of_the_sheets_beside_it(mill: Mill, monkeypatch):
    monkeypatch.setattr("os.sched_getaffinity", lambda _: {0, 1})
    made = mill.made(pdf_of(scan(), stamped(scan(), "MẬT"), *[scan()] * 5))
    assert (made.state, mill.pages(made.id)) == ("erased", [])


@pytest.mark.slow
def test_a_long_file_lets_others_go_first(mill: Mill, monkeypatch):
    monkeypatch.setattr(pipeline_jobs, "TURN_SECONDS", 0)
    long, short = mill.start(pdf_of("1", "2", "3")), mill.start(pdf_of("một"))
    assert mill.work() == 3
    made = sorted([*mill.pages(long), *mill.pages(short)], key=lambda page: page.id)
    assert [page.text for page in made] == ["1", "một", "2", "3"]
    assert mill.row(long).state == "ready"


@pytest.mark.slow
@expects_error("is given up: jobs.worker_died")
def test_a_job_that_is_stopped_or_given_up_leaves_no_rendition_working(mill: Mill):
    rendition = mill.start(pdf_of("một"))
    with write(mill.office) as connection:
        queue.cancel(connection, RENDER, job := mill.rows(jobs)[0])
    assert (mill.row(rendition).state, said(mill.row(rendition))) == ("failed", ["stopped"])
    with write(mill.office) as connection:
        queue.resume(connection, job.id)
        connection.execute(jobs.update().values(attempts=RENDER.attempts))
    with write(mill.office) as connection:
        pipeline_jobs.reopen(connection, rendition)
    mill.work()
    assert said(mill.row(rendition)) == ["jobs.worker_died"]
    assert mill.again(rendition).state == "ready"


def test_a_child_that_hangs_is_ended(monkeypatch):
    monkeypatch.setattr(children, "SECONDS", 0)
    with TemporaryFile() as file, children.start_parser(file, file) as child:
        child._child.process.send_signal(signal.SIGSTOP)
        with pytest.raises(UserError, match="too_slow"):
            child.ask(bool, "unlock", "")


@pytest.mark.parametrize(
    ("how", "why"), [(signal.SIGSEGV, "crashed"), (signal.SIGTERM, "interrupted")]
)
def test_a_child_that_crashes_is_told_from_one_that_the_server_stops(how, why):
    with TemporaryFile() as file, children.start_parser(file, file) as child:
        child._child.process.send_signal(how)
        with pytest.raises(UserError, match=why):
            child.ask(bool, "unlock", "")


@pytest.mark.slow
@pytest.mark.no_cover
@pytest.mark.parametrize(
    "how", [signal.SIGKILL, pytest.param(signal.SIGTERM, marks=pytest.mark.long)]
)
def test_a_killed_worker_loses_no_page_and_makes_none_twice(mill: Mill, how):
    texts = [f"Trang {number}" for number in range(1, 61)]  # a worker ends a few more as it stops
    rendition, data = mill.start(pdf_of(*texts)), mill.settings.data_dir
    (data / LIVE_FILE).touch()
    command = [sys.executable, "-m", "nghitruong", "work", "--data", data]
    with subprocess.Popen(command, env=os.environ | {"NGHITRUONG_FILES_SPARE_MB": "0"}) as worker:
        try:
            deadline = time.monotonic() + PATIENCE
            while not mill.pages(rendition) and time.monotonic() < deadline:
                time.sleep(0.01)
        finally:
            worker.send_signal(how)
    before, halfway = mill.pages(rendition), mill.row(rendition)
    assert 0 < len(before) < len(texts)
    assert (halfway.state, halfway.pages, halfway.pdf) == ("working", len(texts), None)
    mill.hurry()
    mill.work()
    after = mill.pages(rendition)
    assert ([page.text for page in after], after[: len(before)]) == (texts, before)
    assert mill.row(rendition).state == "ready"

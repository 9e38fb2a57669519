"""A scan of 100 pages goes through the hub's worker, and through OCRmyPDF on the same cores.

OCRmyPDF has its fastest output: no PDF/A and no optimising. Both use the same tesseract. Errors
are counted against the text from which the scan was made.
"""

import os
import shutil
import subprocess
import sys
import time
import unicodedata
from pathlib import Path

import pypdfium2
from sqlalchemy import select

from bench.documents import PAGES, QUICK_SHARE, RENDER_SECONDS, hand_in
from bench.documents_made import scan_pdf, text_pdf
from bench.rounds import Unable
from bench.speech_scoring import compare
from office.kit.database.engine import open_office
from office.sessions.documents.tables import pages
from tests.hub.served import a_hub

BARS = {"x_ocrmypdf": 0.8, "more_errors": 0}


def measure(folder: Path, *, quick: bool) -> dict[str, object]:
    if not shutil.which("ocrmypdf"):
        raise Unable("OCRmyPDF is missing: sudo apt-get install ocrmypdf tesseract-ocr-vie")
    count = PAGES // QUICK_SHARE if quick else PAGES
    print(f"Reading {count} pages twice", file=sys.stderr)
    scan = scan_pdf(count)
    with pypdfium2.PdfDocument(text_pdf(count)) as typed:
        truth = [_words(page.get_textpage().get_text_bounded()) for page in typed]
    seconds, texts = _by_product(folder, scan)
    peer_seconds, peer_texts = _by_ocrmypdf(folder, scan)
    errors, peer_errors = _errors(truth, texts), _errors(truth, peer_texts[:count])
    return {
        "x_ocrmypdf": round(seconds / peer_seconds, 3),
        "more_errors": errors - peer_errors,
        "bars": BARS,
        "pages": count,
        "words": sum(map(len, truth)),
        "product_s": seconds,
        "product_errors": errors,
        "ocrmypdf_s": round(peer_seconds, 1),
        "ocrmypdf_errors": peer_errors,
    }


def _by_product(folder: Path, scan: bytes) -> tuple[float, list[str]]:
    with a_hub(folder / "data") as hub:
        hub.prepare()
        hub.start()
        assert hub.process is not None
        office = open_office(hub.data)
        try:
            _, watched = hand_in(hub, office, scan, hub.process.pid)
            with office.connect() as connection:
                texts = connection.scalars(select(pages.c.text).order_by(pages.c.number))
                return watched["scan_all_pages_s"], list(texts)
        finally:
            office.dispose()


def _by_ocrmypdf(folder: Path, scan: bytes) -> tuple[float, list[str]]:
    (folder / "scan.pdf").write_bytes(scan)
    command = ["ocrmypdf", "--quiet", "--language=vie", f"--jobs={len(os.sched_getaffinity(0))}"]
    command += ["--output-type=pdf", "--optimize=0", "--sidecar=read.txt", "scan.pdf", "read.pdf"]
    began = time.monotonic()
    subprocess.run(command, cwd=folder, check=True, timeout=RENDER_SECONDS)
    return time.monotonic() - began, (folder / "read.txt").read_text("utf-8").split("\f")


def _errors(truth: list[list[str]], texts: list[str]) -> int:
    pairs = zip(truth, texts, strict=True)
    return sum(compare(words, _words(text)).errors for words, text in pairs)


def _words(text: str) -> list[str]:
    return unicodedata.normalize("NFC", text).split()

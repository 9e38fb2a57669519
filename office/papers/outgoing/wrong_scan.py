"""Detects from its first page that a scan plainly belongs to another paper."""

import re
from io import BytesIO
from itertools import pairwise
from typing import IO

from sqlalchemy import select

from hub.errors import UserError
from office.kit.files.content import read_stored_file
from office.kit.files.tables import StoredUpload
from office.kit.jobs import Job
from office.kit.tabular.words import normalize_text
from office.papers.outgoing.operations import State
from office.papers.outgoing.store import find_paper
from office.papers.outgoing.tables import outgoing
from office.papers.registers import secrecy
from office.sessions.documents.pipeline import parts
from office.sessions.documents.rendering.messages import RenderedPage
from office.text.official.files import is_own_pdf

FEWEST_PAIRS = 40  # a page with fewer pairs of words says too little
LEAST_SHARED = 0.4  # letterhead and stock phrases are common to all papers
_NUMBER = re.compile(r"\bS[ốôo] ?:[ .…]*(\d+)[ .…]*/ ?(\S+)")


def screen_scan(job: Job, upload: StoredUpload, whole: IO[bytes], type: str) -> UserError | None:
    """Return an error if an upload is plainly the scan of another paper, or else None.

    It is compared by the number in its letterhead and by its words; one with too little legible
    text passes. A file that is stamped as secret or cut off raises UserError.
    """
    scan = _legible_text(secrecy.refuse_unfit(job, upload, whole, type))
    with job.office.connect() as connection:
        paper = find_paper(connection, upload.args["id"], outgoing.c.state == State.NUMBERED)
    if not (paper and upload.args.get("purpose")) or len(_pairs(scan)) < FEWEST_PAIRS:
        return None
    if number := _other_number(job, scan, paper.notation, paper.title):
        return UserError("outgoing.scan_of_other", number=number)
    printout = read_stored_file(job.settings, paper.pdf) if paper.pdf else b""
    if not is_own_pdf(printout):
        return None
    printed = _legible_text(secrecy.read_first_page(job, BytesIO(printout), "pdf"))
    if len(_pairs(printed)) >= FEWEST_PAIRS and _overlap(scan, printed) < LEAST_SHARED:
        return UserError("outgoing.scan_other_words")
    return None


def _other_number(job: Job, scan: str, notation: str, title: str) -> str:
    """Return the number in the letterhead, if the register has it for another paper."""
    if not (written := _NUMBER.search(scan)):
        return ""
    digits = written[1].zfill(2)
    number = normalize_text(f"{digits}/{written[2]}")
    if number == normalize_text(notation):
        return ""
    query = select(*outgoing.c["notation", "title"]).where(outgoing.c.notation.startswith(digits))
    with job.office.connect() as connection:
        for other in connection.execute(query).all():
            # Handwritten digits are often misread, so the title must fit as well as ours.
            fits = _overlap(scan, other.title) >= _overlap(scan, title)
            if fits and normalize_text(other.notation) == number:
                return str(other.notation)
    return ""


def _legible_text(page: RenderedPage) -> str:
    """Return a page's text, or "" if it is blurred or needs OCR that is not installed."""
    if page.blurred or (page.scanned and parts.lacking(parts.OCR)):
        return ""
    return " ".join(word.text for part in page.paragraphs for word in part)


def _pairs(text: str) -> set[tuple[str, str]]:
    return set(pairwise(normalize_text(text).split()))


def _overlap(first: str, second: str) -> float:
    """Return the share of the shorter text's word pairs that the other text has too."""
    fewer, more = sorted((_pairs(first), _pairs(second)), key=len)
    return len(fewer & more) / max(len(fewer), 1)

"""Draws the first page of every kind of paper: `python -m tests.releases.sheet FOLDER`.

It submits each kind from the released drafts, and needs Poppler.
"""

import io
import subprocess
import sys
from itertools import batched
from pathlib import Path
from tempfile import TemporaryDirectory

from PIL import Image, ImageDraw
from sqlalchemy import select

from office.casework.letters.tables import steps
from office.kit.files.content import read_stored_file
from tests.releases.papers_helpers import council_at
from tests.releases.writing import signing
from tests.releases.writing.kinds import list_kinds

WIDTH, HEIGHT, COLUMNS, ROWS = 660, 934, 3, 2


def pdf_of(office):
    """Return the PDF of the newest paper, or None for one that was only typed into the register."""
    row = office.paper(signing.newest_paper(office))
    if row.pdf:
        return read_stored_file(office.settings, row.pdf)
    with office.office.connect() as connection:
        step = connection.execute(select(steps).filter_by(paper=row.id)).first()
    return step and office.clerk.open(f"/office/letters/{step.letter}/papers/{step.id}/pdf").content


def first_pages(scratch):
    with council_at("draft", scratch) as office:
        for kind in list_kinds(office):
            kind.submit()
            if pdf := pdf_of(office):
                command = ["pdftoppm", "-png", "-singlefile", "-scale-to", str(HEIGHT), "-"]
                png = subprocess.run(command, input=pdf, capture_output=True, check=True).stdout
                page = Image.open(io.BytesIO(png))
                ImageDraw.Draw(page).text((8, 6), kind.name, "blue", font_size=18)
                yield page


def main(folder):
    with TemporaryDirectory() as scratch:
        pages = list(first_pages(Path(scratch)))
    folder.mkdir(parents=True, exist_ok=True)
    for number, batch in enumerate(batched(pages, COLUMNS * ROWS, strict=False), 1):
        sheet = Image.new("RGB", (COLUMNS * (WIDTH + 4), ROWS * (HEIGHT + 4)), "grey")
        for at, page in enumerate(batch):
            sheet.paste(page, (at % COLUMNS * (WIDTH + 4), at // COLUMNS * (HEIGHT + 4)))
        sheet.save(folder / f"papers-{number:02}.png")


if __name__ == "__main__":
    main(Path(sys.argv[1]))

"""A made-up workbook with the habits of a real one, for a visitor of the demonstration to try."""

import io
import json
from importlib.resources import files

NAME = "ky-hop-thu-40-ban-nhap.xlsx"


def sample_xlsx() -> bytes:
    """Return the workbook."""
    from openpyxl import Workbook  # workbooks load slowly

    book, saved = Workbook(write_only=True), io.BytesIO()
    for name, rows in json.loads((files(__package__) / "sample.json").read_bytes()).items():
        sheet = book.create_sheet(name)
        for row in rows:
            sheet.append(row)
    book.save(saved)
    return saved.getvalue()

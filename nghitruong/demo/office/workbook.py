"""The made-up workbook that the demonstration's import page offers."""

import io
import json

from nghitruong.demo.texts import read_text

NAME = "ky-hop-thu-40-ban-nhap.xlsx"


def sample_xlsx() -> bytes:
    """Return a made-up workbook with the habits of a real one."""
    from openpyxl import Workbook  # workbooks load slowly

    book, saved = Workbook(write_only=True), io.BytesIO()
    for name, rows in json.loads(read_text("office/workbook.json")).items():
        sheet = book.create_sheet(name)
        for row in rows:
            sheet.append(row)
    book.save(saved)
    return saved.getvalue()

"""What `test_identity.py` shares with other tests."""

import re
from html import unescape

from sqlalchemy import select

from db.tables import office
from office.kit.tabular.words import normalize_text
from tests.office.casework.letters.counter import (
    PATH,
)

TELLING = re.compile("xuyen|ngo quat|87650321|40188776655")
NAMING = "Bà Xuyến (KIEU THI XUYEN, 0987 650 321) ở số 77 ngõ Quạt báo có sai phạm."
LOOK = f"{PATH}/writers/1"


def tells(text: str) -> list[str]:
    return TELLING.findall(normalize_text(unescape(text)))


def written(backoffice) -> str:
    """Return every row of the office and every file of the store."""
    with backoffice.office.connect() as connection:
        rows = [it for one in office.tables.values() for it in connection.execute(select(one))]
    cells = [cell for row in rows for cell in row]
    cells += [it.read_bytes() for it in backoffice.doors.settings.files_dir.glob("*/*")]
    return " ".join(it.decode(errors="ignore") if type(it) is bytes else str(it) for it in cells)

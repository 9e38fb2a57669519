"""What `test_recount.py` shares with other tests."""

import pytest

from db import journal
from hub.record.boxes import Box
from hub.record.proof import verify_journal
from hub.record.replay import VerificationError
from tests.hub.record.records import written

type Rows = list[journal.Row]


def place(rows: Rows, name: str, which: int = 0) -> int:
    """Return where an event of this name stands."""
    return [n for n, row in enumerate(rows) if row.name == name][which]


def misfit(rows: Rows, boxes: dict[str, Box] | None = None) -> tuple[int, str]:
    with pytest.raises(VerificationError) as found:
        verify_journal(written(rows), boxes or {})
    return found.value.number, found.value.what

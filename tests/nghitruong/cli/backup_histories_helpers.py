"""What `test_backup_histories.py` shares with other tests."""

import io

import pytest

from tests.nghitruong.cli.office_backup_helpers import data as data
from tests.nghitruong.cli.typed import asked


def with_code(code, *arguments):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("sys.stdin", io.StringIO(f"{code}\n"))
        return asked(*arguments)

"""What `test_stored_names.py` shares with other tests."""

from db.engine import write
from office.casework.letters.jobs import MASK_NAMES
from office.kit.jobs.queue import run_now


def mask_names(backoffice):
    with write(backoffice.office) as connection:
        run_now(connection, MASK_NAMES)
    backoffice.work()

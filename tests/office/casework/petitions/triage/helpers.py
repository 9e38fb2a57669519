"""What `test_suggestions.py` shares with other tests."""

from datetime import date

from office.kit.derived_columns import derived_values
from office.kit.rights.tables import unit

SAID = {"received": date(2026, 11, 2), "source": "counter"}


def add_unit(tx, kind, name):
    row = {"kind": kind, "name": name, "first_day": None}
    return tx.insert(unit, **row, **derived_values(unit, row))

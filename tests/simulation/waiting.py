"""Faults that are known, and that a planned change removes. They do not fail a simulation.

Delete a line with the change that it names. A release must leave this list empty.
"""

import re

from tests.simulation.steps import Fault

# A pattern for the fault's title, and the change.
WAITING = {
    ),
}


def is_waiting(fault: Fault) -> bool:
    return any(re.match(pattern, fault.title) for pattern in WAITING)

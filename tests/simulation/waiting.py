"""Faults that are known, and that a planned change removes. They do not fail a simulation.

Delete a line with the change that it names. A release must leave this list empty.
"""

import re

from tests.simulation.steps import Fault

# A pattern for the fault's title, and the change.
WAITING = {
    r"dead link with a PIN: from .* to /(office|my/visits)": (
        "Delegates do their own work with card and PIN."
    ),
    r"dead link for the leaver: ": "Leaving ends what a person holds.",
    r"dead link for the unlisted delegate: ": "Rights are derived from today's posts and roster.",
    r"dead link( with a PIN)?: from a mail to /my/invitations/": (
        "Invitations are derived from today's posts."
    ),
    r"unseen work: a (task's report|request for time), of a closed account": (
        "Work without an owner goes to the head of its unit."
    ),
}


def is_waiting(fault: Fault) -> bool:
    return any(re.match(pattern, fault.title) for pattern in WAITING)

"""The code on a submission's receipt. It reveals nothing about the kind of submission.

A clerk reissues a lost code, which ends the earlier one.
"""

import re

from sqlalchemy import Connection

from hub.settings import Settings
from office.kit.tracking_codes import claimed_id, digits_in, id_in_code, make_code
from office.public.submissions.store import key_of
from office.text.privacy.reissues import count_reissues

PREFIX = "YK"  # ý kiến
TYPED_PREFIX = re.compile(r"\b[YÝV][ .]?K")  # a handwritten Y looks like a V


def code_of(settings: Settings, submission: int, reissued: int = 0) -> str:
    """Return a submission's code after it has been reissued so many times."""
    return make_code(key_of(settings), PREFIX, submission, reissued)


def current_code(connection: Connection, settings: Settings, submission: int) -> str:
    return code_of(settings, submission, count_reissues(connection, f"submission:{submission}"))


def submission_in(connection: Connection, settings: Settings, typed: str) -> int:
    """Return the submission that a code opens, however it was typed; 0 if it opens none."""
    digits = digits_in(typed, TYPED_PREFIX)
    reissued = count_reissues(connection, f"submission:{claimed_id(digits)}")
    return id_in_code(key_of(settings), digits, reissued)

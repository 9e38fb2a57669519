"""Makes and reads the code with which a citizen looks up their letter on the portal.

The code is printed on a slip for the citizen. Reissuing it makes the earlier code invalid.
"""

from sqlalchemy import Connection

from hub.settings import Settings
from office.casework.letters.identity import key_of
from office.kit.tracking_codes import claimed_id, id_in_code, make_code
from office.text.privacy.reissues import count_reissues


def code_of(settings: Settings, letter: int, reissued: int = 0) -> str:
    return make_code(key_of(settings), "ĐT", letter, reissued)


def current_code(connection: Connection, settings: Settings, letter: int) -> str:
    return code_of(settings, letter, count_reissues(connection, f"letter:{letter}"))


def letter_in(connection: Connection, settings: Settings, digits: str) -> int:
    """Return the letter that the digits of a code open; 0 if they open none."""
    reissued = count_reissues(connection, f"letter:{claimed_id(digits)}")
    return id_in_code(key_of(settings), digits, reissued)

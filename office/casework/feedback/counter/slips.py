"""What is printed on a slip: a reserved code, the slip's own number, a deadline and a QR code.

Anybody may know a code, so only the number shows that a slip is somebody's own. The reporter's key
never leaves the hub: a clerk who has seen a slip cannot act with it on the portal.
"""

import re
from datetime import date, datetime, time, timedelta
from hmac import compare_digest

from sqlalchemy import Connection, func, select

from hub.auth.keys import Key
from hub.auth.service import DAY
from hub.clock import localtime
from hub.meeting.base import SECOND
from hub.settings import Settings
from hub.web.links import qr_data_uri
from hub.web.requests import PageRequest
from office.casework.feedback import identity
from office.casework.feedback.counter.tables import codes
from office.casework.feedback.deadlines import CaseDeadlines
from office.casework.feedback.intake import KINDS, new_code
from office.casework.feedback.rules import format_code
from office.kit.formats import format_weekday
from office.kit.tabular.cells import format_value

BLOCK, MOST_UNUSED = 20, 200  # the latter for one person and day
DAYS_WITHOUT_NETWORK = 14


def key_of(seal: Key, code: str) -> str:
    """Return the reporter's key for a report taken at a counter, derived from its code."""
    return seal.digest("counter", code.encode()).hex()


def number_of(seal: Key, code: str) -> str:
    """Return the six secret digits on the slip with this code."""
    return f"{int.from_bytes(seal.digest('slip', code.encode())) % 10**6:06}"


def is_number(seal: Key, code: str, raw_value: str) -> bool:
    """Return whether a typed number is the one on the slip with this code."""
    digits = re.sub(r"[^0-9]", "", raw_value)
    return any(compare_digest(digits, number_of(key, code)) for key in seal.with_fallbacks)


def reserve(connection: Connection, person: str, now: int) -> str:
    code = new_code(connection, codes)
    connection.execute(codes.insert().values(code=code, person=person, at=now, sending=""))
    return code


def reserve_block(connection: Connection, person: str, now: int) -> list[str]:
    """Reserve a block of codes for work without a network, within the clerk's daily limit."""
    unused = (
        select(func.count(codes.c.id))
        .where(codes.c.at > now - DAY)
        .filter_by(person=person, sending="")
    )
    room = MOST_UNUSED - connection.execute(unused).scalar_one()
    return [reserve(connection, person, now) for _ in range(min(BLOCK, room))]


def slip_of(settings: Settings, code: str) -> dict[str, str]:
    number = number_of(identity.key_of(settings), code)
    qr = qr_data_uri(f"{settings.portal_url}/feedback/{code}")
    return {"code": code, "pairs": format_code(code), "number": format_code(number), "qr": qr}


def format_spoken_day(language: str, day: date) -> str:
    return format_weekday(language, day, 0)  # always with its year


def deadlines(request: PageRequest) -> list[tuple[int, dict[str, str]]]:
    """Return the deadlines by kind for each coming day, so that a browser can print slips offline.

    Each day is paired with its end, in a browser's milliseconds.
    """
    timing, zone, results = CaseDeadlines(request.db), localtime(request.now).tzinfo, []
    for day in (request.today + timedelta(offset) for offset in range(DAYS_WITHOUT_NETWORK)):
        ends = datetime.combine(day + timedelta(1), time(), zone).timestamp()
        dues = {
            kind: format_spoken_day(request.user.language, timing.due(day, kind).day)
            for kind in KINDS
        }
        dues["urgent"] = format_spoken_day(
            request.user.language, timing.due(day, "", urgent=True).day
        )
        results.append((int(ends) * 1000, dues | {"day": format_value(day)}))
    return results


def milliseconds(now: int) -> int:
    return now * 1000 // SECOND

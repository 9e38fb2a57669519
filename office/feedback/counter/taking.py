"""Turns a clerk's form into a case. Its slip may be printed already, so little is refused."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from msgspec import structs
from sqlalchemy import select

from hub.auth.doors import DAY
from hub.clock import hall_time
from hub.meeting.base import SECOND, Refused
from office.feedback import identity, records, routing
from office.feedback.counter import slips
from office.feedback.counter.rules import kind_in, village_in
from office.feedback.counter.tables import codes
from office.feedback.photos.keeping import keep
from office.feedback.receiving import KINDS, Report, receive, typed
from office.feedback.rules import OPEN, Channel, code_in
from office.feedback.tables import cases
from office.feedback.timing import Timing
from office.kit.changes import change
from office.kit.forms.fields import phone_number
from office.kit.tables.cells import tidy
from office.kit.written import id_in
from office.maps.reading import villages_of
from office.places.reading import gazetteer

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping

    from hub.auth.keys import Key
    from hub.web.asking import Ask
    from office.kit.changes import Change

LONGEST_LINE = 200
_SENDING = re.compile(r"[0-9a-f]{16,40}")


def line(ask: Ask, name: str) -> str:
    return tidy(typed(ask.form.get(name, ""))[:LONGEST_LINE])


def take(ask: Ask) -> tuple[RowMapping, Refused | None]:
    """Return the case, and what the clerk must know. The same sending gives the same case."""
    sending, settings = ask.form.get("key") or ask.form.get("ask", ""), ask.site.doors.settings
    if not _SENDING.fullmatch(sending):
        raise Refused("doors.form_expired")
    seal, (photos, trouble) = identity.key_of(settings), _photo(ask)
    with change(ask.site.office, ask.by, ask.now) as c:
        earlier = c.connection.scalar(select(codes.c.code).filter_by(sending=sending))
        code = earlier or _use_code(c, ask, seal, sending)
        if not (case := records.by_code(c.connection, code)):
            report = structs.replace(_report(ask, c.connection), photos=photos, code=code)
            case = receive(c, seal, structs.replace(report, key=slips.key_of(seal, code)))
            _date_back(c, case, ask.form.get("at", ""))
            _join(c, case["id"], code_in(ask.form.get("same", "")))
        case = records.read(c.connection, case["id"])
    other = ask.form.get("code", "") not in ("", code)
    return case, Refused("counter.other_code", code=code) if other else trouble


def _photo(ask: Ask) -> tuple[tuple[str, ...], Refused | None]:
    if not (ask.upload and ask.upload.name):
        return (), None
    try:
        return (keep(ask.site.office, ask.site.doors.settings, ask.upload.content, ask.now),), None
    except Refused:
        return (), Refused("counter.without_photo")


def _use_code(c: Change, ask: Ask, seal: Key, sending: str) -> str:
    """Take the slip's code if it is one of a block and unused, and else a new one."""
    code = code_in(ask.form.get("code", ""))
    free = c.connection.scalar(select(codes.c.id).filter_by(code=code, sending=""))
    if not (free and slips.is_number(seal, code, ask.form.get("number", ""))):
        code = slips.reserve(c.connection, c.by.actor, c.now)
    c.connection.execute(codes.update().filter_by(code=code).values(sending=sending))
    return code


def _report(ask: Ask, connection: Connection) -> Report:
    said, kind = ask.form.get("said", "").strip(), ask.form.get("kind", "")
    commune = gazetteer(connection).by_id.get(id_in(ask.form.get("commune", "")))
    if not said:
        raise Refused("counter.no_words")
    cue, reach = kind_in(said), line(ask, "phone")
    phone = phone_number(reach)
    villages = villages_of(connection, commune.id) if commune else []
    return Report(
        key="",
        kind=kind if kind in KINDS else cue.meaning if cue else "other",
        channel=Channel.TELEPHONE if ask.form.get("telephone") else Channel.COUNTER,
        commune=commune.id if commune else None,
        place=commune.title if commune else "",
        village=village_in(line(ask, "village"), villages),
        said=said,
        landmark=line(ask, "landmark"),
        # "Through the head of the village" is sealed like a name.
        contact=identity.Contact(phone=phone, name="" if phone else reach),
        consents=bool(ask.form.get("consents")),
    )


def _date_back(c: Change, case: RowMapping, taken: str) -> None:
    """The clock starts when the slip was printed, though never before its code was handed out."""
    if not re.fullmatch(r"[0-9]{13}", taken):
        return
    handed = c.connection.execute(select(codes.c.at).filter_by(code=case["code"])).scalar_one()
    earliest = max(handed, c.now - slips.DAYS_WITHOUT_NETWORK * DAY)
    at = min(c.now, max(earliest, int(taken) * SECOND // 1000))
    if (day := hall_time(at).date()) != case["received_on"]:
        due = Timing(c.connection).due(day, case["kind"], urgent=case["urgent"]).day
        records.amend(c, case["id"], received_at=at, received_on=day, first_due=due, due=due)


def _join(c: Change, case: int, code: str) -> None:
    """The slip's code then leads to the other case. If that has ended, this one stands alone."""
    found = select(cases.c.id).where(cases.c.code == code, cases.c.public, cases.c.state.in_(OPEN))
    if main := c.connection.scalar(found):
        routing.merge(c, case, main)

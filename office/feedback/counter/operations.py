"""Turns a clerk's form into a case. Its slip may be printed already, so little is refused."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from msgspec import structs
from sqlalchemy import select

from hub.auth.service import DAY
from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.web.typed_text import within
from office.feedback import dispatch, identity, store
from office.feedback.counter import slips
from office.feedback.counter.rules import kind_in, village_in
from office.feedback.counter.tables import codes
from office.feedback.deadlines import Timing
from office.feedback.intake import KINDS, Report, clean_input, receive
from office.feedback.photos.storage import store_photo
from office.feedback.rules import OPEN, Channel, code_in
from office.feedback.tables import cases
from office.kit.changes import change
from office.kit.formats import parse_id
from office.kit.forms.fields import normalize_phone
from office.kit.tables.cells import tidy
from office.maps.queries import villages_of
from office.places.queries import gazetteer
from office.privacy.detection import flagged_kinds

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping

    from hub.auth.keys import Key
    from hub.web.requests import PageRequest
    from office.kit.changes import Change

LONGEST_LINE = 200
_SENDING = re.compile(r"[0-9a-f]{16,40}")


def line(request: PageRequest, name: str) -> str:
    return within(tidy(clean_input(request.form.get(name, ""))), LONGEST_LINE)


def take(request: PageRequest) -> tuple[RowMapping, UserError | None]:
    """Return the case, and what the clerk must know. The same sending gives the same case."""
    sending, settings = (
        request.form.get("key") or request.form.get("ask", ""),
        request.site.auth.settings,
    )
    if not _SENDING.fullmatch(sending):
        raise UserError("doors.form_expired")
    seal, (photos, trouble) = identity.key_of(settings), _photo(request)
    with change(request.site.office, request.acting_user, request.now) as tx:
        earlier = tx.connection.scalar(select(codes.c.code).filter_by(sending=sending))
        code = earlier or _use_code(tx, request, seal, sending)
        if not (case := store.by_code(tx.connection, code)):
            report = structs.replace(_report(request, tx.connection), photos=photos, code=code)
            case = receive(tx, seal, structs.replace(report, key=slips.key_of(seal, code)))
            _date_back(tx, case, request.form.get("at", ""))
            _join(tx, case["id"], code_in(request.form.get("same", "")))
        case = store.read(tx.connection, case["id"])
    other = request.form.get("code", "") not in ("", code)
    return case, UserError("counter.other_code", code=code) if other else trouble


def _photo(request: PageRequest) -> tuple[tuple[str, ...], UserError | None]:
    if not (request.upload and request.upload.name):
        return (), None
    try:
        return (
            store_photo(
                request.site.office, request.site.auth.settings, request.upload.content, request.now
            ),
        ), None
    except UserError:
        return (), UserError("counter.without_photo")


def _use_code(tx: Change, request: PageRequest, seal: Key, sending: str) -> str:
    """Take the slip's code if it is one of a block and unused, and else a new one."""
    code = code_in(request.form.get("code", ""))
    free = tx.connection.scalar(select(codes.c.id).filter_by(code=code, sending=""))
    if not (free and slips.is_number(seal, code, request.form.get("number", ""))):
        code = slips.reserve(tx.connection, tx.by.actor, tx.now)
    tx.connection.execute(codes.update().filter_by(code=code).values(sending=sending))
    return code


def _report(request: PageRequest, connection: Connection) -> Report:
    text, kind = request.form.get("said", "").strip(), request.form.get("kind", "")
    commune = gazetteer(connection).by_id.get(parse_id(request.form.get("commune", "")))
    if not text:
        raise UserError("counter.no_words")
    cue, reach = kind_in(text), line(request, "phone")
    phone = normalize_phone(reach)
    villages = villages_of(connection, commune.id) if commune else []
    village, landmark = village_in(line(request, "village"), villages), line(request, "landmark")
    if village not in villages and flagged_kinds([village]):  # leaders read it before screening
        village, landmark = "", ", ".join(filter(None, (landmark, village)))
    return Report(
        key="",
        kind=kind if kind in KINDS else cue.meaning if cue else "other",
        channel=Channel.TELEPHONE if request.form.get("telephone") else Channel.COUNTER,
        commune=commune.id if commune else None,
        place=commune.title if commune else "",
        village=village,
        said=text,
        landmark=landmark,
        # "Through the head of the village" is sealed like a name.
        contact=identity.Contact(phone=phone, name="" if phone else reach),
        consents=bool(request.form.get("consents")),
    )


def _date_back(tx: Change, case: RowMapping, taken: str) -> None:
    """The clock starts when the slip was printed, though never before its code was handed out."""
    if not re.fullmatch(r"[0-9]{13}", taken):
        return
    handed = tx.connection.execute(select(codes.c.at).filter_by(code=case["code"])).scalar_one()
    earliest = max(handed, tx.now - slips.DAYS_WITHOUT_NETWORK * DAY)
    at = min(tx.now, max(earliest, int(taken) * SECOND // 1000))
    if (day := localtime(at).date()) != case["received_on"]:
        due = Timing(tx.connection).due(day, case["kind"], urgent=case["urgent"]).day
        store.amend(tx, case["id"], received_at=at, received_on=day, first_due=due, due=due)


def _join(tx: Change, case: int, code: str) -> None:
    """The slip's code then leads to the other case. If that has ended, this one stands alone."""
    query = select(cases.c.id).where(cases.c.code == code, cases.c.public, cases.c.state.in_(OPEN))
    if main := tx.connection.scalar(query):
        dispatch.merge(tx, case, main)

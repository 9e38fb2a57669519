"""A small council with its session ahead, a real mail server, and readers of what it gets."""

import io
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from email import message_from_bytes, policy
from email.message import EmailMessage
from queue import Queue
from typing import Any

import docx
import vobject
from aiosmtpd.controller import Controller
from docx.oxml.ns import qn
from sqlalchemy import Engine

from hub.auth.audit import ActingUser
from hub.meeting.base import SECOND
from hub.meeting.kinds import ItemKind
from hub.meeting.rules.day_count import HALL_ZONE
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Item, Session, Sitting
from office.kit.changes import change
from office.sessions.members.addresses import keep_address
from tests.hub.meeting.sentences import items, people, plan
from tests.support.pace import PATIENCE
from tests.support.ports import free_port

BY = ActingUser("C1", "")
SECRET = "Phương án phòng thủ"
SIX = {f"A{number}" for number in range(1, 7)}


def at(time: str) -> int:
    return int(datetime.fromisoformat(f"2026-{time}+07:00").timestamp()) * SECOND


def council(day: str = "2026-12-08") -> Plan:
    """Return six delegates, of whom A1 to A3 lead, and six items; the last is for paper only."""
    more = (
        Item(id="5", title="Báo cáo ngân sách", kind=ItemKind.REPORT, sitting="B2"),
        Item(id="6", title=SECRET, presenter="Bộ Chỉ huy", sitting="B2"),
    )
    return plan(
        session=Session(name="Kỳ họp thứ 31", council="HĐND tỉnh", venue="Số 1, Trầm Hương"),
        sittings=(
            Sitting(id="B1", title="Sáng", starts=f"{day}T08:00", ends=f"{day}T11:30"),
            Sitting(id="B2", title="Chiều", starts=f"{day}T14:00", ends=f"{day}T17:00"),
        ),
        items=(*items(), *more),
        people=tuple(one for one in people() if one.id in {*SIX, "C1", "S1", "admin"}),
    )


def give_addresses(office: Engine, *who: str) -> None:
    with change(office, BY, 1) as tx:
        for person in who:
            keep_address(tx, person, f"{person.lower()}@example.test", "vi")


class Postbox:
    """Takes every mail, except for the mailboxes in `refusing`."""

    def __init__(self) -> None:
        self.port, self.refusing = free_port(), dict[str, str]()
        self.mails: Queue[EmailMessage] = Queue()

    @property
    def settings(self) -> dict[str, object]:
        server = {"smtp_host": "127.0.0.1", "smtp_port": self.port, "smtp_security": "none"}
        return {**server, "smtp_from": "vp@example.test"}

    @contextmanager
    def listening(self) -> Iterator[None]:
        server = Controller(self, "127.0.0.1", self.port, server_hostname="m", ready_timeout=30)
        server.start()
        try:
            yield
        finally:
            server.stop()

    async def handle_DATA(self, server, session, envelope) -> str:
        if answer := self.refusing.get(envelope.rcpt_tos[0].partition("@")[0].upper()):
            return answer
        self.mails.put(message_from_bytes(envelope.content, policy=policy.default))
        return "250 OK"

    def take(self, count: int | None = None) -> dict[str, EmailMessage]:
        """Return what has come, or wait for so many; by person, none of whom may have two."""
        wanted = self.mails.qsize() if count is None else count
        mails = [self.mails.get(timeout=PATIENCE) for _ in range(wanted)]
        found = {mail["To"].partition("@")[0].upper(): mail for mail in mails}
        assert len(found) == len(mails)
        return found


def enclosed(mail: EmailMessage, suffix: str) -> bytes:
    (part,) = (one for one in mail.iter_attachments() if one.get_filename().endswith(suffix))
    return part.get_payload(decode=True)


def invitation_in(mail: EmailMessage) -> dict[str, Any]:
    """Read the event with vobject, and check the structure that Outlook asks for (MS-STANOICAL)."""
    (part,) = (one for one in mail.walk() if one.get_content_type() == "text/calendar")
    body = mail.get_payload(0) if mail.get_content_subtype() == "mixed" else mail
    assert body.get_content_type() == "multipart/alternative"
    assert list(body.iter_parts()) == [mail.get_body(("plain",)), part]
    assert part["Content-Disposition"] is None
    calendar = vobject.readOne(part.get_content(), validate=True)
    (event,) = calendar.vevent_list
    assert part.get_param("method") == calendar.method.value
    assert event.organizer.value == f"mailto:{mail['From'].addresses[0].addr_spec}"
    assert event.attendee.value == f"mailto:{mail['To']}"
    values = {line.name: line.value for line in event.lines()}
    for name in ("DTSTART", "DTEND"):
        time = values[name]
        values[name] = (
            f"{time.astimezone(HALL_ZONE):%m-%d %H:%M}" if isinstance(time, datetime) else time
        )
    return values | {"METHOD": calendar.method.value}


def words_of(content: bytes) -> str:
    """Return the body of a DOCX, a paragraph a line."""
    paragraphs = docx.Document(io.BytesIO(content)).element.iter(qn("w:p"))
    return "\n".join(paragraph.text for paragraph in paragraphs)

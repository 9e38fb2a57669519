"""A notice in the outgoing register: it takes its number there, or brings a typed one."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import LANGUAGES, text
from office.outgoing import flow
from office.outgoing.sending import Delivery, deliveries_of, note_delivery
from office.outgoing.series import SUMMONS
from office.outgoing.tables import outgoing
from office.registers.notation import tidy_notation

if TYPE_CHECKING:
    from datetime import date

    from office.convening.rules import Summons
    from office.kit.changes import Change

SUBJECT = "convening:"


def enter(c: Change, session: int, summons: Summons) -> int:
    """Return the notice's row that waits for a number, made now if there is none."""
    subject = f"{SUBJECT}{session}"
    facts = {"title": summons.session, "signer": summons.details.signer}
    waiting = select(outgoing).filter_by(subject=subject, state=flow.State.ENTERED)
    if row := c.connection.execute(waiting).first():
        flow.amend(c, row, **facts)
        return int(row.id)
    own = {"subject": subject, "link": f"/office/sessions/{session}/convening", "series": SUMMONS}
    to = [text(LANGUAGES[0], "convening.addressees")]
    return flow.enter(c, {**own, **facts, "recipients": to}, c.by.actor)


def record_sending(c: Change, session: int, summons: Summons, today: date) -> None:
    """Note in the register that a notice goes out. One without a number waits there for it."""
    notation = tidy_notation(summons.details.number)
    own = select(outgoing.c.id).filter_by(subject=f"{SUBJECT}{session}", state=flow.State.ISSUED)
    paper = c.connection.scalar(own.filter_by(notation=notation))
    if paper is None:
        paper = enter(c, session, summons)
        if not notation:
            return
        flow.issue_as_written(c, paper, notation, summons.details.day)
    for one in deliveries_of(c.connection, [paper])[paper][:1]:
        if one.state == Delivery.UNSENT:
            note_delivery(c, one, Delivery.SENT, today, "")

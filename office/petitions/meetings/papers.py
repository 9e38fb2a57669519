"""The invitation, the minutes and the calendar file of a meeting, as it stands now."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from msgspec import Struct
from sqlalchemy import select

from hub.catalogue import text
from hub.meeting.base import NotFound
from office.kit.changes import version
from office.kit.download import download, make_file
from office.kit.ical import Appointment, build_calendar
from office.kit.rendering import paper_mark
from office.kit.search.sources import joined
from office.official.document import Official, Paragraph, Signer, Style
from office.official.files import MAKERS
from office.official.texts import dated
from office.outgoing import operations
from office.outgoing.series import own_series
from office.outgoing.tables import outgoing
from office.petitions.meetings import lines, store
from office.petitions.meetings.rules import Stage
from office.petitions.tables import meetings

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.settings import Settings
    from hub.web.requests import PageRequest
    from hub.web.users import Site
    from office.kit.changes import Change

INVITATION, MINUTES, CALENDAR = "giay-moi", "bien-ban", "lich.ics"


class Sender(Struct, frozen=True):
    """The council, and what its papers say if they are no real ones."""

    council: str
    mark: str


def sender_of(site: Site) -> Sender:
    return Sender(site.council(), paper_mark(site.at_hand(), site.auth.settings.language))


def as_download(
    request: PageRequest, row: Row[Any], kinds: tuple[str, ...] = (INVITATION, MINUTES)
) -> Response:
    """Answer with the file that the address names."""
    settings, sender, name = (
        request.site.auth.settings,
        sender_of(request.site),
        request.path["file"],
    )
    kind, _, ending = name.partition(".")
    with request.site.office.connect() as connection:
        if name == CALENDAR:
            return download(request, calendar(connection, settings, sender, row, request.now), name)
        if kind not in kinds or ending not in MAKERS:
            raise NotFound
        make = invitation if kind == INVITATION else minutes
        paper = make(connection, settings.language, sender, row, request.now)
    return download(
        request, make_file(MAKERS[ending], paper), f"{kind}-{row.day:%d-%m-%Y}.{ending}"
    )


def calendar(
    connection: Connection,
    settings: Settings,
    sender: Sender,
    row: Row[Any],
    now: int,
    *,
    dropped: bool = False,
    attendee: str = "",
) -> bytes:
    origin, language = settings.public_origins[0], settings.language
    event = Appointment(
        uid=f"voter-meeting-{row.id}@{urlsplit(origin).hostname}",
        sequence=version(connection, meetings, row.id),
        changed_at=now,
        summary=joined(sender.mark, store.title_of(language, row)),
        starts=f"{row.day}T{row.hour}",
        ends=store.ends_of(row),
        place=store.venue_of(language, row),
        link=origin + store.OWN,  # the way into an online meeting stays behind the sign-in
        cancelled=dropped or row.state == Stage.CANCELLED,
        tentative=bool(row.commune) and row.state in (Stage.PLANNED, Stage.DECLINED),
    )
    return build_calendar("Voter meetings", [event], settings.smtp_from, attendee=attendee)


def registered(connection: Connection, meeting: int) -> Row[Any] | None:
    """Return the invitation's row in the outgoing register: numbered, or waiting for a number."""
    alive = outgoing.c.state.in_((operations.State.ENTERED, *operations.STANDING))
    query = select(outgoing).filter_by(subject=subject_of(meeting)).where(alive)
    return connection.execute(query).first()


def register(tx: Change, language: str, row: Row[Any]) -> None:
    if registered(tx.connection, row.id) is None:
        paper = {
            "subject": subject_of(row.id),
            "series": own_series("invitation"),
            "title": f"{store.title_of(language, row)}, {row.day:%d/%m/%Y}",
            "link": f"{store.PATH}/{row.id}",
            "recipients": _addressees(language, row),
        }
        operations.enter(tx, paper, tx.by.actor)


def invitation(
    connection: Connection, language: str, sender: Sender, row: Row[Any], now: int
) -> Official:
    t, paper = partial(text, language), registered(connection, row.id)
    off = t("meetings.look_cancelled") if row.state == Stage.CANCELLED else ""
    opening = t("meetings.paper_invites", to="; ".join(_addressees(language, row)))
    body = (opening, *facts(language, row), *row.note.splitlines(), t("meetings.paper_closing"))
    return Official(
        kind=t("meetings.invitation").upper(),
        title=store.title_of(language, row),
        council=sender.council,
        blocks=tuple(map(Paragraph, filter(None, body))),
        signers=(Signer("signer", t("meetings.paper_signer"), paper.signer if paper else ""),),
        recipients=tuple(t("meetings.paper_recipients").splitlines()),
        number=paper.notation if paper else "",
        day=paper.day.isoformat() if paper and paper.day else "",
        mark=joined(sender.mark, off),
        made_at=now,
        language=language,
    )


def minutes(
    connection: Connection, language: str, sender: Sender, row: Row[Any], now: int
) -> Official:
    t = partial(text, language)
    draft = "" if row.state == Stage.HELD else t("paperwork.draft")
    return Official(
        kind=t("meetings.minutes").upper(),
        title=store.title_of(language, row),
        council=sender.council,
        blocks=tuple(_minuted(language, row, lines.spoken_at(connection, row.id))),
        signers=(
            Signer("secretary", t("meetings.paper_secretary"), ""),
            Signer("chair", t("meetings.paper_chair"), ""),
        ),
        day=row.day.isoformat(),
        mark=joined(sender.mark, draft),
        made_at=now,
        language=language,
    )


def _minuted(language: str, row: Row[Any], rows: list[Row[Any]]) -> Iterator[Paragraph]:
    t, blank = partial(text, language), "……"
    yield Paragraph(t("meetings.paper_part_when"), Style.PART)
    yield from map(Paragraph, facts(language, row, link=False))
    yield Paragraph(t("meetings.paper_part_who"), Style.PART)
    yield Paragraph(f"{t('meetings.delegates')}: {row.delegates or row.group or blank}.")
    yield Paragraph(f"{t('meetings.voters')}: {blank if row.voters is None else row.voters}.")
    yield Paragraph(t("meetings.paper_part_said"), Style.PART)
    for number, entry in enumerate(rows, 1):
        yield from map(Paragraph, f"{number}. {entry.text} ({entry.code})".splitlines())
    yield Paragraph(t("meetings.paper_sum", count=len(rows)))
    yield Paragraph(t("meetings.paper_end"))


def facts(language: str, row: Row[Any], *, link: bool = True) -> list[str]:
    """Return when, where and in which round, a line each."""
    t = partial(text, language)
    when = t("meetings.paper_when", hour=store.hours_of(row), day=dated(row.day, language))
    pairs = (
        ("meetings.time", when),
        ("meetings.venue", store.venue_of(language, row)),
        ("meetings.round", row.round),
        ("meetings.link", row.link if link else ""),
    )
    return [f"{t(label)}: {value}" for label, value in pairs if value]


def _addressees(language: str, row: Row[Any]) -> list[str]:
    hosts = [text(language, "meetings.paper_hosts", place=row.place)] if row.commune else []
    return [row.group or text(language, "convening.addressees"), *hosts]


def subject_of(meeting: int) -> str:
    return f"voter-meeting:{meeting}"

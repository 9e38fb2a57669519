"""The invitation, the minutes and the calendar file of a meeting, as it stands now."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from msgspec import Struct
from msgspec.structs import replace

from hub.catalogue import LANGUAGES, text
from hub.errors import NotFound
from office.kit.changes import version
from office.kit.download import download, make_file
from office.kit.formats import parse_id
from office.kit.ical import Appointment, build_calendar
from office.kit.rendering import paper_mark
from office.kit.rights import actor_of, may
from office.kit.search.sources import joined
from office.official.document import Official, Paragraph, Signer, Style
from office.official.files import MAKERS
from office.official.finishing import finish
from office.official.texts import dated
from office.outgoing import operations
from office.paperwork.drafts import FACTS_HERE, Draft, own_issuer, own_leaders, say
from office.paperwork.paper import build_paper, paper_in_force
from office.paperwork.store import last_signer
from office.petitions.meetings import lines, store
from office.petitions.meetings.rules import Stage
from office.petitions.permissions import KEEP, READ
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
SUBJECT = "voter-meeting"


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
        if kind == INVITATION:
            paper = invitation(connection, sender, row, request.now)
        else:
            paper = minutes(connection, settings.language, sender, row, request.now)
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


def register(tx: Change, row: Row[Any]) -> None:
    """Enter the invitation only for its number, as the meeting's page once offered."""
    draft = invitation_draft(row)
    paper = build_paper(tx.connection, subject_of(row.id), draft, "")
    if not paper.locked:
        own = {"subject": paper.subject, "series": paper.series, "link": draft.parent[1]}
        words = {"title": paper.title, "recipients": list(paper.recipients)}
        operations.enter(tx, own | words, tx.by.actor)


def load_invitation(request: PageRequest, key: str) -> Draft | None:
    with request.site.office.connect() as connection:
        rows = store.where(connection, meetings.c.id == parse_id(key))
    actor = actor_of(request)
    if not (rows and key == str(rows[0].id) and may(actor, READ, rows[0])):
        return None
    return invitation_draft(rows[0], may_edit=may(actor, KEEP, rows[0]))


def invitation_draft(row: Row[Any], *, may_edit: bool = False) -> Draft:
    title = store.title_of(LANGUAGES[0], row)
    hosts = [say("meetings.paper_hosts", place=row.place)] if row.commune else []
    to = (row.group or say("convening.addressees"), *hosts)
    opening = say("meetings.paper_invites", to="; ".join(to))
    cancelled = "meetings.look_cancelled" if row.state == Stage.CANCELLED else ""
    return Draft(
        type="invitation",
        title=f"{title}, {row.day:%d/%m/%Y}",
        issuer=own_issuer(),
        signed_for=(own_leaders(),),
        facts="\n".join((*facts(LANGUAGES[0], row), *row.note.splitlines())),
        text="\n".join((opening, FACTS_HERE, say("meetings.paper_closing"))),
        recipients=to,
        parent=(title, f"{store.PATH}/{row.id}"),
        may_edit=may_edit,
        lacks=cancelled,
        obsolete=cancelled,
    )


def invitation(connection: Connection, sender: Sender, row: Row[Any], now: int) -> Official:
    """Return the delegates' copy. It loses its number when the meeting outdates the signed one."""
    draft = invitation_draft(row)
    paper = paper_in_force(connection, subject_of(row.id), draft, sender.council).up_to_date()
    edition = paper.edition if paper.locked else None
    unsigned = Signer("signer", say("meetings.paper_signer"), edition.signer if edition else "")
    return replace(
        finish(paper.official),
        signers=((edition and last_signer(connection, edition)) or unsigned,),
        number=edition.notation if edition else "",
        day=edition.day.isoformat() if edition and edition.day else "",
        mark=joined(sender.mark, draft.lacks and say(draft.lacks)),
        made_at=now,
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


def subject_of(meeting: int) -> str:
    return f"{SUBJECT}:{meeting}"

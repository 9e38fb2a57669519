"""The invitation, the minutes and the calendar file of a meeting, as it stands now."""

from collections.abc import Iterator
from functools import partial

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Connection
from starlette.responses import Response

from hub.catalogue import LANGUAGES, text
from hub.errors import NotFound
from hub.settings import Settings
from hub.web.requests import PageRequest
from hub.web.users import Site
from office.casework.petitions.meetings import lines, store
from office.casework.petitions.meetings.rules import Stage
from office.casework.petitions.meetings.store import MeetingWithGroup
from office.casework.petitions.permissions import KEEP, READ
from office.casework.petitions.tables import Petition, VoterMeeting, meetings
from office.kit.calendar_ids import CalendarIds
from office.kit.changes import version
from office.kit.download import download, make_file
from office.kit.formats import parse_id
from office.kit.ical import Appointment, build_calendar
from office.kit.rendering import paper_mark
from office.kit.rights import actor_of, may
from office.kit.search.sources import joined
from office.papers.paperwork.drafts import FACTS_HERE, PaperDraft, own_issuer, own_leaders, say
from office.papers.paperwork.paper import paper_in_force
from office.papers.paperwork.store import last_signer
from office.text.official.document import Official, Paragraph, Signer, Style
from office.text.official.files import MAKERS
from office.text.official.finishing import finish
from office.text.official.texts import dated

INVITATION, MINUTES, CALENDAR = "giay-moi", "bien-ban", "lich.ics"
SUBJECT = "voter-meeting"


class Sender(Struct, frozen=True):
    """The council's name, and the mark that its papers carry in a rehearsal or demonstration."""

    council: str
    mark: str


def sender_of(site: Site) -> Sender:
    return Sender(site.council(), paper_mark(site.at_hand(), site.auth.settings.language))


def as_download(
    request: PageRequest, meeting: MeetingWithGroup, kinds: tuple[str, ...] = (INVITATION, MINUTES)
) -> Response:
    settings, sender, name = (
        request.site.auth.settings,
        sender_of(request.site),
        request.path["file"],
    )
    kind, _, ending = name.partition(".")
    if name == CALENDAR:
        return download(request, calendar(request.db, settings, sender, meeting, request.now), name)
    if kind not in kinds or ending not in MAKERS:
        raise NotFound
    if kind == INVITATION:
        paper = invitation(request.db, sender, meeting, request.now)
    else:
        paper = minutes(request.db, settings.language, sender, meeting, request.now)
    return download(
        request, make_file(MAKERS[ending], paper), f"{kind}-{meeting.day:%d-%m-%Y}.{ending}"
    )


def calendar(
    connection: Connection,
    settings: Settings,
    sender: Sender,
    meeting: VoterMeeting,
    now: int,
    *,
    dropped: bool = False,
    attendee: str = "",
) -> bytes:
    """Return the meeting as an iCalendar file. For a `dropped` delegate it is cancelled."""
    origin, language = settings.public_origins[0], settings.language
    event = Appointment(
        uid=CalendarIds(connection, settings).of(f"voter-meeting-{meeting.id}"),
        sequence=version(connection, meetings, meeting.id),
        changed_at=now,
        summary=joined(sender.mark, store.title_of(language, meeting)),
        starts=f"{meeting.day}T{meeting.hour}",
        ends=store.ends_of(meeting),
        place=store.venue_of(language, meeting),
        link=origin + store.OWN,  # the way into an online meeting stays behind the sign-in
        cancelled=dropped or meeting.state == Stage.CANCELLED,
        tentative=bool(meeting.commune) and meeting.state in (Stage.PLANNED, Stage.DECLINED),
    )
    return build_calendar("Voter meetings", [event], settings.smtp_from, attendee=attendee)


def load_invitation(request: PageRequest, key: str) -> PaperDraft | None:
    rows = store.list_meetings(request.db, meetings.c.id == parse_id(key))
    actor = actor_of(request)
    if not (rows and key == str(rows[0].id) and may(actor, READ, rows[0])):
        return None
    return invitation_draft(rows[0], may_edit=may(actor, KEEP, rows[0]))


def invitation_draft(meeting: MeetingWithGroup, *, may_edit: bool = False) -> PaperDraft:
    title = store.title_of(LANGUAGES[0], meeting)
    hosts = [say("meetings.paper_hosts", place=meeting.place)] if meeting.commune else []
    to = (meeting.group or say("convening.addressees"), *hosts)
    opening = say("meetings.paper_invites", to="; ".join(to))
    cancelled = "meetings.look_cancelled" if meeting.state == Stage.CANCELLED else ""
    return PaperDraft(
        type="invitation",
        title=f"{title}, {meeting.day:%d/%m/%Y}",
        issuer=own_issuer(),
        signed_for=(own_leaders(),),
        facts="\n".join((*facts(LANGUAGES[0], meeting), *meeting.note.splitlines())),
        text="\n".join((opening, FACTS_HERE, say("meetings.paper_closing"))),
        recipients=to,
        parent=(title, f"{store.PATH}/{meeting.id}"),
        may_edit=may_edit,
        lacks=cancelled,
        obsolete=cancelled,
    )


def invitation(
    connection: Connection, sender: Sender, meeting: MeetingWithGroup, now: int
) -> Official:
    """Return the delegates' copy of the invitation.

    It has no number if the meeting has changed since the invitation was signed.
    """
    draft = invitation_draft(meeting)
    paper = paper_in_force(connection, subject_of(meeting.id), draft, sender.council).up_to_date()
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
    connection: Connection, language: str, sender: Sender, meeting: MeetingWithGroup, now: int
) -> Official:
    """Return a meeting's minutes. They are marked as a draft until it is held."""
    t = partial(text, language)
    draft = "" if meeting.state == Stage.HELD else t("paperwork.draft")
    return Official(
        kind=t("meetings.minutes").upper(),
        title=store.title_of(language, meeting),
        council=sender.council,
        blocks=tuple(
            _minutes_paragraphs(language, meeting, lines.list_raised_at(connection, meeting.id))
        ),
        signers=(
            Signer("secretary", t("meetings.paper_secretary"), ""),
            Signer("chair", t("meetings.paper_chair"), ""),
        ),
        day=meeting.day.isoformat(),
        mark=joined(sender.mark, draft),
        made_at=now,
        language=language,
    )


def _minutes_paragraphs(
    language: str, meeting: MeetingWithGroup, raised: list[Petition]
) -> Iterator[Paragraph]:
    t, blank = partial(text, language), "……"
    yield Paragraph(t("meetings.paper_part_when"), Style.PART)
    yield from map(Paragraph, facts(language, meeting, link=False))
    yield Paragraph(t("meetings.paper_part_who"), Style.PART)
    yield Paragraph(f"{t('meetings.delegates')}: {meeting.delegates or meeting.group or blank}.")
    yield Paragraph(
        f"{t('meetings.voters')}: {blank if meeting.voters is None else meeting.voters}."
    )
    yield Paragraph(t("meetings.paper_part_said"), Style.PART)
    for number, entry in enumerate(raised, 1):
        yield from map(Paragraph, f"{number}. {entry.text} ({entry.code})".splitlines())
    yield Paragraph(t("meetings.paper_sum", count=len(raised)))
    yield Paragraph(t("meetings.paper_end"))


def facts(language: str, meeting: VoterMeeting, *, link: bool = True) -> list[str]:
    """Return when, where and in which round, a line each."""
    t = partial(text, language)
    when = t("meetings.paper_when", hour=store.hours_of(meeting), day=dated(meeting.day, language))
    pairs = (
        ("meetings.time", when),
        ("meetings.venue", store.venue_of(language, meeting)),
        ("meetings.round", meeting.round),
        ("meetings.link", meeting.link if link else ""),
    )
    return [f"{t(label)}: {value}" for label, value in pairs if value]


def subject_of(meeting: int) -> str:
    return f"{SUBJECT}:{meeting}"

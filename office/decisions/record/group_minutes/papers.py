"""Lists the discussions that groups have ended, and words the minutes of each."""

from collections.abc import Collection, Iterator
from typing import NamedTuple

from sqlalchemy import select

from hub.catalogue import text
from hub.meeting.outside import without_any_closed_period
from hub.meeting.sitting.discussion import groups_places
from hub.meeting.sitting.names import sort_key
from hub.meeting.state.meeting import Item, Meeting, Room
from hub.web.requests import PageRequest
from hub.web.users import OPEN_SECONDS
from office.decisions.record.account import Account
from office.decisions.record.account_builder import with_children
from office.decisions.record.drafting import floor
from office.decisions.record.drafting.wording import SpeechText, Wording, sentence
from office.decisions.record.loader import account_for
from office.decisions.record.transcripts.queries import speech_texts
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.roles import RECORD_KEEPERS, RECORD_READERS
from office.kit.subjects import PartKey
from office.papers.outgoing.series import COUNCIL, MINUTES
from office.papers.paperwork.drafts import PaperDraft, say
from office.papers.paperwork.secrecy import withhold_paper
from office.papers.paperwork.store import last_editions
from office.papers.paperwork.tables import texts
from office.sessions.documents.tables import paper_items
from office.text.official.document import Signer

KIND = "group-minutes"
WORDING = Wording()


class Discussion(NamedTuple):
    session: int
    room: Room
    item: Item

    @property
    def subject(self) -> str:
        return f"{KIND}:{self.session}:{self.room.id}:{self.item.id}"


def section(request: PageRequest, subject: str) -> dict[str, object] | None:
    """Return what the groups' page shows of their minutes, or None if there is nothing to show.

    `subject` is `session:NUMBER`.
    """
    session = parse_id(subject.removeprefix("session:"))
    if not request.user.roles_in(session) & RECORD_READERS:
        return None
    meeting = request.site.sessions.meeting(session, OPEN_SECONDS)
    discussions = _discussions(request, session, meeting)
    editions = last_editions(request.db, [entry.subject for entry in discussions])
    return {"discussions": discussions, "editions": editions} if discussions else None


def load(request: PageRequest, key: str) -> PaperDraft | None:
    """Return the draft of a discussion's minutes, or None if the user may not read it.

    `key` is `SESSION:ROOM:ITEM`.
    """
    session = PartKey.parse(key).id
    if session not in request.site.sessions.schedule().plenary:
        return None
    roles = request.user.roles_in(session)
    if not roles & RECORD_READERS:
        return None
    meeting = request.site.sessions.meeting(session, OPEN_SECONDS)
    by_subject = {entry.subject: entry for entry in _discussions(request, session, meeting)}
    if (discussion := by_subject.get(f"{KIND}:{key}")) is None:
        return None

    room = discussion.room
    account = account_for(request, session, strict=True)
    transcripts = speech_texts(request.db, session)
    facts = _facts(account, discussion)
    secretary, chair = account.name_of(room.secretary), account.name_of(room.presiding)
    lacks = "" if secretary and chair else "group_minutes.needs_leaders"
    return PaperDraft(
        type=MINUTES,
        title=say("group_minutes.paper_title", room=room.name, session=meeting.session.name),
        issuer=COUNCIL,
        facts=facts,
        text="\n".join(_paragraphs(account, meeting, discussion, transcripts)) if facts else "",
        recipients=tuple(say("group_minutes.paper_recipients").splitlines()),
        # They sign in ink: a group's leaders have no rights on the signing pages.
        cosigners=(Signer("secretary", say("minutes.capacity_secretary"), secretary),),
        signers=(Signer("chair", say("group_minutes.paper_chair"), chair),),
        session=session,
        parent=(
            text(request.user.language, "office.way_groups"),
            f"/office/sessions/{session}/groups",
        ),
        may_edit=bool(roles & RECORD_KEEPERS),
        lacks=lacks if facts else "group_minutes.closed",
    )


def made_secret(tx: Change, session: int, items: Collection[str]) -> None:
    """Withhold the groups' minutes on items that were marked as state secrets."""
    of_session = texts.c.subject.startswith(f"{KIND}:{session}:")
    for subject in tx.connection.scalars(select(texts.c.subject).where(of_session)).all():
        if subject.endswith(tuple(f":{item}" for item in items)):
            withhold_paper(tx, subject)


def _discussions(request: PageRequest, session: int, meeting: Meeting) -> list[Discussion]:
    """Return the discussions that groups have ended.

    Secret items are left out, and so are those whose titles were given in private.
    """
    marked = request.db.scalars(select(paper_items.c.item).filter_by(session=session))
    secret = with_children(meeting, frozenset(marked))
    items = without_any_closed_period(meeting).items
    return [
        Discussion(session, meeting.rooms[room], items[item])
        for item, rooms in meeting.procedure.discussed.items()
        if item in items and item not in secret
        for room in rooms
    ]


def _facts(account: Account, discussion: Discussion) -> str:
    """Return the paragraph that says when a discussion took place and who led it.

    Return nothing if its start or end was in a closed sitting.
    """
    room, item = discussion.room, discussion.item
    times: dict[str, list[str]] = {"ItemStarted": [], "ItemFinished": []}
    for event in account.happenings:
        if (event.room, event.item) == (room.id, item.id) and event.name in times:
            times[event.name].append(event.at)
    if not all(times.values()):
        return ""
    began, ended = times["ItemStarted"][0], times["ItemFinished"][-1]
    return say(
        "group_minutes.paper_facts",
        item=sentence(item.title),
        began=f"{WORDING.hour(began)}, {WORDING.day(began)}",
        ended=f"{WORDING.hour(ended)}, {WORDING.day(ended)}",
        chair=account.polite_name(room.presiding) or "…",
        secretary=account.polite_name(room.secretary) or "…",
    )


def _paragraphs(
    account: Account, meeting: Meeting, discussion: Discussion, transcripts: dict[str, SpeechText]
) -> Iterator[str]:
    """Yield the body of the minutes: the group's members, their opinions and the summary.

    The record knows who was assigned to a group, but not who came.
    """
    room, item = discussion.room.id, discussion.item.id
    members = [person for person, place in groups_places(meeting).items() if place == room]
    names = sorted(map(account.name_of, members), key=sort_key)
    yield say("group_minutes.paper_members", count=len(names), names=", ".join(names))

    export = account.export
    speeches = [speech.id for speech in export.speeches if speech.room == room]
    line_keys = {f"{kind}:{speech}" for speech in speeches for kind in ("speech", "said")}
    line_keys |= {f"opinion:{request.id}" for request in export.requests if request.room == room}
    paragraphs = [
        paragraph
        for paragraph in floor.paragraphs(account, WORDING, transcripts)
        if paragraph.item == item
    ]
    spoken = [paragraph.text for paragraph in paragraphs if paragraph.key in line_keys]
    yield say("group_minutes.paper_opinions")
    yield from spoken or [say("group_minutes.paper_no_speeches")]

    for summary in account.summaries:
        if (account.by_number[summary.number].room, summary.item) == (room, item):
            yield say("group_minutes.paper_summary", count=summary.opinions)
            yield from (f"- {sentence(point)}" for point in summary.points)

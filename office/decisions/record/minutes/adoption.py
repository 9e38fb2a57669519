"""Finds what changed after the minutes were adopted or submitted, and tells the secretary.

The council may adopt its minutes by a vote.
"""

import re
from collections.abc import Iterable

from sqlalchemy import Connection, select

from hub.meeting.agenda.purposes import MINUTES, plain, says
from hub.meeting.kinds import ResultStatus
from hub.meeting.people import Role
from office.decisions.record.account import Account, Happening, to_local_time
from office.decisions.record.drafting.minutes import draft
from office.decisions.record.drafting.wording import DraftParagraph, Wording
from office.decisions.record.minutes.access import OPEN
from office.decisions.record.minutes.queries import Minutes, load_history, submitted_entries
from office.decisions.record.minutes.rules import Entry
from office.kit.changes import Change
from office.kit.notices import notify
from office.kit.notices.tables import notice

NOTICE = "minutes.changed_after_adoption"
_EARLIER = re.compile(r"\bhop (?:lan )?(?:truoc|thu (\d+))")


def adoption(account: Account) -> Happening | None:
    """Return the event that declared this session's minutes adopted, or None.

    It is the last such result that has not been annulled or replaced.
    """
    items = {vote: account.items[item].title for item, vote in account.drafts.items()}
    for happening in reversed(account.happenings):
        vote = account.votes.get(happening.vote) if happening.name == "ResultDeclared" else None
        if vote and vote.result and vote.result.passed and vote.status is ResultStatus.STANDS:
            titles = vote.title, items.get(vote.id, "")
            is_on_minutes = any(says(MINUTES, title) for title in titles)
            if is_on_minutes and _are_own(account, " ".join(titles)):
                return happening
    return None


def _are_own(account: Account, title: str) -> bool:
    """Return whether a title means this session's minutes, and not an earlier session's."""
    match, session = _EARLIER.search(plain(title)), account.export.session
    return not match or match[1] == session.number or f"{match[0]} " in f"{plain(session.name)} "


def later_decisions(
    connection: Connection, account: Account, language: str
) -> list[DraftParagraph]:
    """Return the votes, annulments and reopenings that adopted or submitted minutes lack."""
    adopted = adoption(account)
    since = adopted.number if adopted else account.export.head.number
    if papers := load_history(connection, account.session).standing:
        since = max(
            max(entry.paragraph.events) for entry in submitted_entries(connection, papers[0].id)
        )
    if papers[1:]:  # whoever submitted a correction has seen this list
        seen = (
            happening.number
            for happening in account.happenings
            if _time(happening) <= papers[-1].submitted_at
        )
        since = max((since, *seen))
    later = (happening for happening in account.happenings if happening.number > since)
    if not any(entry.vote or entry.name == "ItemReopened" for entry in later):
        return []
    paragraphs = draft(account, Wording(language))
    return [
        paragraph
        for paragraph in paragraphs
        if paragraph.is_decision and paragraph.events[0] > since
    ]


def _time(happening: Happening) -> float:
    return to_local_time(happening.at).timestamp() * 1_000_000


def later_edits(account: Account, entries: Iterable[Entry]) -> int:
    """Count the manual edits that were made after the council adopted the minutes."""
    if (adopted := adoption(account)) is None:
        return 0
    since = _time(adopted)
    return sum(entry.hand.at > since for entry in entries if entry.hand and entry.pending)


def warnings_of(connection: Connection, minutes: Minutes) -> dict[str, object]:
    return {
        "later_decisions": later_decisions(connection, minutes.account, minutes.language),
        "later_edits": later_edits(minutes.account, minutes.entries),
    }


def notify_secretaries(tx: Change, account: Account) -> None:
    """Tell the secretaries of decisions that adopted or submitted minutes lack, once for each."""
    if not (paragraphs := later_decisions(tx.connection, account, "vi")):
        return
    link = f"{OPEN.format(session=account.session)}?line={paragraphs[-1].key}"
    for person in (entry.id for entry in account.export.people if Role.SECRETARY in entry.roles):
        sent = select(notice.c.id).filter_by(person=person, key=NOTICE, link=link)
        if not tx.connection.scalar(sent):
            notify(tx.connection, person, NOTICE, tx.now, link=link)

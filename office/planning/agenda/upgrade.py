"""Links, once, the agenda items that release 0.3.0 knew only by their titles.

The titles are in the journals, which a migration of the office cannot read. The words and the
tables below are that release's.
"""

import re
from collections.abc import Iterator

from sqlalchemy import Connection, Date, Engine, select, text

from db import journal
from db.engine import locked
from db.summaries import read_item_rows
from hub.meeting.kinds import ItemStage
from hub.meeting.state.meeting import Meeting
from hub.record.sketch import sketch_in
from office.planning.agenda.tables import links, pending_upgrade

_CONCLUSION = re.compile(r"Kết luận (?:QUÁ HẠN|đang thực hiện) \((NV-\d+)\): ")
_QUESTION = re.compile(r"\bCV-0*(\d+)")
_DRAFTS = text("""
    SELECT d.id, coalesce(e.title, d.title) AS title
    FROM session_draft d LEFT JOIN resolution_entered e ON e.id = d.proposal
""")
_MINUTES = text("SELECT session, title FROM outgoing_paper WHERE subject LIKE 'minutes:%'")
_FINDINGS = text("""
    SELECT f.id, f.session, e.notation, e.issuer, e.day
    FROM legal_finding f JOIN resolution_entered e ON e.id = f.act WHERE f.verdict = 'unlawful'
""").columns(day=Date)


def link_released_items(live: Engine, connection: Connection) -> None:
    """Link the items unless that is done. The connection must have no transaction."""
    with connection.execution_options(begin="BEGIN").begin():
        if not connection.scalar(select(pending_upgrade)):
            return
    with locked(connection), live.connect() as journals:
        if not connection.execute(pending_upgrade.delete()).rowcount:
            return  # another hub was first
        titles = _Titles(connection)
        for session in journal.meetings(journals):
            meeting = sketch_in(read_item_rows(journals, session)) or Meeting()
            _link_items(connection, titles, session, meeting)


class _Titles:
    def __init__(self, connection: Connection) -> None:
        self._findings = connection.execute(_FINDINGS).all()
        self._exact: dict[str, str] = {}
        for id, title in connection.execute(_DRAFTS):
            name = f"Dự thảo Nghị quyết {title[:1].lower()}{title[1:]}"
            self._exact[f"Xem xét đăng ký xây dựng: {name}"] = f"draft-decision:{id}"
        for session, title in connection.execute(_MINUTES):
            for start in ("Thông qua", "Adoption:"):
                self._exact[f"{start} {title}"] = f"minutes:{session}"

    def subjects(self, title: str, session: int, *, is_council: bool) -> Iterator[str]:
        """Yield the subjects that an item with this title stood for, or none if it is not known."""
        if title in self._exact:
            yield self._exact[title]
        elif conclusion := _CONCLUSION.match(title):
            yield f"conclusion:{conclusion[1]}"
        elif question := _QUESTION.search(title):
            yield f"question-{_question_matter(title, is_council=is_council)}:{question[1]}"
        elif title.startswith("Nghị quyết về chất vấn tại "):
            yield f"questioning-resolution:{session}"
        elif title.endswith(" có dấu hiệu trái pháp luật"):
            yield from self._findings_in(title, is_council=is_council)

    def _findings_in(self, title: str, *, is_council: bool) -> Iterator[str]:
        """Yield the subjects of the legal findings whose act a title cites."""
        for id, session, notation, issuer, day in self._findings:
            cited = (
                notation and f" số {notation} ",
                day and f" ngày {day:%d/%m/%Y} ",
                issuer and f" của {issuer} có dấu hiệu",
            )
            # A finding that stored its session has its link to the council already.
            if all(part in title for part in cited if part) and not (is_council and session):
                yield f"legal-submission:{id}" if is_council else f"legal-finding:{id}"


def _question_matter(title: str, *, is_council: bool) -> str:
    """Return which step in a question's handling an item's title names."""
    if is_council:
        return "responsibility" if "trách nhiệm" in title.lower() else "session"
    return "meeting" if title.startswith("Chất vấn") else "objection"


def _link_items(connection: Connection, titles: _Titles, session: int, meeting: Meeting) -> None:
    """Link each subject to the first item with its title, unless it has a link in this meeting."""
    linked = set(connection.scalars(select(links.c.subject).filter_by(session=session)))
    items = (meeting.items[key] for key in meeting.agenda)
    for item in (item for item in items if item.stage is not ItemStage.DROPPED):
        subjects = set(titles.subjects(item.title, session, is_council=not meeting.host)) - linked
        for subject in sorted(subjects):
            connection.execute(
                links.insert(), {"subject": subject, "session": session, "item": item.id}
            )
        linked |= subjects

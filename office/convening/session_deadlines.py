"""The deadlines before and after a plenary session, for its page and the clerk's to-dos."""

import re
from collections.abc import Iterator
from datetime import date

from sqlalchemy import Connection
from sqlalchemy.exc import SQLAlchemyError

from hub.catalogue import text
from hub.meeting.conditions import has_begun
from hub.meeting.kinds import ItemKind, ItemStage, Mark
from hub.meeting.personnel.sheets import SheetKind
from hub.meeting.rules.day_count import day_of
from hub.meeting.rules.time_limits import usual_days
from hub.meeting.state.meeting import Meeting, Session
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.effective_results import results_of
from hub.web.requests import PageRequest
from office.convening.queries import load_notice_settings
from office.convening.rules import events_of
from office.deadlines.calculator import Deadlines
from office.deadlines.rules import Due, Rule, last_day_before, rule_on
from office.kit.roles import ORGANIZERS
from office.kit.tables.words import normalize_text
from office.kit.today import Todo
from office.session.access import SessionContext, get_session

# A session's kind is free text.
_SPECIAL = re.compile(
    "chuyen de|dot xuat|bat thuong|khong thuong le|thu nhat|thematic|urgent|^first"
)


def section(request: PageRequest, subject: str) -> list[Due] | None:
    """Return the deadlines for a session's page, the earliest first, or None to show no panel.

    `subject` is what the page is about; it is not used, since the path names the session.
    """
    context = get_session(request)
    if not context.roles & ORGANIZERS or context.meeting.host:
        return None
    find = after_votes if has_begun(context.meeting) else before_opening
    try:
        with request.site.office.connect() as connection:
            return sorted(find(connection, context.meeting), key=lambda due: due.day) or None
    except SQLAlchemyError:  # pages needed in a sitting must work without the office database
        return None


def todos(connection: Connection, request: PageRequest, context: SessionContext) -> Iterator[Todo]:
    """Yield a to-do for each deadline that follows from a session's votes.

    Nothing records that results were sent, so each to-do ends with its deadline.
    """
    if not context.roles & ORGANIZERS or context.meeting.mark is Mark.REHEARSAL:
        return
    for due in after_votes(connection, context.meeting):
        # A request for ratification has its own to-do, in office/personnel.
        if request.today <= due.day and due.rule.code != "election_ratification":
            yield Todo(
                title=text(request.user.language, f"deadlines.rule_{due.rule.code}"),
                detail=context.meeting.session.name,
                path=context.path,
                act=text(request.user.language, "registers.open"),
                due=due.day,
            )


def notice_due(connection: Connection, meeting: Meeting, opening: date) -> Due:
    """Return the last day for sending the convening notice.

    For a special session, a period that the council has entered applies. Without one, it is the
    usual period for such sessions, but never longer than that of a regular one.
    """
    deadlines, days = Deadlines(connection), load_notice_settings(connection).notice_days
    if _is_regular(meeting):
        return _by_setting(deadlines, "session_notice", days, opening)
    special = deadlines.before("special_session_notice", opening)
    if special.rule.entered:
        return special
    return _by_setting(deadlines, special.rule.code, min(days, special.rule.days), opening)


def documents_due(connection: Connection, meeting: Meeting, opening: date) -> Due:
    """Return the last day to send a session's documents.

    The law's period applies to regular sessions, but one that the council chose applies to all.
    """
    deadlines, days = Deadlines(connection), load_notice_settings(connection).document_days
    if _is_regular(meeting):
        return _by_setting(deadlines, "session_documents", days, opening)
    special = deadlines.before("special_session_documents", opening)
    if special.rule.entered:
        return special
    days = special.rule.days if days == usual_days("session_documents") else days
    return _by_setting(deadlines, special.rule.code, days, opening)


def before_opening(connection: Connection, meeting: Meeting) -> Iterator[Due]:
    """Yield the deadlines that are counted back from a session's first day."""
    if not (events := events_of(meeting)):
        return
    deadlines, opening = Deadlines(connection), events[0].day
    yield notice_due(connection, meeting, opening)
    yield documents_due(connection, meeting, opening)
    yield deadlines.before("verification_report", opening)
    if _is_regular(meeting):
        yield deadlines.before("petition_report", opening)
    kinds = {item.kind for item in meeting.items.values() if item.stage is not ItemStage.DROPPED}
    if _is_regular(meeting) or ItemKind.QUESTIONING in kinds:
        yield deadlines.before("questioning_report", opening)
        yield deadlines.before("questioning_topics", opening)


def after_votes(connection: Connection, meeting: Meeting) -> list[Due]:
    """Return the deadlines that began when elections and confidence votes were declared."""
    starts = {
        (code, day_of(meeting.hours.of(vote.declared_at)))
        for vote in meeting.votes.values()
        if vote.declared_at and (code := _limit_after(meeting, vote))
    }
    return [Deadlines(connection).due(code, day) for code, day in sorted(starts)]


def _limit_after(meeting: Meeting, vote: Vote) -> str | None:
    """Return the code of the time limit that a vote's result starts, or None."""
    if not (vote.sheet and results_of(meeting).counts(vote.id)):
        return None
    if vote.sheet.kind is not SheetKind.ELECTION:
        return "confidence_publication"
    awaits_approval = any(
        election.post(election.candidates[winner].post).approved_by
        for election in meeting.elections.values()
        if vote.id in election.ballots
        for winner in election.elected
        if winner not in election.approvals
    )
    return "election_ratification" if awaits_approval else None


def _is_regular(meeting: Meeting) -> bool:
    return is_regular_session(meeting.session)


def is_regular_session(session: Session) -> bool:
    return not _SPECIAL.search(normalize_text(session.kind or session.name))


def _by_setting(deadlines: Deadlines, code: str, days: int, opening: date) -> Due:
    """Return the last working day that is `days` before the opening.

    It cites the rule only if the days agree.
    """
    usual = rule_on(deadlines.rules, code, opening)
    rule = usual if days == usual.days else Rule(code, days, False, "")
    return Due(last_day_before(opening, days, working=rule.working, works=deadlines.works), rule)

"""Checks an act of the library as things stood when it was issued."""

from datetime import date, timedelta

from sqlalchemy import Connection

from office.decisions.library.acts import Act
from office.decisions.library.draft_check.check import check_text
from office.decisions.library.draft_check.lookup import Library
from office.decisions.library.draft_check.report import Report, Reporter
from office.decisions.library.indexing import LISTED
from office.decisions.library.texts import load_text
from office.decisions.record.life.rules import BASED_ON


def check_act(connection: Connection, act: Act, language: str) -> Report | None:
    """Check an act's citations as of its issue.

    Return None if the library lacks its text. An undated act is checked as of `act.on`.
    """
    paragraphs = [line for part in load_text(connection, act.key) for line in part.paragraphs]
    if not paragraphs:
        return None
    library = Library(connection, _day_of_check(act), LISTED)
    findings = check_text(library, paragraphs, issuer=act.issuer, compare=False)
    for cited in findings.citations:
        # A basis need only be in force by the time the act is.
        begins = cited.act and cited.act.force(cited.place, cited.annex).starts
        if cited.status == "not_yet" and begins and begins <= (act.effective or date.min):
            cited.status = "in_force"
    return Reporter(language, library).report(findings)


def _day_of_check(act: Act) -> date:
    """Return the day as of which an act's citations are checked, normally its day of issue.

    It is the day before if the act changes another at once. Otherwise it would be warned that it
    cites an act which it has itself repealed.
    """
    if act.day is None:
        return act.on
    acts_at_once = any(made.kind != BASED_ON and made.since <= act.day for made in act.made)
    return act.day - timedelta(days=acts_at_once)

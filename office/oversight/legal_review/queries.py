"""Loads findings with their act, paper and the issuer's answer.

The submission puts the finding before the council.
"""

from dataclasses import dataclass
from datetime import date

from sqlalchemy import ColumnElement, Connection, Text, cast, exists, literal, select

from hub.catalogue import LANGUAGES, text
from office.casework.tasks import requests
from office.casework.tasks.rules import Status
from office.casework.tasks.tables import tasks
from office.decisions.library.acts import Act
from office.decisions.record.life.rules import BASED_ON, ENDED
from office.decisions.record.resolutions.effect import Relation
from office.kit.database.records import fetch_all
from office.kit.rights import Policy
from office.kit.rights.groups import COMMITTEES, OFFICE
from office.kit.tabular.cells import format_value
from office.oversight.legal_review.acts import acts_by_id
from office.oversight.legal_review.rules import PATH, State, Verdict, state_of_request
from office.oversight.legal_review.tables import StoredFinding, findings
from office.papers.outgoing import operations as outgoing_papers
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.paperwork.store import Edition, last_editions
from office.planning.agenda.links import linked_sessions

WRITE = Policy(all=OFFICE, unit=COMMITTEES)
STANDING_COMMITTEE = "standing"
ANSWER_LIMIT = "supervision_reply_complex"  # which is also that for a legal document
FINDING, SUBMISSION = "legal-finding", "legal-submission"  # the prefixes of their subjects

_ISSUED_PAPER = (
    outgoing.c.subject == literal(f"{FINDING}:") + cast(findings.c.id, Text),
    outgoing.c.state == outgoing_papers.State.ISSUED,
)
_SETTLED = exists().where(
    *_ISSUED_PAPER,
    tasks.c.subject == requests.PREFIX + outgoing.c.subject + ":" + cast(outgoing.c.id, Text),
    tasks.c.status.in_((Status.DONE, Status.WITHDRAWN)),
)
STANDING = findings.c.closed == ""
COUNTED = STANDING | exists().where(*_ISSUED_PAPER)  # not one that was withdrawn before its issue
IN_PROGRESS = STANDING & (findings.c.verdict == Verdict.UNLAWFUL) & ~_SETTLED


@dataclass(frozen=True)
class Finding:
    row: StoredFinding
    act: Act
    edition: Edition | None  # of its paper, in whatever state
    owed: requests.Request | None  # the answer that this edition asks for
    session: int | None  # the council's, before which it was last put

    @property
    def path(self) -> str:
        return f"{PATH}/findings/{self.row.id}"

    @property
    def subject(self) -> str:
        return f"{FINDING}:{self.row.id}"

    @property
    def council_subject(self) -> str:
        """The subject of its item in a session. The Standing Committee's item uses `subject`."""
        return f"{SUBMISSION}:{self.row.id}"

    @property
    def agenda_subjects(self) -> tuple[str, str]:
        return self.subject, self.council_subject

    @property
    def submission(self) -> str:
        """The subject of its submission. Each session gets its own."""
        return f"{self.council_subject}-{self.session}"

    @property
    def is_editable(self) -> bool:
        """Whether it can still be corrected: it is not closed, and its paper is not submitted."""
        is_submitted = self.edition and self.edition.state in outgoing_papers.STANDING
        return not (self.row.closed or is_submitted)

    @property
    def changes(self) -> list[Relation]:
        """The confirmed amendments, suspensions and repeals of the act."""
        return [found for found in self.act.upon if found.kind != BASED_ON and not found.proposed]

    @property
    def state(self) -> State:
        """How far it has come. A pending one counts as repealed once the act is out of force."""
        if self.row.closed:
            return State.CLOSED
        if self.row.verdict == Verdict.LAWFUL:
            return State.LAWFUL
        if self.owed is None:
            return State.DRAFT
        report = self.owed.report.state if self.owed.report else ""
        state = state_of_request(self.owed.status_on(self.act.on), report)
        is_pending = state in (State.WAITING, State.OVERDUE, State.UNRESOLVED)
        return State.REPEALED if is_pending and self.act.status in ENDED else state


def request_key(edition: Edition | OutgoingPaper) -> str:
    """Return the key of the task that a paper gives.

    A corrected paper asks again, so each edition has its own.
    """
    return f"{edition.subject}:{edition.id}"


def load_findings(connection: Connection, which: ColumnElement[bool], today: date) -> list[Finding]:
    """Return the findings that meet a condition, newest first, except those whose act
    was removed.
    """
    query = select(findings).where(which).order_by(findings.c.id.desc())
    rows = {f"{FINDING}:{row.id}": row for row in fetch_all(connection, StoredFinding, query)}
    if not rows:
        return []
    acts = acts_by_id(connection, {row.act for row in rows.values()}, today)
    editions = last_editions(connection, rows)
    keys = {
        subject: request_key(edition)
        for subject, edition in editions.items()
        if edition.state == outgoing_papers.State.ISSUED
    }
    owed = requests.load_requests(connection, keys.values())
    sessions = linked_sessions(connection, (f"{SUBMISSION}:{row.id}" for row in rows.values()))
    return [
        Finding(
            row,
            acts[row.act],
            editions.get(subject),
            owed.get(keys.get(subject, "")),
            next(reversed(sessions[f"{SUBMISSION}:{row.id}"]), None),
        )
        for subject, row in rows.items()
        if row.act in acts
    ]


def load_finding(connection: Connection, id: int, today: date) -> Finding | None:
    return next(iter(load_findings(connection, findings.c.id == id, today)), None)


def say(key: str, **values: object) -> str:
    """Return a text of this package in Vietnamese, the language of papers, tasks and agendas."""
    return text(LANGUAGES[0], f"legal_review.{key}", **values)


def cite(act: Act) -> str:
    """Return `Quyết định số 41/2026/QĐ-UBND ngày 15/09/2026 của Ủy ban nhân dân tỉnh …`."""
    parts = (
        text(LANGUAGES[0], f"life.kind_{act.kind}"),
        act.number and say("cited_number", number=act.number),
        say("cited_day", day=format_value(act.day)) if act.day else "",
        act.issuer and say("cited_issuer", issuer=act.issuer),
    )
    return " ".join(filter(None, parts))

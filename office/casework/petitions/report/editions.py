"""Finds the reports on a round. While petitions stay open, it is reported on again."""

from urllib.parse import urlencode

from sqlalchemy import Connection

from office.casework.petitions import store
from office.casework.petitions.links import NONE
from office.casework.petitions.report.figures import rounds
from office.casework.petitions.rules import REPORT_PAPER
from office.kit.council.workspace import current_workspace, workspace_key
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.papers.outgoing.operations import UNISSUED
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.store import Edition, load_editions

PATH = f"{store.PATH}/report"
EVERY_ROUND = "*"


def name_of(round: str | None) -> str:
    """Return a round's name, or "*" for None, which stands for all rounds."""
    return EVERY_ROUND if round is None else round


def query_of(round: str | None) -> str:
    return urlencode({"round": name_of(round) or NONE})


def figures_path(round: str | None) -> str:
    return f"{PATH}?{query_of(round)}&workspace={current_workspace()}"


def fingerprint_of_round(round: str | None) -> str:
    """Return what stands for a round of the current workspace in its reports' subjects."""
    return fingerprint_of(workspace_key(name_of(round)))


def rounds_by_fingerprint(connection: Connection) -> dict[str, str | None]:
    return {fingerprint_of_round(round): round for round in (None, *rounds(connection))}


def serial_of(subject: str) -> int:
    return parse_id(subject.rpartition(":")[2])


class Reports:
    """The editions of one round's reports. A subject is `petition-report:<round>:<serial>`."""

    def __init__(self, connection: Connection, fingerprint: str) -> None:
        self._prefix = f"{REPORT_PAPER}:{fingerprint}:"
        of_round = outgoing.c.subject.startswith(self._prefix, autoescape=True)
        self.editions = load_editions(connection, of_round)

    @property
    def last(self) -> Edition | None:
        return self.editions[-1] if self.editions else None

    @property
    def under_way(self) -> Edition | None:
        return next((edition for edition in self.editions if edition.state in UNISSUED), None)

    @property
    def next_subject(self) -> str:
        serial = max((serial_of(edition.subject) for edition in self.editions), default=0)
        return f"{self._prefix}{serial + 1}"

    @property
    def open_subject(self) -> str:
        """The subject to edit: the last report's if it is neither being signed nor issued.

        Otherwise it is that of a new report.
        """
        return self.last.subject if self.last and not self.last.stands else self.next_subject

    @property
    def current_subject(self) -> str:
        """The subject of the report under way, or else of the one that can be edited."""
        return self.under_way.subject if self.under_way else self.open_subject

    def before(self, subject: str) -> Edition | None:
        """Return the last edition of the reports that precede this one."""
        earlier = (
            edition
            for edition in self.editions[::-1]
            if serial_of(edition.subject) < serial_of(subject)
        )
        return next(earlier, None)

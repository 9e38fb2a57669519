"""The records read from a session's files, each kept beside its row for reporting problems."""

from dataclasses import dataclass, field

from office.kit.tabular.findings import Findings
from office.kit.tabular.rows import Row
from office.sessions.session.reading.plan import (
    DelegateGroup,
    DiscussionGroup,
    PlannedDelegate,
    PlannedHolder,
    PlannedIssueGroup,
    PlannedItem,
    PlannedPerson,
    PlannedResolution,
    PlannedSession,
    PlannedSitting,
    RemoteRoom,
    SessionPlan,
)

type Entries[T] = list[tuple[Row, T]]

TABLES = (
    "session",
    "sittings",
    "agenda",
    "resolutions",
    "discussion_groups",
    "delegates",
    "people",
    "rooms",
    "office_holders",
    "issue_groups",
)


@dataclass
class Tables:
    """A file's rows by table, and the problems and questions that reading them has raised.

    `parents` maps the row of a sub-item to that of its item. It is None for a JSON file, whose
    items are not yet ordered or nested.
    """

    findings: Findings
    rows: dict[str, list[Row]] = field(default_factory=dict)
    parents: dict[Row, Row] | None = None

    def of(self, table: str) -> list[Row]:
        return self.rows.get(table, [])


@dataclass
class SessionDraft:
    """The records of a plan, each with its row; `stated` names the tables the file really has."""

    session_row: Row
    session: PlannedSession
    sittings: Entries[PlannedSitting]
    agenda: Entries[PlannedItem]
    resolutions: Entries[PlannedResolution]
    discussion_groups: Entries[DiscussionGroup]
    groups: tuple[DelegateGroup, ...]
    delegates: Entries[PlannedDelegate]
    people: Entries[PlannedPerson]
    rooms: Entries[RemoteRoom]
    office_holders: Entries[PlannedHolder]
    issue_groups: Entries[PlannedIssueGroup]
    stated: set[str]

    def plan(self) -> SessionPlan:
        return SessionPlan(
            session=self.session,
            sittings=tuple(sitting for _, sitting in self.sittings),
            agenda=tuple(item for _, item in self.agenda),
            resolutions=tuple(resolution for _, resolution in self.resolutions),
            discussion_groups=tuple(
                discussion_group for _, discussion_group in self.discussion_groups
            ),
            groups=self.groups,
            delegates=tuple(delegate for _, delegate in self.delegates),
            people=tuple(person for _, person in self.people),
            rooms=tuple(remote_room for _, remote_room in self.rooms),
            office_holders=tuple(holder for _, holder in self.office_holders),
            issue_groups=tuple(issue_group for _, issue_group in self.issue_groups),
        )

"""The filtered log in words, for a council's page and for the province's."""

from collections.abc import Iterator, Mapping
from itertools import islice
from urllib.parse import urlencode

from sqlalchemy import Engine

from hub.errors import UserError
from hub.meeting.sitting.names import fold
from office.administration.admin.audit.entries import ACTIONS
from office.administration.admin.audit.queries import LogFilter, find_position, read_log
from office.administration.admin.audit.tracked import TRACKED, Category
from office.administration.admin.audit.wording import WordedEntry, Wording
from office.kit.periods import Period
from office.kit.tabular.cells import tidy

PAGE_SIZE = 100
FILTERS = ("person", "from", "to", "action", "object")
ALL_CHANGES = "changes"
GROUPS = {category.value: (category,) for category in Category} | {
    ALL_CHANGES: (Category.ACCOUNT, Category.CONFIGURATION)
}
HEADINGS = (
    *("audit.number", "audit.when_zone", "doors.who", "doors.what", "audit.object"),
    *("audit.changes", "doors.detail", "doors.address", "audit.category", "audit.severity"),
)


class LogReport:
    """The entries that a page's query asks for. A province's server has no `office` database."""

    def __init__(
        self, live: Engine, office: Engine | None, language: str, query: Mapping[str, str]
    ) -> None:
        self._live = live
        self._office = office
        self._wording = Wording(live, office, language)
        self._before = query.get("before", "")
        typed = {name: tidy(query.get(name, "")) for name in FILTERS}
        self._filters = {name: value for name, value in typed.items() if value}

    def page_values(self, path: str) -> dict[str, object]:
        error = None
        try:
            entries = list(islice(self._entries(), PAGE_SIZE + 1))
        except UserError as unreadable_day:
            entries, error = [], unreadable_day
        older = ""
        if len(entries) > PAGE_SIZE:
            older = f"{path}?{urlencode(self._filters | {'before': entries[PAGE_SIZE - 1].id})}"
        return {
            "refusal": error,
            "entries": entries[:PAGE_SIZE],
            "filters": self._filters,
            "people": self._wording.people,
            "actions": self._action_choices(),
            "older": older,
            "export": f"{path}/export?{urlencode(self._filters)}",
        }

    def rows(self) -> Iterator[list[str]]:
        """Return the export's rows, or raise `UserError` for a day that can't be read.

        An id begins with `#`, or a spreadsheet would show 7 and 7.0 alike.
        """
        return (
            [
                *(f"#{entry.id}", entry.when, entry.who, entry.what, entry.subject),
                *("\n".join(entry.changes), "\n".join(entry.details)),
                *(entry.address, entry.category, entry.severity),
            ]
            for entry in self._entries()
        )

    def _entries(self) -> Iterator[WordedEntry]:
        filters = self._filters
        wanted = LogFilter(
            person=filters.get("person", ""),
            period=Period.parse(filters),
            actions=self._actions(filters["action"]) if "action" in filters else None,
            before=find_position(self._live, self._office, self._before),
        )
        entries = map(self._wording.describe, read_log(self._live, self._office, wanted))
        if not (words := fold(filters.get("object", ""))):
            return entries
        return (
            entry
            for entry in entries
            if words in fold(" ".join((entry.subject, *entry.changes, *entry.details)))
        )

    def _actions(self, choice: str) -> list[str]:
        if choice not in GROUPS:
            return [choice]
        return [
            action
            for action, category in ACTIONS.items()
            if category in GROUPS[choice] and (self._office or action not in TRACKED)
        ]

    def _action_choices(self) -> dict[str, list[tuple[str, str]]]:
        return {
            category: sorted(
                ((action, self._wording.action(action)) for action in self._actions(category)),
                key=lambda choice: fold(choice[1]),
            )
            for category in Category
        }

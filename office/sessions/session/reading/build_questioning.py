"""From the rows of a file to questioning: who can be questioned, on what, and who answers."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from typing import TYPE_CHECKING

from hub.meeting.kinds import ItemKind
from hub.meeting.state.question_state import MOST_RESPONDENTS
from office.kit.tabular.rows import Row
from office.kit.tabular.words import normalize_text
from office.sessions.session.reading.plan import (
    PlannedDelegate,
    PlannedHolder,
    PlannedIssueGroup,
    PlannedItem,
    PlannedPerson,
)

if TYPE_CHECKING:
    from office.sessions.session.reading.draft import Entries, Tables


@dataclass(frozen=True)
class Holders:
    entries: Entries[PlannedHolder]
    named: dict[str, tuple[str, ...]]

    def find(self, row: Row, field: str, value: str) -> str:
        """Return the id of the person whom a value names.

        If it names nobody or several, report that and return an empty id.
        """
        result = self.named.get(normalize_text(value), ())
        if len(result) == 1:
            return result[0]
        key = "holder_not_single" if result else "unknown_holder"
        row.report(f"office.import.{key}", field, value=value)
        return ""


def office_holders_of(
    tables: Tables, all_people: Iterable[PlannedDelegate | PlannedPerson]
) -> Holders:
    holders = Holders([], _names(all_people))
    seen: set[str] = set()
    for row in tables.of("office_holders"):
        value = row.needed("person")
        office, body = row.needed("office"), row.needed("body")
        person = holders.find(row, "person", value) if value else ""
        if person in seen:
            row.report("office.import.holder_twice", "person", value=value)
        elif person and office and body:
            holder = PlannedHolder(person=person, office=office, body=body)
            holders.entries.append((row, holder))
            seen.add(person)
    return holders


def _names(everybody: Iterable[PlannedDelegate | PlannedPerson]) -> dict[str, tuple[str, ...]]:
    """Map each normalised name or id to the ids that it may mean. An id prevails over a name."""
    people = list(everybody)
    named: dict[str, tuple[str, ...]] = {}
    for person in people:
        key = normalize_text(person.name)
        named[key] = (*named.get(key, ()), person.id)
    return named | {normalize_text(person.id): (person.id,) for person in people}


def issue_groups_of(
    tables: Tables, holders: Holders, agenda: Entries[PlannedItem]
) -> Entries[PlannedIssueGroup]:
    listed = {holder.person for _, holder in holders.entries}
    items = [item for _, item in agenda]
    result = [
        (row, _issue_group(row, place, holders, listed, items))
        for place, row in enumerate(tables.of("issue_groups"), 1)
    ]
    return [(row, group) for row, group in result if group.title and group.respondents]


def _issue_group(
    row: Row, place: int, holders: Holders, listed: set[str], items: list[PlannedItem]
) -> PlannedIssueGroup:
    return PlannedIssueGroup(
        no=row.ordinal("no") or place,
        title=row.needed("title"),
        respondents=_respondents(row, holders, listed),
        item=_item(row, items),
    )


def _respondents(row: Row, holders: Holders, listed: set[str]) -> tuple[str, ...]:
    """Return who answers for a group, the lead first. Each must be a listed office holder."""
    results: list[str] = []
    for value in re.split(r"\s*[,;\n]\s*", row.needed("respondents")):
        person = holders.find(row, "respondents", value) if value else ""
        if person and person not in listed:
            row.report("office.import.not_a_holder", "respondents", value=value)
        elif person in results:
            row.report("office.import.respondent_twice", "respondents", value=value)
        elif person:
            results.append(person)
    if len(results) > MOST_RESPONDENTS:
        row.report("office.import.too_many_respondents", "respondents", most=MOST_RESPONDENTS)
    return tuple(results)


def _item(row: Row, items: list[PlannedItem]) -> int | None:
    """Return the item of the agenda a group is dealt with on, by its number as written."""
    value = row.text("item")
    if not value:
        return None
    written = {item.label or str(item.order): item for item in items}
    item = written.get(value) or {str(item.order): item for item in items}.get(value)
    if item is None:
        row.report("office.import.unknown_item", "item", value=value)
    elif item.kind is not ItemKind.QUESTIONING:
        row.report("office.import.item_not_questioning", "item", value=value)
    return item.order if item else None

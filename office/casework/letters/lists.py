"""Lists and exports the citizens' letters.

Writers' names are stored encrypted. They are decrypted only for the page that is shown, and never
exported. A flag is a yes-or-no filter, such as "late". The backlog is the letters that were already
overdue when imported, and have had no step since.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from msgspec import structs
from sqlalchemy import ColumnElement, Connection, and_, select, true
from starlette.responses import Response

from hub.clock import localtime
from hub.web.requests import PageRequest
from office.casework.letters import labels
from office.casework.letters.figures import count_letters
from office.casework.letters.identity import Identities
from office.casework.letters.importing.importer import IMPORTER
from office.casework.letters.permissions import READ
from office.casework.letters.rules import WITH_OFFICE, Eligibility, Originals, Relation
from office.casework.letters.store import PATH
from office.casework.letters.tables import Letter, letters, overdue
from office.kit.acts import get_action_summary
from office.kit.council.workspace_sql import in_workspace
from office.kit.database.records import fetch_first
from office.kit.jobs import Job
from office.kit.jobs.display import recent_jobs
from office.kit.lists import Exporter, ListColumn, Listing, ListPage, update_saved_views
from office.kit.lists.listing import Selection, all_of
from office.kit.rendering import render
from office.kit.rights import actor_of, permitted

COUNTED_FLAGS = ("late", "crowd", "ineligible", "duplicate", "repeat", "originals")
FLAGS = (*COUNTED_FLAGS, "backlog", "not_backlog")
FLAG = ListColumn("flag", "letters.flag", {flag: f"letters.flag_{flag}" for flag in FLAGS})


def flag_condition(flag: str, today: date) -> ColumnElement[bool]:
    """Return the SQL condition of a flag. An unknown flag matches every letter."""
    backlog = letters.c.backlog & letters.c.due.is_not(None) & overdue(today)
    return {
        "late": overdue(today),
        "crowd": letters.c.crowd == "yes",
        "ineligible": letters.c.eligibility != Eligibility.ELIGIBLE,
        "duplicate": letters.c.relation == Relation.DUPLICATE,
        "repeat": letters.c.relation == Relation.REPEAT,
        "originals": letters.c.originals == Originals.HELD,
        "backlog": backlog,
        "not_backlog": ~backlog,
    }.get(flag, true())


@dataclass(frozen=True, kw_only=True)
class Letters(Listing):
    """The list of letters.

    Its search also finds unprotected writers. All ticked flags must hold.
    """

    today: date = date.min
    identities: Identities | None = None

    def is_dated(self, name: str) -> bool:
        """Return whether a filter takes a range of dates.

        That of the flags is no column, and does not.
        """
        return name != FLAG.name and super().is_dated(name)

    def condition(self, name: str, values: tuple[str, ...]) -> ColumnElement[bool]:
        if name == FLAG.name:
            return and_(*(flag_condition(value, self.today) for value in values))
        return super().condition(name, values)

    def where(self, selection: Selection) -> ColumnElement[bool]:
        """Return the condition of the filters and the search, which also matches writers' names."""
        condition = super().where(replace(selection, filters={}))
        if selection.words and self.identities:
            condition |= letters.c.writer.in_(self.identities.named(selection.words))
        return all_of(condition, super().where(replace(selection, words="")))

    def _key(self, name: str) -> ColumnElement[Any]:
        """Return the sort key of a column. No code is empty, so that order can use its index."""
        return letters.c.code_order if name == "code" else super()._key(name)


LISTING = Letters(
    path=PATH,
    table=letters,
    sort="-code",
    columns=(labels.CODE, labels.RECEIVED, labels.KIND, labels.BODY, labels.DUE, labels.STATE),
    filters=(labels.KIND, labels.STATE, labels.OUTCOME, labels.BODY, FLAG, labels.RECEIVED),
    views={
        "letters.state_received": "state=received&sort=due",
        "letters.state_monitoring": "state=monitoring&sort=due",
        "letters.view_answered": "state.0=answered&state.1=evaluated&state.2=told&sort=due",
        "letters.flag_late": "flag=late&sort=due",
    },
)


def listing_for(request: PageRequest) -> Letters:
    identities = Identities(request.db, request.site.auth.settings)
    return replace(LISTING, today=localtime(request.now).date(), identities=identities)


class _Exporter(Exporter):
    def start(self, request: PageRequest) -> Response:
        """Start the export with a listing that knows today's date and can search for writers."""
        exporter = replace(self, listing=listing_for(request))
        return Exporter.start(exporter, request)

    def _prepare(
        self, job: Job, connection: Connection, rows: Sequence[Mapping[Any, Any]]
    ) -> Sequence[Mapping[Any, Any]]:
        masked = Identities(connection, job.settings).masked(map(Letter.from_mapping, rows))
        return [letter.as_dict() for letter in masked]

    def _notes(self, request: PageRequest, selection: Selection) -> Iterator[str]:
        """Describe the export without the search words: they may be a name, and jobs are stored."""
        return super()._notes(request, replace(selection, words="…" if selection.words else ""))


_EXPORTED = (labels.CODE, *labels.EDITED, labels.OUTCOME, labels.BODY, labels.DUE, labels.STATE)
EXPORTER = _Exporter("letters.exporting", "letters.book", LISTING, _EXPORTED, READ)


def list_page(request: PageRequest) -> Response:
    jobs = recent_jobs(request.db, request, [EXPORTER.job, IMPORTER.job])
    listing = listing_for(request)
    page = ListPage(request.db, request, listing, permitted(actor_of(request), READ, letters))
    identities = Identities(request.db, request.site.auth.settings)
    listed = [Letter.from_mapping(row) for row in page.rows]
    shown = identities.shown(letter.writer for letter in listed)
    waiting = select(letters).where(
        letters.c.state.in_(WITH_OFFICE), in_workspace(letters), listing.where(page.selection)
    )
    first = fetch_first(request.db, Letter, waiting.order_by(letters.c.due.nulls_last()).limit(1))
    summaries = {letter.id: letter.summary for letter in identities.masked(listed)}
    values: dict[str, Any] = {"writers": shown, "summaries": summaries, "jobs": jobs}
    values["first"] = first
    values["done"] = get_action_summary(request.db, request, letters)
    values |= {"importer": IMPORTER, "drafts": IMPORTER.waiting(request.db, request)}
    if request.query.get("show") == "figures":  # they read a whole year, so only on request
        flags = {flag: flag_condition(flag, request.today) for flag in COUNTED_FLAGS}
        values |= count_letters(request, flags)
    return render(request, "letters/list.html", 200, list=page, labels=labels, **values)


def save_view(request: PageRequest) -> Response:
    """Save a view without the words of its search, which may be a name."""
    query = LISTING.selection(request.form.get("query", "")).query(words="")
    return update_saved_views(
        structs.replace(request, form=request.form | {"query": query}), LISTING
    )

"""The register as a list and as a file. Names are opened a page at a time, and never exported."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date
from typing import TYPE_CHECKING, Any

from msgspec import structs
from sqlalchemy import and_, select, true

from hub.clock import hall_time
from office.kit.jobs.telling import recent_jobs
from office.kit.lists import Exporter, ListColumn, Listing, ListPage, change_views
from office.kit.rendering import show
from office.kit.rights import actor_of, permitted
from office.letters import labels
from office.letters.identity import Identities
from office.letters.records import PATH
from office.letters.rights import READ
from office.letters.rules import OURS, Eligibility, Originals, Relation
from office.letters.tables import letters

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import ColumnElement, Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.lists.listing import Selection

FLAGS = ("late", "crowd", "ineligible", "duplicate", "repeat", "originals")
FLAG = ListColumn("flag", "letters.flag", {it: f"letters.flag_{it}" for it in FLAGS})


def flagged(flag: str, today: date) -> ColumnElement[bool]:
    return {
        "late": letters.c.due < today,
        "crowd": letters.c.crowd == "yes",
        "ineligible": letters.c.eligibility != Eligibility.ELIGIBLE,
        "duplicate": letters.c.relation == Relation.DUPLICATE,
        "repeat": letters.c.relation == Relation.REPEAT,
        "originals": letters.c.originals == Originals.HELD,
    }.get(flag, true())


@dataclass(frozen=True, kw_only=True)
class Letters(Listing):
    """Its search also finds an ordinary writer; all ticked flags must hold."""

    today: date = date.min
    identities: Identities | None = None

    def is_dated(self, name: str) -> bool:
        return name != FLAG.name and super().is_dated(name)

    def condition(self, name: str, values: tuple[str, ...]) -> ColumnElement[bool]:
        if name == FLAG.name:
            return and_(*(flagged(it, self.today) for it in values))
        return super().condition(name, values)

    def where(self, selection: Selection) -> ColumnElement[bool]:
        found = super().where(replace(selection, filters={}))
        if selection.words and self.identities:
            found |= letters.c.writer.in_(self.identities.named(selection.words))
        return and_(found, super().where(replace(selection, words="")))

    def _key(self, name: str) -> ColumnElement[Any]:
        """No code is empty, so the usual order can follow its index."""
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


def listing_for(connection: Connection, ask: Ask) -> Letters:
    identities = Identities(connection, ask.site.doors.settings)
    return replace(LISTING, today=hall_time(ask.now).date(), identities=identities)


class _Exporter(Exporter):
    def start(self, ask: Ask) -> Response:
        with ask.site.office.connect() as connection:
            own = replace(self, listing=listing_for(connection, ask))
        return Exporter.start(own, ask)

    def _notes(self, ask: Ask, selection: Selection) -> Iterator[str]:
        """The words of a search may be a name, and a job's arguments are kept."""
        return super()._notes(ask, replace(selection, words="…" if selection.words else ""))


_EXPORTED = (labels.CODE, *labels.EDITED, labels.OUTCOME, labels.BODY, labels.DUE, labels.STATE)
EXPORTER = _Exporter("letters.exporting", "letters.book", LISTING, _EXPORTED, READ)


def every(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        jobs, listing = recent_jobs(connection, ask, [EXPORTER.job]), listing_for(connection, ask)
        page = ListPage(connection, ask, listing, permitted(actor_of(ask), READ, letters))
        identities = Identities(connection, ask.site.doors.settings)
        shown = identities.shown(it["writer"] for it in page.rows)
        ours = select(letters).where(letters.c.state.in_(OURS), listing.where(page.selection))
        first = connection.execute(ours.order_by(letters.c.due.nulls_last()).limit(1)).mappings()
        values = {"writers": shown, "jobs": jobs, "first": first.first()}
    return show(ask, "letters/list.html", 200, list=page, labels=labels, **values)


def save_view(ask: Ask) -> Response:
    """Save a view without the words of its search, which may be a name."""
    query = LISTING.selection(ask.form.get("query", "")).query(words="")
    return change_views(structs.replace(ask, form=ask.form | {"query": query}), LISTING)

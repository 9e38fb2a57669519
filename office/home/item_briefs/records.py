"""Makes the parts of a brief that hold the promises and petitions linked to its item."""

from collections.abc import Collection, Iterator
from functools import partial

from sqlalchemy import Connection, or_, select

from hub.catalogue import text
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.casework.petitions.meetings.store import OWN as VOTERS
from office.casework.petitions.tables import petitions
from office.home.item_briefs.quoted_parts import SHOWN
from office.home.item_briefs.shapes import Entry, Part, PartName
from office.home.item_briefs.tables import links
from office.home.my_work.briefing.content import describe_petitions
from office.home.my_work.briefing.places import Places, constituency
from office.kit.council.profile import module_on
from office.kit.search.sources import joined
from office.kit.subjects import PartKey
from office.kit.tabular.cells import format_value
from office.oversight.ledger import tables as ledger
from office.oversight.ledger.thread import HEAD, spoken_threads
from office.oversight.ledger.verdicts import describe, judged_promises

Place = tuple[int, str]  # a session and an item


def record_parts(
    request: PageRequest, connection: Connection, places: Collection[Place], language: str
) -> Iterator[Part]:
    promise_ids, petition_ids = _linked(connection, places)
    if not (promise_ids or petition_ids):
        return
    communes = constituency(connection, request)
    own_petitions = communes.petition_ids(connection) if petition_ids else set()
    entries = {
        PartName.PROMISES: _promises(request, connection, promise_ids, communes, language),
        PartName.PETITIONS: _petitions(request, connection, petition_ids, own_petitions, language),
    }
    for name, found in entries.items():
        title = text(language, f"item_briefs.part_{name}")
        yield Part(name=name, title=title, lines=sorted(found, key=_is_elsewhere), shown=SHOWN)


def _is_elsewhere(entry: Entry) -> bool:
    """Return whether an entry is not about the reader's own communes. Only those have a label."""
    return not entry.label


def _linked(connection: Connection, places: Collection[Place]) -> tuple[set[str], set[int]]:
    """Return the ids of the promises and petitions of some items.

    They are those that a clerk has linked, and those that the ledger connects with the item or with
    them.
    """
    here = or_(*((links.c.session == session) & (links.c.item == item) for session, item in places))
    rows = connection.execute(select(links.c.promise, links.c.petition).where(here)).all()
    resolutions = [str(PartKey(session, item)) for session, item in places]
    confirmed = ledger.links.c.agreed & ledger.links.c.resolution.in_(resolutions)
    promise_ids = {row.promise for row in rows if row.promise}
    promise_ids.update(connection.scalars(select(ledger.links.c.spoken).where(confirmed)))
    linked = petitions.c.id.in_([row.petition for row in rows if row.petition])
    petition_ids = set(connection.scalars(select(HEAD).where(linked)))
    if not (promise_ids or petition_ids):
        return promise_ids, petition_ids
    all_promises, all_petitions = set(promise_ids), set(petition_ids)
    for thread in spoken_threads(connection, unheard=False):
        promised = {row.id for row in thread.promises}
        asked = {row.merged_into or row.id for row in thread.petitions}
        if promised & promise_ids:
            all_petitions |= asked
        if asked & petition_ids:
            all_promises |= promised
    return all_promises, all_petitions


def _promises(
    request: PageRequest, connection: Connection, ids: set[str], communes: Places, language: str
) -> Iterator[Entry]:
    if not (ids and module_on("supervision")):
        return
    t = partial(text, language)
    for promise, _, judgement in judged_promises(connection, request.today):
        if promise.id in ids and request.user.knows_of(promise.session):
            is_local = not communes.everywhere and communes.are_named_in(promise.text)
            yield Entry(
                key=f"promise:{promise.id}",
                pieces=[(promise.text, "")],
                label=t("item_briefs.own_commune") if is_local else "",
                where=format_value(promise.day),
                aside_label=joined(
                    promise.body,
                    t("item_briefs.due", day=format_value(promise.due)) if promise.due else None,
                ),
                aside=describe(judgement, language),
            )


def _petitions(
    request: PageRequest, connection: Connection, ids: set[int], local_ids: set[int], language: str
) -> Iterator[Entry]:
    if not (ids and module_on("petitions")):
        return
    has_sheet = may_see(request.site, request.user, VOTERS)
    for petition in describe_petitions(connection, request.today, ids, language):
        is_local = petition.id in local_ids
        yield Entry(
            key=f"petition:{petition.id}",
            pieces=[(petition.text, "")],
            label=text(language, "item_briefs.own_commune") if is_local else "",
            where=petition.code,
            path=VOTERS if is_local and has_sheet else "",
            aside_label=petition.place,
            aside=petition.status,
        )

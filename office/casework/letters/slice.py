"""Registers the pages of citizens' letters."""

from collections.abc import Iterator

from sqlalchemy import Connection

from hub.auth.posts import DELEGATION_POSTS
from hub.catalogue import text
from office.casework.letters import (
    amending,
    annulment,
    detail_views,
    entry_views,
    from_incoming,
    from_petition,
    identity_views,
    lists,
    oversight,
    paper_views,
    papers,
    scans,
    slip,
    step_views,
    store,
    today,
)
from office.casework.letters.importing.importer import IMPORTER
from office.casework.letters.jobs import MASK_NAMES
from office.casework.letters.paper_privacy import mask_changed_papers
from office.casework.letters.permissions import (
    GRANT,
    KEEP,
    READ,
    REVIEW,
    has_permit,
    is_granted,
    permit_units,
)
from office.casework.letters.rules import State
from office.casework.letters.sealing import OVERWRITE
from office.casework.letters.store import PATH
from office.casework.letters.tables import Letter, letters, permits
from office.casework.petitions.permissions import KEEP as KEEP_PETITIONS
from office.kit.changes import CHANGED, Change
from office.kit.holdings import HOLDINGS, Departure, Held, Holding
from office.kit.hooks import DEPENDENTS
from office.kit.rights.tables import Unit
from office.kit.search.sources import OwnSearch, TableSearch
from office.kit.slice import Area, Entry, Page, Slice
from office.kit.unit_merge import UNIT_MERGED, select_rows
from office.papers.outgoing.hooks import (
    BEFORE_SIGNING,
    PAPER_ANNULLED,
    PAPER_ISSUED,
    PAPER_PAGE,
    PAPER_WITHDRAWN,
)
from office.papers.paperwork.drafts import DRAFT_LOADERS
from office.papers.registers.permissions import KEEP as KEEP_REGISTERS

READERS, KEEPERS, ONE = READ.allowed, KEEP.allowed, f"{PATH}/{{id}}"
FIGURES = f"{PATH}?show=figures"

# An answer that is not yet evaluated may be sent back.
UNSETTLED = letters.c.state.in_((State.MONITORING, State.ANSWERED))


def merged(tx: Change, old: Unit, heir: Unit) -> dict[str, int]:
    """When an authority is merged into another, reassign its unsettled letters to that one.

    Return their count under the catalogue key that reports it.
    """
    rows = select_rows(tx, letters, letters.c.body == old.name, UNSETTLED)
    for letter in map(Letter.from_row, rows):
        store.amend(tx, letter.id, body=heir.name)
    return {"letters.handed_over": len(rows)}


def _find(connection: Connection, departure: Departure) -> Iterator[Held]:
    """Yield a departing person's permit to see denouncers, if any, and whether they lose it."""
    if not is_granted(connection, departure.person):
        return
    has_moved = departure.left_units & permit_units(connection)
    keeps_access = departure.keeps(READ.allowed | DELEGATION_POSTS) and not has_moved
    yield Held(
        id=departure.person,
        title=text(departure.request.user.language, "letters.held_permit"),
        lost=not (keeps_access and has_permit(connection, departure.person, departure.day)),
        otherwise="end",
    )


def _revoke(tx: Change, _: Departure, person: str) -> None:
    tx.delete(permits, person)


HOLDING = Holding(
    label="letters.held_permits", find=_find, columns=[permits.c.id], end=_revoke, is_access=True
)


SLICE = Slice(
    pages=[
        Page(PATH, READERS, lists.list_page, lists.save_view),
        lists.EXPORTER.page,
        *IMPORTER.pages,
        Page(f"{PATH}/new", KEEPERS, entry_views.new, entry_views.new),
        Page(ONE, READERS, detail_views.page),
        Page(f"{ONE}/edit", KEEPERS, entry_views.edit, entry_views.edit),
        Page(f"{ONE}/signed", KEEPERS, post=entry_views.record_signature),
        Page(f"{ONE}/do", KEEPERS, step_views.step, step_views.step),
        Page(f"{ONE}/undo", KEEPERS, post=step_views.undo),
        Page(f"{ONE}/papers/{{step}}/{{format}}", READERS, paper_views.paper, paper_views.paper),
        Page(f"{ONE}/slip", KEEPERS, slip.page),
        Page(f"{ONE}/reissue", KEEPERS, slip.reissue, slip.reissue),
        Page(f"{ONE}/scans", KEEPERS, post=scans.add, file=True),
        Page(f"{ONE}/scans/{{scan}}", READERS, scans.send_or_remove, scans.send_or_remove),
        Page(f"{PATH}/writers/{{id}}", READERS, identity_views.look, identity_views.look),
        Page(
            f"{PATH}/writers/{{id}}/edit", KEEPERS, identity_views.correct, identity_views.correct
        ),
        Page(oversight.LOOKS, REVIEW.allowed, oversight.review),
        Page(f"{PATH}/permits", GRANT.allowed, post=oversight.grant),
        Page(
            "/office/petitions/{id}/letter",
            KEEP_PETITIONS.allowed,
            from_petition.to_letters,
            from_petition.to_letters,
        ),
        Page(
            "/office/incoming/{id}/letter",
            KEEP_REGISTERS.allowed,
            from_incoming.to_letters,
            from_incoming.to_letters,
        ),
    ],
    entries=[
        Entry(
            Area.VOTERS, "letters.title", PATH, today.waiting, order=4, keywords="letters.keywords"
        ),
        Entry(Area.VOTERS, "letters.form_new", f"{PATH}/new", action=True),
        Entry(Area.VOTERS, "letters.importing", f"{PATH}/import", action=True),
        Entry(Area.VOTERS, "letters.looks", oversight.LOOKS, action=True),
        Entry(Area.VOTERS, "letters.figures", FIGURES, parent=PATH, action=True),
    ],
    jobs=[lists.EXPORTER.job, IMPORTER.job, OVERWRITE, MASK_NAMES, annulment.RETURN_MISSED],
    search=[
        TableSearch(
            "letters.title", letters, lambda row: today.hit_of(Letter.from_row(row)), today.visible
        ),
        OwnSearch("letters.by_writer", today.by_writer, {}),
    ],
    today=today.today,
    manual="letters",
    hooks=[
        DRAFT_LOADERS.implement({papers.SUBJECT: paper_views.load_draft}),
        PAPER_PAGE.implement(detail_views.paper_page),
        UNIT_MERGED.implement(merged),
        CHANGED.implement(mask_changed_papers),
        BEFORE_SIGNING.implement(paper_views.check_numbering),
        PAPER_ISSUED.implement(amending.issued),
        PAPER_ANNULLED.implement(annulment.paper_voided),
        PAPER_WITHDRAWN.implement(annulment.paper_voided),
        DEPENDENTS.implement(annulment.dependents),
        HOLDINGS.implement([HOLDING]),
    ],
)

"""Registers the programme of supervision and the pages of each."""

from sqlalchemy import select

from hub.web.access import ANYBODY
from office.casework.tasks.doing.links import LINKS
from office.casework.tasks.doing.pages import work_pages
from office.casework.tasks.passages import SOURCE_TABLES, TASK_SOURCES
from office.kit.changes import Change
from office.kit.hooks import DEPENDENTS, SECTIONS, Section, Slot
from office.kit.live.sockets import changes_page
from office.kit.rights.groups import LEADERS, OFFICE
from office.kit.rights.tables import Unit
from office.kit.slice import Area, Entry, Page, Slice
from office.kit.unit_merge import UNIT_MERGED, belongs_to_body, reassign_rows, select_rows
from office.oversight.supervision import (
    actions,
    amending,
    conclusion,
    delegation,
    detail_views,
    drafts,
    hooks,
    paper_views,
    plan_views,
    programme,
    replies,
    today,
)
from office.oversight.supervision.permissions import KEEP, PATH, READ
from office.oversight.supervision.tables import SupervisedBody, bodies, papers, supervisions
from office.oversight.supervision.teams import list_teams, teams_with_leavers
from office.papers.outgoing.hooks import PAPER_ANNULLED, PAPER_ISSUED, TYPED_NUMBERS
from office.papers.paperwork.drafts import DRAFT_LOADERS
from office.sessions.meetings.queries import TEAMS

READERS, KEEPERS = READ.allowed, KEEP.allowed
ONE = f"{PATH}/{{id}}"
PAPER = f"{ONE}/papers/{{kind}}"
LINKED_NOTICE = f"{LINKS.keys.path}/{{key}}/notice"
SHOWN = ("supervision", "field_visit", "task")  # how the names of their tables begin

IS_OPEN = supervisions.c.closed_on.is_(None)


def merged(tx: Change, old: Unit, heir: Unit) -> dict[str, int]:
    """Put a merged unit's heir in its place in all open supervisions, and return their count."""
    overseer = {"unit": heir.id, "overseer": heir.name}
    led = reassign_rows(tx, supervisions, overseer, supervisions.c.unit == old.id, IS_OPEN)
    lasting = bodies.c.supervision.in_(select(supervisions.c.id).where(IS_OPEN))
    with_heir = {
        entry.supervision
        for entry in select_rows(tx, bodies, belongs_to_body(bodies, heir), lasting)
    }
    supervised = select_rows(tx, bodies, belongs_to_body(bodies, old), lasting)
    for body in map(SupervisedBody.from_row, supervised):
        if body.supervision in with_heir:
            tx.delete(bodies, body.id)
        else:
            tx.update(bodies, body.id, body=heir.name, unit=heir.id)
    return {"units.moved_supervisions": led + len(supervised)}


SLICE = Slice(
    pages=[
        Page(PATH, READERS, programme.page),
        Page(f"{PATH}/programme", OFFICE | LEADERS, programme.edit, programme.edit),
        Page(f"{PATH}/new", KEEPERS, plan_views.edit, plan_views.edit),
        changes_page(f"{PATH}/changes", READERS, SHOWN),
        Page(ONE, READERS, detail_views.page),
        Page(f"{ONE}/edit", KEEPERS, plan_views.edit, plan_views.edit),
        Page(f"{ONE}/delegation", KEEPERS, delegation.edit, delegation.edit, delegation.FIELDS),
        Page(f"{ONE}/close", KEEPERS, actions.close, actions.close),
        Page(f"{ONE}/reopen", KEEPERS, post=actions.reopen),
        Page(f"{ONE}/remind", KEEPERS, post=actions.remind),
        Page(f"{ONE}/replies", KEEPERS, post=replies.ask, fields=delegation.FIELDS),
        Page(f"{ONE}/undo", KEEPERS, post=actions.undo),
        # Papers in the outgoing register store this address.
        Page(PAPER, READERS, paper_views.redirect_to_paper),
        Page(f"{PAPER}/issued", KEEPERS, paper_views.record, paper_views.record),
        Page(f"{PAPER}/unrecord", KEEPERS, paper_views.unrecord, paper_views.unrecord),
        *work_pages("/notice", paper_views.notice_of_task),
        *LINKS.logged([Page(LINKED_NOTICE, ANYBODY, paper_views.notice_of_task, doors=())]),
        *detail_views.FILES.pages(),
    ],
    entries=[
        Entry(Area.FOLLOW_UP, "areas.supervision", PATH, order=3, keywords="supervision.keywords"),
        Entry(Area.FOLLOW_UP, "supervision.add", f"{PATH}/new", action=True),
    ],
    search=today.SEARCH,
    today=today.today,
    manual="supervision",
    hooks=[
        DRAFT_LOADERS.implement({"supervision": drafts.load_draft}),
        TEAMS.implement(list_teams),
        SECTIONS.implement(
            [Section(Slot.TERM_END, "supervision/term_end.html", "teams", teams_with_leavers)]
        ),
        UNIT_MERGED.implement(merged),
        TYPED_NUMBERS.implement(select(papers.c.notation, papers.c.day).filter_by(outgoing=None)),
        PAPER_ISSUED.implement(amending.issued),
        PAPER_ANNULLED.implement(hooks.annulled),
        TASK_SOURCES.implement(
            {"conclusion": conclusion.passages, "outline": conclusion.outline_passages}
        ),
        SOURCE_TABLES.implement(
            dict.fromkeys(("conclusion", "outline"), ("supervision_paper", "outgoing_paper"))
        ),
        DEPENDENTS.implement(conclusion.dependents),
    ],
)

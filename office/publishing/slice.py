"""Registers the overview of what is public, and the publishing of sessions."""

from office.documents.dossiers.secrecy import IS_ON_PORTAL
from office.documents.redaction.tables import public_copies
from office.kit.changes import Change
from office.kit.hooks import Section, Slot
from office.kit.roles import RECORD_KEEPERS
from office.kit.slice import SESSION, Area, Entry, Page, Period, Slice
from office.publishing import hold_views, notifications, secrecy, views
from office.publishing.audit import AUDIT
from office.publishing.checklist import checklist
from office.publishing.editions import count_change
from office.publishing.panel import ONE, PATH
from office.publishing.papers import queue_copies
from office.publishing.resolutions.bulk import PUBLISH_ACTS, WITHDRAW_ACTS
from office.publishing.resolutions.replaced_texts import publish_replaced
from office.publishing.sessions import paper_section
from office.publishing.sessions import views as session
from office.publishing.sessions.earlier_minutes import MEND
from office.publishing.sessions.jobs import PREPARE
from office.publishing.sessions.journal_notes import CATCH_UP
from office.publishing.sessions.meeting_papers import SHARE_PAPER, file_paper
from office.publishing.sessions.today import today

OF_SESSION = f"{SESSION}/publishing"
TICKS = 5000


def changed(tx: Change) -> None:
    """Outdate the portal's caches, and let it follow a replaced text or new bars."""
    count_change(tx.connection)
    publish_replaced(tx)
    if blacked_out := tx.touched.get(public_copies.name):
        queue_copies(tx.connection, blacked_out)


SLICE = Slice(
    pages=[
        Page(PATH, RECORD_KEEPERS, get=views.overview, post=views.publish_chosen, fields=TICKS),
        Page(f"{PATH}/open", RECORD_KEEPERS, post=hold_views.release),
        Page(ONE, RECORD_KEEPERS, get=views.preview, post=views.publish),
        Page(f"{ONE}/withdraw", RECORD_KEEPERS, post=views.withdraw),
        Page(OF_SESSION, RECORD_KEEPERS, get=session.choose, post=session.prepare, fields=TICKS),
        Page(f"{OF_SESSION}/preview", RECORD_KEEPERS, get=session.preview, post=session.publish),
        Page(f"{OF_SESSION}/withdraw", RECORD_KEEPERS, post=session.withdraw),
        Page(f"{OF_SESSION}/papers", RECORD_KEEPERS, post=file_paper),
    ],
    entries=[
        Entry(Area.PORTAL, "publishing.title", PATH, order=1, keywords="publishing.keywords"),
        Entry(
            Area.MEETINGS,
            "publishing.session",
            OF_SESSION,
            after_opening=True,
            period=Period.AFTER,
            order=16,
        ),
    ],
    sections=[
        Section(Slot.PAPER, "publishing/paper_section.html", "publication", paper_section.load),
        Section(Slot.MEETING, "publishing/body_access.html", "access", session.meeting_access),
    ],
    jobs=[PREPARE, CATCH_UP, MEND, AUDIT, SHARE_PAPER, PUBLISH_ACTS, WITHDRAW_ACTS],
    today=lambda request: [
        *hold_views.today(request),
        *today(request),
        *notifications.today(request),
    ],
    hooks=[IS_ON_PORTAL.implement(secrecy.is_on_portal)],
    made_secret=secrecy.on_made_secret,
    changed=changed,
    erased=secrecy.on_erased,
    checklist=checklist,
    manual="publishing",
)

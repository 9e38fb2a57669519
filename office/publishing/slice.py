"""Registers the overview of what is public, and the publishing of sessions."""

from office.kit.roles import RECORDING
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.publishing import announcing, pages, secrecy
from office.publishing.sessions import outdated_files
from office.publishing.sessions import pages as session
from office.publishing.sessions.annulling import WATCH
from office.publishing.sessions.demo import PUBLISH, publish_demo_session
from office.publishing.sessions.making import PREPARE
from office.publishing.sessions.today import today

OF_SESSION = f"{SESSION}/publishing"
TICKS = 5000

SLICE = Slice(
    pages=[
        Page(pages.PATH, RECORDING, get=pages.overview, post=pages.publish_chosen, fields=TICKS),
        Page(pages.ONE, RECORDING, get=pages.one, post=pages.publish),
        Page(f"{pages.ONE}/withdraw", RECORDING, post=pages.withdraw),
        Page(OF_SESSION, RECORDING, get=session.choose, post=session.prepare, fields=TICKS),
        Page(f"{OF_SESSION}/preview", RECORDING, get=session.preview, post=session.publish),
        Page(outdated_files.PATH, RECORDING, get=outdated_files.page),
    ],
    entries=[
        Entry(Area.PORTAL, "publishing.title", pages.PATH),
        Entry(Area.PORTAL, "publishing.session", OF_SESSION),
        Entry(Area.PORTAL, "redaction.list", outdated_files.PATH),
    ],
    jobs=[PREPARE, PUBLISH, WATCH],
    today=lambda ask: [*today(ask), *announcing.today(ask)],
    made_secret=secrecy.made_secret,
    erased=secrecy.erased,
    demo=publish_demo_session,
    manual="publishing",
)

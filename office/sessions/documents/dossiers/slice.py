"""Registers the office's pages for a session's documents, and the jobs for its ZIP."""

from hub.web.access import InAnySession
from office.kit.slice import Area, Entry, Page, Period, Slice
from office.sessions.documents.access import APPROVERS, KEEPERS
from office.sessions.documents.dossiers import (
    actions,
    dossier,
    edit_views,
    issue_views,
    lists,
    secrecy,
    today,
    unopened,
    viewer,
)
from office.sessions.documents.dossiers.bundle import views as bundle
from office.sessions.documents.dossiers.bundle.jobs import PACK
from office.sessions.documents.dossiers.bundle.storage import DROP_OLD
from office.sessions.documents.dossiers.checklist import checklist
from office.sessions.documents.dossiers.paths import ITEM, LIST, READ, VERSION
from office.sessions.documents.dossiers.questions import DELETE, RETURN, WITHDRAW
from office.sessions.session.start.hooks import CHECKLIST

VIEWERS = KEEPERS | APPROVERS

SLICE = Slice(
    pages=[
        Page(LIST, VIEWERS, get=lists.index),
        Page(f"{LIST}/acts", VIEWERS, post=actions.act, fields=issue_views.FIELDS),
        Page(
            f"{LIST}/issue", KEEPERS, issue_views.index, issue_views.send, fields=issue_views.FIELDS
        ),
        Page(f"{LIST}/zip", KEEPERS, bundle.index, bundle.make),
        Page(f"{LIST}/zip/file", KEEPERS, get=bundle.file),
        Page(ITEM, VIEWERS, get=dossier.index),
        Page(f"{ITEM}/paper", KEEPERS, secrecy.ask_about_item, secrecy.change_item),
        Page(f"{VERSION}/edit", KEEPERS, edit_views.index, edit_views.save),
        Page(f"{VERSION}/return", VIEWERS, RETURN.ask, RETURN.answer),
        Page(f"{VERSION}/withdraw", KEEPERS, WITHDRAW.ask, WITHDRAW.answer),
        Page(f"{VERSION}/delete", KEEPERS, DELETE.ask, DELETE.answer),
        Page(f"{VERSION}/secret", KEEPERS, secrecy.ask_about_document, secrecy.erase_document),
        Page(f"{VERSION}/unopened", VIEWERS, unopened.index, unopened.remind),
        Page(READ, InAnySession(VIEWERS), get=viewer.read),
        Page(f"{READ}/original", InAnySession(VIEWERS), get=viewer.original),
    ],
    entries=[
        Entry(
            Area.MEETINGS,
            "dossiers.title",
            LIST,
            count=today.count,
            also="/office/documents",
            period=Period.BEFORE,
            order=2,
            keywords="dossiers.keywords",
        )
    ],
    jobs=[PACK, DROP_OLD],
    today=today.today,
    hooks=[CHECKLIST.implement(checklist)],
    manual="documents",
)

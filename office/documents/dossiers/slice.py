"""Registers the dossiers."""

from office.documents.access import APPROVERS, KEEPERS
from office.documents.dossiers import (
    acts,
    dossier,
    editing,
    issuing,
    listing,
    secrecy,
    today,
    unopened,
    viewer,
)
from office.documents.dossiers.bundle import pages as bundle
from office.documents.dossiers.bundle.keeping import DROP_OLD
from office.documents.dossiers.bundle.packing import PACK
from office.documents.dossiers.paths import ITEM, LIST, READ, VERSION
from office.documents.dossiers.questions import DELETE, RETURN, WITHDRAW
from office.kit.slice import Area, Entry, Page, Slice

LOOKING = KEEPERS | APPROVERS

SLICE = Slice(
    pages=[
        Page(LIST, LOOKING, get=listing.front),
        Page(f"{LIST}/acts", LOOKING, post=acts.act, fields=issuing.FIELDS),
        Page(f"{LIST}/issue", KEEPERS, issuing.front, issuing.send, fields=issuing.FIELDS),
        Page(f"{LIST}/zip", KEEPERS, bundle.front, bundle.make),
        Page(f"{LIST}/zip/file", KEEPERS, get=bundle.file),
        Page(ITEM, LOOKING, get=dossier.front),
        Page(f"{ITEM}/paper", KEEPERS, secrecy.ask_about_item, secrecy.change_item),
        Page(f"{VERSION}/edit", KEEPERS, editing.front, editing.save),
        Page(f"{VERSION}/return", LOOKING, RETURN.ask, RETURN.answer),
        Page(f"{VERSION}/withdraw", KEEPERS, WITHDRAW.ask, WITHDRAW.answer),
        Page(f"{VERSION}/delete", KEEPERS, DELETE.ask, DELETE.answer),
        Page(f"{VERSION}/secret", KEEPERS, secrecy.ask_about_document, secrecy.erase_document),
        Page(f"{VERSION}/unopened", LOOKING, unopened.front, unopened.remind),
        Page(READ, LOOKING, get=viewer.read),
        Page(f"{READ}/original", LOOKING, get=viewer.original),
    ],
    entries=[
        Entry(Area.DOCUMENTS, "dossiers.title", LIST, count=today.count, also="/office/documents")
    ],
    jobs=[PACK, DROP_OLD],
    today=today.today,
    manual="documents",
)

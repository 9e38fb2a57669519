"""Registers the pages that pass a petition up or return it, and the hook that replies."""

from collections.abc import Collection

from sqlalchemy import select

from hub.errors import UserError
from office.casework.petitions.passing import views
from office.casework.petitions.passing.commune import take_reply, take_status
from office.casework.petitions.passing.province import reply_to_changes, take_petition
from office.casework.petitions.passing.tables import origins, passes
from office.casework.petitions.permissions import KEEP
from office.casework.petitions.store import PATH
from office.kit.changes import CHANGED, Change
from office.kit.database.records import fetch_all
from office.kit.hooks import SECTIONS, SUBJECTS_ERASED, Section, Slot
from office.kit.slice import Page, Slice
from office.kit.subjects import Subject
from office.papers.exchange.erasure import erase_package
from office.papers.exchange.hooks import PETITION_PASSING, PetitionPassing
from office.papers.exchange.outbox import QUEUED, fault_of
from office.papers.exchange.tables import InboxMessage, inbox, outbox


def erase_petitions(tx: Change, subjects: Collection[str]) -> None:
    """Erase the packages in which these petitions came or went, and stop any still queued."""
    parsed = map(Subject.parse, subjects)
    if not (ids := [subject.id for subject in parsed if subject.kind == "petition"]):
        return
    arrived = select(inbox).join_from(inbox, origins).where(origins.c.petition.in_(ids))
    for package in fetch_all(tx.connection, InboxMessage, arrived):
        erase_package(tx, package)
    sent = outbox.update().where(
        outbox.c.id.in_(select(passes.c.package).where(passes.c.petition.in_(ids)))
    )
    stopped = fault_of(UserError("passing.became_letter"))
    tx.connection.execute(sent.where(QUEUED).values(ended_at=tx.now, fault=stopped))
    tx.connection.execute(sent.values(envelope=""))


SLICE = Slice(
    pages=[
        Page(f"{PATH}/{{id}}/pass-up", KEEP.allowed, views.pass_up, views.pass_up),
        Page(f"{PATH}/{{id}}/send-back", KEEP.allowed, views.send_back, views.send_back),
        Page(f"{PATH}/{{id}}/send-again", KEEP.allowed, post=views.retry),
    ],
    hooks=[
        PETITION_PASSING.implement(PetitionPassing(take_status, take_petition, take_reply)),
        SECTIONS.implement([Section(Slot.PETITION, "passing/parts.html", "way", views.panel)]),
        CHANGED.implement(reply_to_changes),
        SUBJECTS_ERASED.implement(erase_petitions),
    ],
    manual="levels",
)

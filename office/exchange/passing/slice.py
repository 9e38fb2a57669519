"""Registers the pages that pass a petition up or return it, and the hook that replies."""

from office.exchange.passing import views
from office.exchange.passing.erasure import erase_petitions
from office.exchange.passing.province import reply_to_changes
from office.kit.hooks import Section, Slot
from office.kit.slice import Page, Slice
from office.petitions.permissions import KEEP
from office.petitions.store import PATH

SLICE = Slice(
    pages=[
        Page(f"{PATH}/{{id}}/pass-up", KEEP.allowed, views.pass_up, views.pass_up),
        Page(f"{PATH}/{{id}}/send-back", KEEP.allowed, views.send_back, views.send_back),
        Page(f"{PATH}/{{id}}/send-again", KEEP.allowed, post=views.retry),
    ],
    sections=[Section(Slot.PETITION, "passing/parts.html", "way", views.panel)],
    changed=reply_to_changes,
    subjects_erased=erase_petitions,
    manual="levels",
)

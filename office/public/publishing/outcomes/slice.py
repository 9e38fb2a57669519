"""Registers what is added to resolutions, promises and petitions, and what takes them off."""

from office.kit.hooks import DEPENDENTS
from office.kit.roles import RECORD_KEEPERS
from office.kit.slice import Page, Slice
from office.papers.outgoing.hooks import PAPER_ANNULLED
from office.public.publishing.outcomes import dependents, proof_views, text_views
from office.public.publishing.outcomes.erasure import FORGET, SWEEP, erase_lost, on_made_secret
from office.public.publishing.resolutions import wording_views
from office.sessions.documents.hooks import FILE_ERASED, MADE_SECRET

SLICE = Slice(
    pages=[
        Page(proof_views.PATH, RECORD_KEEPERS, proof_views.choose, proof_views.save, fields=5000),
        Page(f"{proof_views.PATH}/{{file}}", RECORD_KEEPERS, proof_views.show_file),
        Page(text_views.PATH, RECORD_KEEPERS, text_views.edit, text_views.edit, fields=5000),
        Page(
            wording_views.PATH, RECORD_KEEPERS, wording_views.enter, wording_views.save, file=True
        ),
        Page(f"{wording_views.PATH}/title", RECORD_KEEPERS, post=wording_views.save_title),
        Page(f"{wording_views.PATH}/guidance", RECORD_KEEPERS, post=wording_views.save_guidance),
    ],
    today=dependents.today,
    manual="portal-results",
    jobs=[FORGET, SWEEP],
    hooks=[
        DEPENDENTS.implement(dependents.public_pages),
        PAPER_ANNULLED.implement(erase_lost),
        FILE_ERASED.implement(erase_lost),
        MADE_SECRET.implement(on_made_secret),
    ],
)

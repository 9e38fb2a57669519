"""Registers what is added to resolutions, promises and petitions, and what takes them off."""

from office.kit.roles import RECORDING
from office.kit.slice import Page, Slice
from office.publishing.outcomes import demo, proof_pages, text_pages
from office.publishing.outcomes.erasing import FORGET, SWEEP, erase_lost, made_secret
from office.publishing.resolutions import wording_pages

SLICE = Slice(
    pages=[
        Page(proof_pages.PATH, RECORDING, proof_pages.choose, proof_pages.keep, fields=5000),
        Page(f"{proof_pages.PATH}/{{file}}", RECORDING, proof_pages.look),
        Page(text_pages.PATH, RECORDING, text_pages.edit, text_pages.edit, fields=5000),
        Page(wording_pages.PATH, RECORDING, wording_pages.enter, wording_pages.keep, file=True),
        Page(f"{wording_pages.PATH}/title", RECORDING, post=wording_pages.keep_title),
        Page(f"{wording_pages.PATH}/guidance", RECORDING, post=wording_pages.keep_guidance),
    ],
    manual="portal-results",
    jobs=[FORGET, SWEEP, demo.MAKE],
    demo=demo.add_demo_outcomes,
    annulled=erase_lost,
    erased=erase_lost,
    made_secret=made_secret,
)

"""Registers the pages that compare, merge and split petitions."""

from hub.web.visit import Site
from office.kit.slice import Area, Entry, Page, Slice
from office.petitions.likeness import pages
from office.petitions.likeness.sweeping import SWEEP, sweep
from office.petitions.rights import KEEP, READ


def _demo(site: Site) -> None:
    sweep(site.office)


SLICE = Slice(
    pages=[
        Page(pages.PILE, KEEP.allowed, pages.pile, pages.judge_in_pile),
        Page(pages.PAIR, READ.allowed, pages.compare, pages.judge_pair),
        Page(pages.SPLIT, KEEP.allowed, pages.splitting, pages.split),
    ],
    entries=[Entry(Area.PETITIONS, "likeness.title", pages.PILE, pages=[pages.PAIR])],
    jobs=[SWEEP],
    today=pages.today,
    manual="petition-duplicates",
    demo=_demo,
)

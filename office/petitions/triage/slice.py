"""Registers the pages on which petitions are classified."""

from office.kit.slice import Area, Entry, Page, Slice
from office.petitions.records import PATH
from office.petitions.rights import KEEP
from office.petitions.triage import asking, moving, pages, pile

KEEPERS, ONE = KEEP.allowed, f"{PATH}/{{id}}"

SLICE = Slice(
    pages=[
        Page(pile.PILE, KEEPERS, pages.next_one),
        Page(f"{pile.PILE}/undo", KEEPERS, post=pages.undo),
        Page(f"{ONE}/triage", KEEPERS, pages.one, pages.decide),
        Page(f"{ONE}/letter", KEEPERS, moving.to_letters, moving.to_letters),
        Page(f"{ONE}/ask-back", KEEPERS, asking.question, asking.question),
        Page(f"{ONE}/reply", asking.REPLYING, asking.reply, asking.reply),
    ],
    entries=[
        Entry(
            Area.PETITIONS, "triage.entry", pile.PILE, count=pile.waiting, pages=[f"{ONE}/triage"]
        )
    ],
    jobs=[moving.OVERWRITE],
    today=pile.today,
    manual="petition-triage",
)

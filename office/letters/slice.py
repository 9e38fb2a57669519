"""Registers the pages of citizens' letters."""

from office.kit.search.sources import OwnSearch, TableSearch
from office.kit.slice import Area, Entry, Page, Slice
from office.letters import (
    detail,
    entering,
    figures,
    handling,
    listing,
    looking,
    oversight,
    scans,
    slip,
    today,
)
from office.letters.demo import add_demo_letters
from office.letters.records import PATH
from office.letters.rights import GRANT, KEEP, READ, REVIEW
from office.letters.tables import letters

READERS, KEEPERS, ONE = READ.allowed, KEEP.allowed, f"{PATH}/{{id}}"

SLICE = Slice(
    pages=[
        Page(PATH, READERS, listing.every, listing.save_view),
        listing.EXPORTER.page,
        Page(f"{PATH}/figures", READERS, figures.page),
        Page(f"{PATH}/new", KEEPERS, entering.new, entering.new),
        Page(ONE, READERS, detail.page),
        Page(f"{ONE}/edit", KEEPERS, entering.edit, entering.edit),
        Page(f"{ONE}/do", KEEPERS, handling.step, handling.step),
        Page(f"{ONE}/undo", KEEPERS, post=handling.undo),
        Page(f"{ONE}/papers/{{step}}/{{format}}", READERS, handling.paper, handling.paper),
        Page(f"{ONE}/slip", KEEPERS, slip.page),
        Page(f"{ONE}/scans", KEEPERS, post=scans.add, file=True),
        Page(f"{ONE}/scans/{{scan}}", READERS, scans.one, scans.one),
        Page(f"{PATH}/writers/{{id}}", READERS, looking.look, looking.look),
        Page(f"{PATH}/writers/{{id}}/edit", KEEPERS, looking.correct, looking.correct),
        Page(oversight.LOOKS, REVIEW.allowed, oversight.review),
        Page(f"{PATH}/permits", GRANT.allowed, post=oversight.grant),
    ],
    entries=[
        Entry(Area.LETTERS, "letters.title", PATH, today.waiting),
        Entry(Area.LETTERS, "letters.looks", oversight.LOOKS),
        Entry(Area.REPORTS, "letters.figures", f"{PATH}/figures"),
    ],
    jobs=[listing.EXPORTER.job],
    search=[
        TableSearch("letters.title", letters, today.hit_of, today.visible),
        OwnSearch("letters.by_writer", today.by_writer, {}),
    ],
    today=today.today,
    manual="letters",
    demo=add_demo_letters,
)

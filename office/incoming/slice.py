"""The register of incoming papers."""

from office.incoming import assigning, entering, listing, paper, signatures
from office.incoming.book import IMPORTER
from office.incoming.demo import add_demo_arrivals
from office.incoming.tables import READ, incoming
from office.kit.search.sources import TableSearch
from office.kit.slice import Page, Slice
from office.registers.books import IN
from office.registers.rights import KEEP, OVERSEE

READERS, KEEPERS, ONE = READ.allowed, KEEP.allowed, f"{IN}/{{id}}"

SLICE = Slice(
    pages=[
        Page(IN, READERS, listing.book),
        Page(f"{IN}/year/{{year}}", READERS, listing.book),
        listing.PRINTER.page,
        *IMPORTER.pages,
        Page(f"{IN}/undo", KEEPERS, post=listing.undo_import),
        Page(f"{IN}/new", KEEPERS, entering.new, entering.new),
        Page(f"{ONE}/edit", KEEPERS, entering.edit, entering.edit),
        Page(ONE, READERS, paper.page, paper.act),
        Page(f"{ONE}/assign", OVERSEE.allowed, assigning.page, assigning.page),
        Page(f"{ONE}/check", KEEPERS, post=paper.check_again),
        Page(f"{ONE}/return", KEEPERS, paper.give_back, paper.give_back),
        Page(f"{ONE}/secret", KEEPERS, paper.erase, paper.erase),
        *paper.FILES.pages(),
    ],
    jobs=[*listing.JOBS, signatures.RECEIVE, signatures.CHECK],
    search=[TableSearch("incoming.title", incoming, listing.hit_of, listing.readable)],
    today=assigning.today,
    manual="registers",
    demo=add_demo_arrivals,
)

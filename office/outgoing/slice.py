"""The register of outgoing papers."""

from office.kit.search.sources import TableSearch
from office.kit.slice import Area, Entry, Page, Slice
from office.outgoing import annulment, entering, listing, numbers, paper, today
from office.outgoing.demo import add_demo_papers
from office.outgoing.reading import findable, hit_of
from office.outgoing.sending import MOST_RECIPIENTS
from office.outgoing.tables import outgoing
from office.registers.books import IN, OUT, REFUSED, WAITING
from office.registers.rights import KEEP, OVERSEE

READERS, KEEPERS, ONE = OVERSEE.allowed, KEEP.allowed, f"{OUT}/{{id}}"

SLICE = Slice(
    pages=[
        Page(OUT, READERS, listing.book),
        Page(f"{OUT}/year/{{year}}", READERS, listing.book),
        Page(WAITING, READERS, listing.waiting),
        Page(REFUSED, READERS, listing.refused),
        listing.PRINTER.page,
        Page(numbers.NUMBERS, KEEPERS, numbers.numbers, numbers.numbers),
        Page(f"{OUT}/codes", KEEPERS, numbers.body_codes, numbers.body_codes),
        Page(f"{OUT}/new", KEEPERS, entering.form, entering.form),
        Page(f"{ONE}/edit", KEEPERS, entering.form, entering.form),
        Page(ONE, READERS, paper.page),
        Page(f"{ONE}/do/{{step}}", KEEPERS, post=paper.act, fields=MOST_RECIPIENTS + 10),
        Page(f"{ONE}/annul", KEEPERS, paper.annul, paper.annul),
        Page(f"{ONE}/withdraw", KEEPERS, paper.withdraw, paper.withdraw),
        Page(f"{ONE}/secret", KEEPERS, paper.erase, paper.erase),
        Page(f"{ONE}/annulment", READERS, annulment.record),
        *paper.FILES.pages(),
    ],
    entries=[Entry(Area.REGISTERS, "outgoing.books", OUT, today.waiting, also=IN)],
    jobs=[listing.PRINTER.job, paper.RECEIVE],
    search=[TableSearch("outgoing.title", outgoing, hit_of, findable)],
    today=today.today,
    manual="registers",
    demo=add_demo_papers,
    made_secret=paper.forget,
)

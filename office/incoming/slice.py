"""The register of incoming papers."""

from office.incoming import assignment_views, entry_views, holdings, lists, paper, signatures
from office.incoming.book import IMPORTER
from office.incoming.tables import READ, incoming
from office.incoming.today import today
from office.kit.search.sources import TableSearch
from office.kit.slice import Area, Entry, Page, Slice
from office.registers.books import IN
from office.registers.permissions import KEEP, OVERSEE

READERS, KEEPERS, ONE = READ.allowed, KEEP.allowed, f"{IN}/{{id}}"

SLICE = Slice(
    pages=[
        Page(IN, READERS, lists.book),
        Page(f"{IN}/year/{{year}}", READERS, lists.book),
        lists.PRINTER.page,
        *IMPORTER.pages,
        Page(f"{IN}/undo", KEEPERS, post=lists.undo_import),
        Page(f"{IN}/new", KEEPERS, entry_views.new, entry_views.new),
        Page(f"{ONE}/edit", KEEPERS, entry_views.edit, entry_views.edit),
        Page(ONE, READERS, paper.page, paper.act),
        Page(f"{ONE}/assign", OVERSEE.allowed, assignment_views.page, assignment_views.page),
        Page(f"{ONE}/check", KEEPERS, post=paper.check_again),
        Page(f"{ONE}/return", KEEPERS, paper.give_back, paper.give_back),
        Page(f"{ONE}/secret", KEEPERS, paper.erase, paper.erase),
        *paper.FILES.pages(),
    ],
    entries=[
        Entry(Area.DOCUMENTS, "incoming.title", IN, order=1, keywords="incoming.keywords"),
        Entry(Area.DOCUMENTS, "incoming.enter", f"{IN}/new", parent=IN, action=True),
    ],
    jobs=[*lists.JOBS, signatures.RECEIVE, signatures.CHECK, signatures.RECHECK],
    search=[TableSearch("incoming.title", incoming, lists.hit_of, lists.readable)],
    today=today,
    manual="registers",
    register_tabs=lists.tabs,
    holdings=[holdings.HOLDING],
)

"""The register of outgoing papers. `office.papers.signing` adds the pages that signers share."""

from msgspec.structs import replace

from hub.web.access import ACCOUNT_HOLDERS, SEAT_DOOR
from office.kit.holdings import HOLDINGS
from office.kit.search.sources import TableSearch
from office.kit.slice import Area, Entry, Page, Slice
from office.papers.outgoing import (
    annulment,
    entry_views,
    holdings,
    in_accounts,
    lists,
    numbers,
    paper,
    reached,
    scans,
    today,
)
from office.papers.outgoing.hooks import PAPER_ISSUED
from office.papers.outgoing.queries import findable, hit_of
from office.papers.outgoing.tables import outgoing
from office.papers.registers.books import OUT, REFUSED
from office.papers.registers.permissions import KEEP, OVERSEE
from office.papers.registers.tabs import REGISTER_TABS
from office.sessions.documents.hooks import MADE_SECRET

READERS, KEEPERS, ONE = OVERSEE.allowed, KEEP.allowed, f"{OUT}/{{id}}"

SLICE = Slice(
    pages=[
        Page(OUT, READERS, lists.book),
        Page(f"{OUT}/year/{{year}}", READERS, lists.book),
        Page(REFUSED, READERS, lists.refused),
        replace(lists.PRINTER.page, post=lists.print_book),
        Page(numbers.NUMBERS, KEEPERS, numbers.numbers, numbers.numbers),
        Page(f"{OUT}/codes", KEEPERS, numbers.body_codes, numbers.body_codes, 400),
        Page(f"{OUT}/new", KEEPERS, entry_views.form, entry_views.form),
        Page(f"{ONE}/edit", KEEPERS, entry_views.form, entry_views.form),
        Page(f"{ONE}/correct", KEEPERS, entry_views.correct, entry_views.correct),
        Page(f"{ONE}/annul", KEEPERS, paper.annul, paper.annul),
        Page(f"{ONE}/withdraw", KEEPERS, paper.withdraw, paper.withdraw),
        Page(f"{ONE}/secret", KEEPERS, paper.erase, paper.erase),
        Page(f"{ONE}/annulment", READERS, annulment.download_record),
        *paper.FILES.pages(),
        Page(in_accounts.OWN_PAPER, ACCOUNT_HOLDERS, in_accounts.download, doors=SEAT_DOOR),
    ],
    entries=[
        Entry(Area.DOCUMENTS, "outgoing.enter", f"{OUT}/new", parent=OUT, action=True),
        Entry(Area.DOCUMENTS, "outgoing.numbers", numbers.NUMBERS, parent=OUT, action=True),
    ],
    jobs=[
        lists.PRINTER.job,
        scans.RECEIVE,
        scans.FILE_SCAN,
        reached.NOTE_SHOWN,
        in_accounts.DELIVER,
    ],
    search=[TableSearch("outgoing.title", outgoing, hit_of, findable)],
    today=today.today,
    manual="registers",
    hooks=[
        PAPER_ISSUED.implement(in_accounts.on_issued),
        MADE_SECRET.implement(paper.erase_secret_items),
        REGISTER_TABS.implement(lists.tabs),
        HOLDINGS.implement([holdings.HOLDING]),
    ],
)

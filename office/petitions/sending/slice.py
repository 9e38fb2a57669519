"""Registers the pages on which the office sends petitions and urges their answers."""

from office.kit.slice import Area, Entry, Page, Slice
from office.petitions.permissions import KEEP
from office.petitions.sending import letter, mergers, operations, views
from office.petitions.sending.batches import MOST, PATH

OFFICE = KEEP.allowed

SLICE = Slice(
    pages=[
        Page(PATH, OFFICE, views.every, views.submit_all),
        Page(f"{PATH}/wording", OFFICE, views.wording, views.wording),
        Page(f"{PATH}/new/{{kind}}/{{id}}", OFFICE, views.compose, views.compose, MOST + 10),
        Page(f"{PATH}/{{id}}", OFFICE, letter.page, letter.act),
        Page(f"{PATH}/{{id}}/file/{{format}}", OFFICE, letter.file),
    ],
    entries=[Entry(Area.VOTERS, "sending.title", PATH, views.count, parent="/office/petitions")],
    jobs=[operations.SUBMIT_ALL],
    today=views.today,
    manual="petition-answers",
    issued=operations.issued,
    annulled=operations.annulled,
    merged=mergers.merged,
    paper_page=letter.paper_page,
)

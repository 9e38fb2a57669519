"""Registers the pages on which the office sends petitions and urges their answers."""

from office.casework.petitions.permissions import KEEP
from office.casework.petitions.rules import LETTER_PAPER
from office.casework.petitions.sending import letter, mergers, operations, paper, submission, views
from office.casework.petitions.sending.batches import MOST, PATH
from office.kit.slice import Area, Entry, Page, Slice
from office.kit.unit_merge import UNIT_MERGED
from office.papers.outgoing.hooks import PAPER_ANNULLED, PAPER_ISSUED
from office.papers.paperwork.drafts import DRAFT_LOADERS

OFFICE = KEEP.allowed

SLICE = Slice(
    pages=[
        Page(PATH, OFFICE, views.overview, views.submit_all),
        Page(f"{PATH}/wording", OFFICE, views.wording_page, views.wording_page),
        Page(f"{PATH}/new/{{kind}}/{{id}}", OFFICE, views.compose, views.compose, MOST + 10),
        Page(f"{PATH}/{{id}}", OFFICE, letter.page, letter.act),
    ],
    entries=[Entry(Area.VOTERS, "sending.title", PATH, views.count, parent="/office/petitions")],
    jobs=[submission.SUBMIT_ALL],
    today=views.today,
    manual="petition-answers",
    hooks=[
        PAPER_ISSUED.implement(operations.issued),
        PAPER_ANNULLED.implement(operations.annulled),
        UNIT_MERGED.implement(mergers.merged),
        DRAFT_LOADERS.implement({LETTER_PAPER: paper.load_draft}),
    ],
)

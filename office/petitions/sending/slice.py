"""Registers the pages on which the office sends petitions and urges their answers."""

from office.kit.slice import Area, Entry, Page, Slice
from office.petitions.rights import KEEP
from office.petitions.sending import flow, inheriting, letter, pages
from office.petitions.sending.batches import MOST, PATH
from office.petitions.sending.demo import add_demo_letters

OFFICE = KEEP.allowed

SLICE = Slice(
    pages=[
        Page(PATH, OFFICE, pages.every, pages.submit_all),
        Page(f"{PATH}/wording", OFFICE, pages.wording, pages.wording),
        Page(f"{PATH}/new/{{kind}}/{{id}}", OFFICE, pages.compose, pages.compose, MOST + 10),
        Page(f"{PATH}/{{id}}", OFFICE, letter.page, letter.act),
        Page(f"{PATH}/{{id}}/file/{{format}}", OFFICE, letter.file),
    ],
    entries=[Entry(Area.PETITIONS, "sending.title", PATH, pages.count)],
    jobs=[flow.SUBMIT_ALL],
    today=pages.today,
    manual="petition-answers",
    demo=add_demo_letters,
    issued=flow.issued,
    annulled=flow.annulled,
    merged=inheriting.merged,
)

"""Registers the pages on which bodies answer: signed in, on a link, or through the office."""

from hub.auth.doors import Door
from hub.web.pages import ANYBODY, STAFF_DOOR, Allowed
from office.kit.search.sources import ListSearch
from office.kit.slice import Area, Entry, Page, Slice
from office.petitions import records
from office.petitions.answering import answer, links, listing
from office.petitions.answering.mailing import MAIL
from office.petitions.answering.reminding import REMIND
from office.petitions.answering.telling import PATH
from office.petitions.rights import ANSWER, KEEP

PAPER = f"{records.PATH}/{{id}}/answer"


def _of_one(path: str, allowed: Allowed, doors: tuple[Door, ...]) -> list[Page]:
    return [
        Page(path, allowed, answer.page, answer.save, file=True, doors=doors),
        Page(f"{path}/decline", allowed, answer.decline, answer.decline, doors=doors),
        Page(f"{path}/files/{{file}}", allowed, answer.file, doors=doors),
        Page(f"{path}/letter", allowed, answer.letter, doors=doors),
    ]


def _of_body(path: str, allowed: Allowed, doors: tuple[Door, ...]) -> list[Page]:
    return [
        Page(path, allowed, listing.every, answer.undo, doors=doors),
        Page(f"{path}/xlsx", allowed, listing.workbook, doors=doors),
        *_of_one(f"{path}/{{id}}", allowed, doors),
    ]


SLICE = Slice(
    pages=[
        *_of_body(PATH, ANSWER.allowed, STAFF_DOOR),
        *_of_body(f"{links.PATH}/{{key}}", ANYBODY, ()),  # the key is checked by every handler
        *_of_one(PAPER, KEEP.allowed, STAFF_DOOR),
        Page(f"{PAPER}/undo", KEEP.allowed, post=answer.undo),
    ],
    entries=[Entry(Area.PETITIONS, "answering.title", PATH, listing.count, outside=2)],
    jobs=[MAIL, REMIND],
    search=[ListSearch("answering.title", listing.hits)],
    today=listing.today,
    manual="petition-answers",
)

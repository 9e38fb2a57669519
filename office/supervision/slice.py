"""Registers the programme of supervision and the pages of each."""

from office.kit.live.listening import changes_page
from office.kit.slice import Area, Entry, Page, Slice
from office.petitions.rights import LEADERS, OFFICE
from office.supervision import (
    acts,
    delegation,
    detail,
    inheriting,
    issuing,
    paper,
    planning,
    programme,
    today,
    writing,
)
from office.supervision.demo import add_demo_supervisions
from office.supervision.rights import KEEP, PATH, READ

READERS, KEEPERS = READ.allowed, KEEP.allowed
ONE = f"{PATH}/{{id}}"
PAPER = f"{ONE}/papers/{{kind}}"
SHOWN = ("supervision", "field_visit", "task")  # how the names of their tables begin

SLICE = Slice(
    pages=[
        Page(PATH, READERS, programme.page),
        Page(f"{PATH}/programme", OFFICE | LEADERS, programme.edit, programme.edit),
        Page(f"{PATH}/new", KEEPERS, planning.edit, planning.edit),
        changes_page(f"{PATH}/changes", READERS, SHOWN),
        Page(ONE, READERS, detail.page),
        Page(f"{ONE}/edit", KEEPERS, planning.edit, planning.edit),
        Page(f"{ONE}/delegation", KEEPERS, delegation.edit, delegation.edit, delegation.FIELDS),
        Page(f"{ONE}/close", KEEPERS, acts.close, acts.close),
        Page(f"{ONE}/reopen", KEEPERS, post=acts.reopen),
        Page(f"{ONE}/remind", KEEPERS, post=acts.remind),
        Page(f"{ONE}/undo", KEEPERS, post=acts.undo),
        Page(PAPER, READERS, paper.page),
        Page(f"{PAPER}/file", READERS, paper.file),
        Page(f"{PAPER}/submit", KEEPERS, post=paper.hand_in),
        # As a form with files, a long text may pass the usual limit of a request.
        Page(f"{PAPER}/text", KEEPERS, writing.edit, writing.edit, file=True),
        Page(f"{PAPER}/word", KEEPERS, post=writing.read_word, file=True),
        Page(f"{PAPER}/issued", KEEPERS, writing.record, writing.record),
        Page(f"{PAPER}/unrecord", KEEPERS, writing.unrecord, writing.unrecord),
        *detail.FILES.pages(),
    ],
    entries=[Entry(Area.SUPERVISION, "areas.supervision", PATH)],
    search=today.SEARCH,
    today=today.today,
    manual="supervision",
    demo=add_demo_supervisions,
    merged=inheriting.merged,
    issued=issuing.issued,
    annulled=issuing.annulled,
)

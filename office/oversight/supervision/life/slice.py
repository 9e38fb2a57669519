"""Registers the library's list, the page of an act, and its forms."""

from sqlalchemy import select

from office.decisions.library.permissions import KEEP, READ
from office.decisions.record.life.rules import LIBRARY, LIFE
from office.decisions.record.life.tables import entered
from office.decisions.record.resolutions.store import ISSUED, READERS
from office.kit.council.tables import looks
from office.kit.shortcuts import redirect_to
from office.kit.slice import Area, Entry, Page, Slice
from office.oversight.supervision.life import edit_views, today, views
from office.papers.outgoing.hooks import TYPED_NUMBERS

ACT = f"{LIBRARY}/{{id}}"
ONE = f"{LIFE}/{{id}}"
_OWN = (entered.c.issuer == "") | entered.c.issuer.in_(select(looks.c.name))

PAGES = [
    Page(LIBRARY, READ.allowed, views.every),
    Page(ACT, READ.allowed, views.index),
    Page(f"{ACT}/file", READ.allowed, views.original),
    Page(f"{LIFE}/new", KEEP.allowed, edit_views.resolution, edit_views.resolution),
    Page(f"{LIFE}/acts", KEEP.allowed, post=edit_views.act),
    Page(f"{ONE}/articles", READ.allowed, views.articles),
    Page(f"{ONE}/edit", KEEP.allowed, edit_views.resolution, edit_views.resolution),
    Page(f"{ONE}/relate", KEEP.allowed, edit_views.relation, edit_views.relation),
    Page(f"{ONE}/stages/{{stage}}", KEEP.allowed, edit_views.stage, edit_views.stage),
    Page(f"{ONE}/relations/{{link}}", KEEP.allowed, edit_views.relation, edit_views.relation),
]
# Tasks and papers store these addresses of their resolution.
MOVED = [
    Page(ONE, READ.allowed, redirect_to(ACT)),
    Page(f"{ISSUED}/{{id}}", READERS, redirect_to(ACT)),
]

SLICE = Slice(
    pages=[*PAGES, *MOVED],
    entries=[
        Entry(
            Area.DOCUMENTS,
            "life.title",
            LIBRARY,
            order=3,
            keywords="life.keywords",
            pages=tuple(page.path for page in PAGES),
        )
    ],
    hooks=[
        TYPED_NUMBERS.implement(
            select(entered.c.notation, entered.c.day).where(_OWN, entered.c.notation != "")
        )
    ],
    today=today.today,
    manual="library",
)

"""The council's own look, and the shorter menu of a commune's council."""

from sqlalchemy import Connection

from hub.auth.audit import By
from hub.auth.posts import PostRole
from hub.web.visit import Site
from office.kit.changes import change
from office.kit.roles import SET_UP
from office.kit.slice import Area, Entry, Page, Slice
from office.publishing.look import pages
from office.publishing.look.public import look_of

SETTERS = SET_UP | {PostRole.OFFICE_HEAD}
SELDOM_IN_A_COMMUNE = (
    *(Area.ARCHIVE, Area.LETTERS, Area.FEEDBACK, Area.TASKS),
    *(Area.SUPERVISION, Area.PROMISES, Area.CENTRE, Area.REPORTS),
)
DEMONSTRATION = {
    "name": "Hội đồng nhân dân tỉnh Hương Giang",
    "title": "Đại biểu nhân dân tỉnh Hương Giang",
    "name_en": "People's Council of Hương Giang province",
    "title_en": "People's Delegates of Hương Giang",
    "address": "Văn phòng Đoàn ĐBQH và HĐND tỉnh Hương Giang, số 1 đường Bến Sông",
    "phone": "1022",
    "email": "vanphong@huonggiang.example",
    "lacks": "Phụ đề trực tiếp sai nhiều với tiếng địa phương. Bản đã sửa có sau phiên họp.",
    "help": "Gọi 1022 hoặc đến quầy một cửa của xã, phường. Trả lời trong 5 ngày làm việc.",
}


def seldom(connection: Connection) -> tuple[Area, ...]:
    return SELDOM_IN_A_COMMUNE if look_of(connection).small else ()


def demo(site: Site) -> None:
    with change(site.office, By("hub", ""), site.now()) as c:
        pages.save(c, **DEMONSTRATION)


SLICE = Slice(
    pages=[
        Page(pages.PATH, SETTERS, pages.look_page, pages.look_page, file=True),
        Page(pages.STATEMENT, SETTERS, pages.statement_page, pages.statement_page),
        Page(pages.EMBLEM, SETTERS, pages.emblem, pages.change_emblem, file=True),
    ],
    entries=[
        Entry(Area.PORTAL, "look.title", pages.PATH, last=True),
        Entry(Area.PORTAL, "look.statement", pages.STATEMENT, last=True),
    ],
    manual="portal-look",
    demo=demo,
    seldom=seldom,
)

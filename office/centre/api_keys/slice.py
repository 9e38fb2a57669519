"""Registers the page of keys."""

from hub.auth.audit import By
from hub.auth.posts import PostRole
from hub.web.visit import Site
from office.centre.api_keys import keys, pages
from office.kit.changes import change
from office.kit.rights import Policy
from office.kit.roles import ADMINISTRATOR
from office.kit.slice import Area, Entry, Page, Slice

KEEP = Policy(all=ADMINISTRATOR | {PostRole.OFFICE_HEAD})


def _add_demo_keys(site: Site) -> None:
    """Nobody knows these keys: a demonstration may be reachable from outside."""
    with change(site.office, By("", ""), site.now()) as c:
        keys.add(c, keys.new_secret(), "Nền tảng báo cáo số của tỉnh", keys.Purpose.DATA)
        keys.add(c, keys.new_secret(), "Ứng dụng Công dân số", keys.Purpose.OPEN311)


SLICE = Slice(
    pages=[
        Page(pages.PATH, KEEP.allowed, pages.every, pages.make),
        Page(f"{pages.PATH}/{{id}}/revoke", KEEP.allowed, post=pages.revoke),
    ],
    entries=[Entry(Area.CENTRE, "api_keys.title", pages.PATH)],
    manual="feedback-import",
    demo=_add_demo_keys,
)

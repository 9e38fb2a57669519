"""Registers the programme of supervision and the pages of each."""

from office.kit.slice import Page, Slice
from office.supervision import detail
from office.supervision.demo import add_demo_supervisions
from office.supervision.rights import PATH, READ

SLICE = Slice(pages=[Page(f"{PATH}/{{id}}", READ.allowed, detail.page)], demo=add_demo_supervisions)

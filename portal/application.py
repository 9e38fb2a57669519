"""Puts the parts together."""

from __future__ import annotations

from importlib import import_module
from typing import TYPE_CHECKING

from portal.council.refusing import refusal_page
from portal.kit.choices import choose
from portal.kit.files import static
from portal.kit.front import Front
from portal.kit.page import Page
from portal.parts import PARTS

if TYPE_CHECKING:
    from portal.kit.portal import Portal


def pages() -> list[Page]:
    own = [Page("/choose", choose), Page("/static/{part}/{file:path}", static, cache=3600)]
    found = [*own, *(page for it in PARTS for page in import_module(f"{it}.part").ROUTES)]
    if len({it.path for it in found}) < len(found):
        raise ValueError("two pages of the portal have one path")
    return found


def application(portal: Portal) -> Front:
    return Front(portal, pages(), refusal_page)

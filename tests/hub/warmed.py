"""What a hub loads or makes at its first page, workbook or paper: here once, not in each."""

from __future__ import annotations

import encodings.idna  # noqa: F401
import gc
import inspect

import alembic.command  # noqa: F401
import anyio._backends._asyncio  # noqa: F401
import fontTools.subset  # type: ignore[import-untyped]  # noqa: F401
import uvicorn.lifespan.on
import uvicorn.loops.uvloop  # noqa: F401

import hub.__main__
import hub.cli.demo
import hub.cli.serve
import hub.web.rendering
import office.kit.rendering
import office.session.reading.template
from hub.catalogue import LANGUAGES, catalogue
from office.kit.letters import known
from office.pages import office_routes, page_table

for family in ("sans", "serif"):
    known(family)
for templates in (hub.web.rendering.templates(), office.kit.rendering.templates()):
    for name in templates.list_templates(("html", "txt")):
        templates.get_template(name)
for language in LANGUAGES:
    catalogue(language)
page_table()
office_routes()
inspect.stack()  # coverage asks for it at its start, and the first time it looks up every module
gc.freeze()  # a hub's collector would write to all of this, and so copy it

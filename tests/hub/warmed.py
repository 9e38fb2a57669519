"""What a hub loads or makes at its first page, workbook or paper: here once, not in each."""

from __future__ import annotations

import encodings.idna  # noqa: F401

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
from office.kit.letters import known

for family in ("sans", "serif"):
    known(family)
for templates in (hub.web.rendering.templates(), office.kit.rendering.templates()):
    for name in templates.list_templates(("html", "txt")):
        templates.get_template(name)

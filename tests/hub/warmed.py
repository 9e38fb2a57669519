"""What a hub loads or makes at its first page, workbook or paper: here once, not in each."""

from __future__ import annotations

import encodings.idna  # noqa: F401
import gc

import alembic.command  # noqa: F401
import anyio._backends._asyncio  # noqa: F401
import docx  # noqa: F401
import fontTools.subset  # type: ignore[import-untyped]  # noqa: F401
import uvicorn.lifespan.on
import uvicorn.loops.uvloop  # noqa: F401

import hub.__main__
import hub.cli.demo
import hub.cli.serve
import office.kit.jobs.worker
import office.official.pdf.paper
import office.session.reading.template  # noqa: F401
from hub.catalogue import LANGUAGES, catalogue
from office.kit.letters import known
from office.kit.registry import job_kinds
from office.pages import office_routes, page_table
from tests.compiled import shared_templates
from tests.hub import forked, measuring  # noqa: F401
from tests.migrated import migrated_files, replay_migrations

for family in ("sans", "serif"):
    known(family)
for language in LANGUAGES:
    catalogue(language)
page_table()
office_routes()
environments = shared_templates()
replay_migrations()
migrated_files()
hub.__main__.parser()
job_kinds()
templates = [
    one.get_template(name) for one in environments for name in one.list_templates(("html", "txt"))
]
measuring.prepare(str(template.filename) for template in templates)
gc.freeze()  # a hub's collector would write to all of this, and so copy it

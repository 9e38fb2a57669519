"""What a hub loads or makes at its first page, workbook or paper: here once, not in each."""

import encodings.idna  # noqa: F401
import gc

import alembic.command  # noqa: F401
import anyio._backends._asyncio  # noqa: F401
import docx  # noqa: F401
import fontTools.subset  # type: ignore[import-untyped]  # noqa: F401
import uvicorn.lifespan.on
import uvicorn.loops.uvloop  # noqa: F401

import nghitruong.__main__
import nghitruong.app.asgi
import nghitruong.app.routes
import nghitruong.cli.demo
import nghitruong.cli.serve
import office.kit.jobs.worker
import office.sessions.session.reading.template  # noqa: F401
from hub.catalogue import LANGUAGES, catalogue
from nghitruong.demo.office import install_demo_hooks
from office.kit.fonts import supported_characters
from office.kit.registry import job_kinds
from office.routes import office_routes, page_table
from tests.hub import forked, measuring  # noqa: F401
from tests.support.compiled import shared_templates
from tests.support.migrated import migrated_files, replay_migrations

for family in ("sans", "serif"):
    supported_characters(family)
for language in LANGUAGES:
    dict(catalogue(language))
page_table()
office_routes()
environments = shared_templates()
replay_migrations()
migrated_files()
nghitruong.__main__.parser()
install_demo_hooks()
job_kinds()
templates = [
    one.get_template(name) for one in environments for name in one.list_templates(("html", "txt"))
]
measuring.prepare(str(template.filename) for template in templates)
gc.freeze()  # a hub's collector would write to all of this, and so copy it

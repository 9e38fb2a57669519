"""The table of tasks, its saved views and its export."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from office.kit.jobs.telling import recent_jobs
from office.kit.lists import ListPage, change_views
from office.kit.rendering import show
from office.tasks.views.conditions import visible
from office.tasks.views.listing import EXPORTER, LISTING, listing_for, on_day

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask


def every(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        jobs = recent_jobs(connection, ask, [EXPORTER.job])
        page = ListPage(connection, ask, listing_for(connection, ask, ask.query), visible(ask))
    page.rows = [
        on_day(row, ask.today) | {"code": f"{row['code']} · {row['title']}"} for row in page.rows
    ]
    return show(ask, "views/table.html", list=page, jobs=jobs)


def save_view(ask: Ask) -> Response:
    return change_views(ask, LISTING)


def export(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        listing = listing_for(connection, ask, ask.form.get("query", ""))
    return replace(EXPORTER, listing=listing).start(ask)

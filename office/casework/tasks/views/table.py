"""The table of tasks, its saved views and its export."""

from dataclasses import replace

from starlette.responses import Response

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.casework.tasks.importing.importer import IMPORTER
from office.casework.tasks.tables import tasks
from office.casework.tasks.views.conditions import visible
from office.casework.tasks.views.lists import EXPORTER, LISTING, listing_for, on_day
from office.kit.acts import get_action_summary
from office.kit.jobs.display import recent_jobs
from office.kit.lists import ListPage, update_saved_views
from office.kit.rendering import render


def every(request: PageRequest) -> Response:
    jobs = recent_jobs(request.db, request, [EXPORTER.job, IMPORTER.job])
    drafts = IMPORTER.waiting(request.db, request)
    done = get_action_summary(request.db, request, tasks)
    page = ListPage(
        request.db, request, listing_for(request.db, request, request.query), visible(request)
    )
    page.rows = [
        on_day(row, request.today)
        | {
            "code": f"{row['code']} · {row['title']}",
            "source_title": _source(
                row["source_title"], row["source_change"], request.user.language
            ),
        }
        for row in page.rows
    ]
    imports = {"importer": IMPORTER, "drafts": drafts, "done": done}
    return render(request, "views/table.html", list=page, jobs=jobs, **imports)


def _source(title: str, change: str, language: str) -> str:
    """Return a source's title, after a note on how it has changed, if it has."""
    mark = change and text(language, f"tasks.change_{change}")
    return " · ".join(filter(None, (mark, title)))


def save_view(request: PageRequest) -> Response:
    return update_saved_views(request, LISTING)


def export(request: PageRequest) -> Response:
    listing = listing_for(request.db, request, request.form.get("query", ""))
    return replace(EXPORTER, listing=listing).start(request)

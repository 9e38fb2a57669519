"""The session's documents by agenda item, with views of what is missing or waiting."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from msgspec.structs import replace

from office.documents.dossiers.audience import before_votes, reach_of
from office.documents.dossiers.folders import Folder, Paper, folders_of, papers_in
from office.documents.dossiers.rules import Standing
from office.documents.dossiers.showing import pending, show_page
from office.documents.rules import Kind
from office.kit.search.rules import parse, terms_of, tidy_query
from office.session.visiting import held

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

    from starlette.responses import Response

    from hub.web.asking import Ask

Test = Callable[[Folder, Paper], bool]
BY_STANDING = {
    "unsent": (Standing.DRAFT, Standing.APPROVED, Standing.WORKING),
    "submitted": (Standing.SUBMITTED,),
    "trouble": (Standing.RETURNED, Standing.FAILED),
    "issued": (Standing.ISSUED,),
    "withdrawn": (Standing.WITHDRAWN,),
}


def front(ask: Ask) -> Response:
    """Show the view of `?view=`, narrowed by `?q=` and `?kind=`."""
    found = held(ask)
    with ask.site.office.connect() as connection:
        folders = folders_of(connection, ask, found)
        issued = [paper.issued for paper in papers_in(folders) if paper.issued]
        reach = reach_of(connection, found.meeting, issued)
    unopened = {
        row.document for row in before_votes(found.meeting, folders) if reach[row.id].unopened
    }
    views = _views(folders, unopened)
    view = ask.query.get("view", "") if ask.query.get("view") in views else ""
    typed, kind = tidy_query(ask.query.get("q", "")), ask.query.get("kind", "")
    shown = _narrowed(views[view], typed, kind) if typed or kind else views[view]
    counts = {
        name: len(its if name == "missing" else papers_in(its)) for name, its in views.items()
    }
    asked = {"view": view, "typed": typed, "kind": kind, "kinds": list(Kind), "counts": counts}
    listed = {one.id for one in views[""]} if counts[""] else set()
    rest = [one for one in folders if one.number and one.id not in listed]
    rows = {"folders": shown, "rest": rest, "reach": reach, "rows": len(papers_in(shown))}
    step = pending(found.roles, papers_in(one for one in shown if not one.stray))
    return show_page(ask, "list", found.roles, held=found, **asked, **rows, **step)


def _views(folders: list[Folder], unopened: Collection[int]) -> dict[str, list[Folder]]:
    return {
        "": [one for one in folders if one.papers or one.missing or one.withheld],
        "missing": [replace(one, papers=[]) for one in folders if one.missing],
        **{name: [*_sifted(folders, _stands(among))] for name, among in BY_STANDING.items()},
        "unopened": [*_sifted(folders, lambda _, paper: paper.latest.document in unopened)],
        "stray": [*_sifted(folders, lambda folder, _: folder.stray)],
    }


def _stands(among: Collection[Standing]) -> Test:
    return lambda _, paper: paper.standing in among


def _narrowed(folders: list[Folder], typed: str, kind: str) -> list[Folder]:
    query = parse(typed)

    def fits(folder: Folder, paper: Paper) -> bool:
        row, item = paper.latest, folder.item.title if folder.item else ""
        words = " ".join((row.title, row.document_number, row.body, row.name, item))
        return kind in ("", row.kind) and (not typed or query.matches(terms_of("", words)))

    return [*_sifted(folders, fits)]


def _sifted(folders: list[Folder], test: Test) -> Iterator[Folder]:
    for folder in folders:
        if papers := [paper for paper in folder.papers if test(folder, paper)]:
            yield replace(folder, papers=papers)

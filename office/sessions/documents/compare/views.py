"""Two versions side by side, with the office's response to each clause.

A response says how comments on a clause were handled. Its verdict is that they were taken up,
partly taken up, or declined with an explanation.
"""

from functools import partial

from msgspec import Struct
from sqlalchemy import select
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.changes import change
from office.kit.database.records import fetch_all
from office.kit.download import download, make_file
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.kit.processes import apart
from office.kit.rendering import render
from office.kit.word_text.gaps import GAP
from office.sessions.documents.access import findable, reader_of, select_versions, version_in_office
from office.sessions.documents.compare.rules import ClauseDiff
from office.sessions.documents.compare.summary import compare_sources, load_source
from office.sessions.documents.compare.table import (
    as_table,
    describe_fate,
    label,
    name_cells,
    stretches,
)
from office.sessions.documents.compare.tables import responses
from office.sessions.documents.tables import VersionDetails, versions

VERDICTS = ("taken", "partly", "explained")
LONGEST = 4000


class VersionComparison(Struct, frozen=True):
    """The comparison of two versions, with all earlier versions that could be chosen as the old
    one.
    """

    new: VersionDetails
    old: VersionDetails
    earlier: list[VersionDetails]
    diffs: list[ClauseDiff]
    from_pages: bool
    answers: dict[str, tuple[str, str]]  # verdict and text, by `ClauseDiff.key`


def index(request: PageRequest, refusal: UserError | None = None) -> Response:
    comparison, language = _load_comparison(request), request.user.language
    payload = {
        "label": partial(label, language),
        "describe_fate": partial(describe_fate, language),
        "name_cells": partial(name_cells, language),
    }
    form = {"verdicts": VERDICTS, "longest": LONGEST, "typed": request.form, "refusal": refusal}
    runs = stretches(comparison.diffs, {*comparison.answers, request.form.get("line", "")})
    count = sum(diff.counts for diff in comparison.diffs)
    shown = {
        "found": comparison,
        "runs": runs,
        "count": count,
        "unread": [diff.new for diff in comparison.diffs if diff.new and GAP.search(diff.new.text)],
        "back": _address(comparison),
    }
    keys = {diff.key for diff in comparison.diffs}
    shown["unplaced"] = [
        answer for key, answer in comparison.answers.items() if key not in keys and answer[1]
    ]
    return render(request, "compare/front.html", **shown, **payload, **form)


def respond(request: PageRequest) -> Response:
    """Save the office's response to one clause. An empty one is removed."""
    comparison, key = _load_comparison(request), request.form.get("line", "")
    answer = request.form.get("verdict", ""), request.form.get("text", "").strip()
    if answer[0] not in VERDICTS or all(diff.key != key for diff in comparison.diffs):
        raise UserError("doors.form_expired")
    try:
        _save_response(request, comparison.new.id, key, answer)
    except UserError as error:
        return index(request, error)
    return request.redirect(f"{_address(comparison)}#line-{key}")


def table(request: PageRequest) -> Response:
    comparison, language = _load_comparison(request), request.user.language
    answers = {
        key: f"{text(language, f'compare.verdict_{verdict}')}: {words}"
        for key, (verdict, words) in comparison.answers.items()
    }
    numbers = comparison.old.number, comparison.new.number
    result = make_file(as_table, language, comparison.new.title, numbers, comparison.diffs, answers)
    return download(
        request, result, f"{text(language, 'compare.table')} {comparison.new.title}.docx"
    )


def _save_response(request: PageRequest, version: int, key: str, answer: tuple[str, str]) -> None:
    verdict, words = answer
    if len(words) > LONGEST:
        raise UserError("compare.too_long", most=LONGEST)
    with change(request.site.office, request.acting_user, request.now) as tx:
        existing = tx.connection.execute(
            select(responses).filter_by(version=version, line=key)
        ).first()
        kept = (existing.verdict, existing.text) if existing else None
        if kept != answer and request.form.get("seen") != fingerprint_of(kept):
            raise UserError("compare.answered_meanwhile")
        if existing and words:
            tx.update(responses, existing.id, verdict=verdict, text=words)
        elif existing:
            tx.delete(responses, existing.id)
        elif words:
            tx.insert(responses, version=version, line=key, verdict=verdict, text=words)


def _load_comparison(request: PageRequest) -> VersionComparison:
    """Compare the version in the address with the one in `?with=`, or else the one before it."""
    allowed, wanted = findable(reader_of(request)), parse_id(request.query.get("with", ""))
    new = version_in_office(request.db, request.path["version"], reader_of(request))
    before = allowed & (versions.c.document == new.document) & (versions.c.number < new.number)
    earlier = fetch_all(
        request.db, VersionDetails, select_versions(before).order_by(versions.c.number)
    )
    if not earlier:
        raise UserError("compare.first_version")
    old = next((row for row in earlier if row.number == wanted), earlier[-1])
    rows = request.db.execute(select(responses).filter_by(version=new.id))
    answers = {row.line: (row.verdict, row.text) for row in rows}
    office, settings = request.site.office, request.site.auth.settings
    was, now = (load_source(office, settings, side.rendition) for side in (old, new))
    is_ready = {old.rendition_state, new.rendition_state} == {"ready"}
    if not (is_ready and any(was.pages) and any(now.pages)):
        raise UserError("compare.no_text")
    diffs, from_pages = apart(tuple[list[ClauseDiff], bool], compare_sources, was, now)
    return VersionComparison(new, old, earlier, diffs, from_pages, answers)


def _address(comparison: VersionComparison) -> str:
    return f"/office/documents/compare/{comparison.new.id}?with={comparison.old.number}"

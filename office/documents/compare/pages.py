"""Two versions side by side, with the office's response to each clause."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

import msgspec
from msgspec import Struct
from sqlalchemy import Row, select

from hub.catalogue import text
from hub.meeting.base import Refused
from office.documents.access import findable, reader_of, shelved, version_in_office
from office.documents.compare.counting import encoded_lines, texts_of
from office.documents.compare.rules import Line
from office.documents.compare.table import as_table, fate_told, label, stretches
from office.documents.compare.tables import responses
from office.documents.tables import versions
from office.kit.changes import change
from office.kit.download import download, make_file
from office.kit.form_marks import mark_of
from office.kit.rendering import show
from office.kit.written import id_in

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask

VERDICTS = ("taken", "partly", "explained")
LONGEST = 4000


class Compared(Struct, frozen=True):
    """A version, the one it is held against, all it could be held against, and the result."""

    new: Row[Any]
    old: Row[Any]
    earlier: list[Row[Any]]
    lines: list[Line]
    answers: dict[str, tuple[str, str]]  # verdict and text, by `Line.key`


def front(ask: Ask, refusal: Refused | None = None) -> Response:
    found, language = _compared(ask), ask.here.language
    told = {"label": partial(label, language), "fate_told": partial(fate_told, language)}
    form = {"verdicts": VERDICTS, "longest": LONGEST, "typed": ask.form, "refusal": refusal}
    runs = stretches(found.lines, {*found.answers, ask.form.get("line", "")})
    count = sum(line.counts for line in found.lines)
    shown = {"found": found, "runs": runs, "count": count, "back": _address(found)}
    return show(ask, "compare/front.html", 400 if refusal else 200, **shown, **told, **form)


def respond(ask: Ask) -> Response:
    """Keep the response to one clause; an empty one is removed."""
    found, key = _compared(ask), ask.form.get("line", "")
    answer = ask.form.get("verdict", ""), ask.form.get("text", "").strip()
    if answer[0] not in VERDICTS or all(line.key != key for line in found.lines):
        raise Refused("doors.form_expired")
    try:
        _keep(ask, {"version": found.new.id, "line": key}, answer)
    except Refused as refusal:
        return front(ask, refusal)
    return ask.go(f"{_address(found)}#line-{key}")


def table(ask: Ask) -> Response:
    found, language = _compared(ask), ask.here.language
    answers = {
        key: f"{text(language, f'compare.verdict_{verdict}')}: {words}"
        for key, (verdict, words) in found.answers.items()
    }
    numbers = found.old.number, found.new.number
    made = make_file(as_table, language, found.new.title, numbers, found.lines, answers)
    return download(ask, made, f"{text(language, 'compare.table')} {found.new.title}.docx")


def _keep(ask: Ask, own: dict[str, Any], answer: tuple[str, str]) -> None:
    verdict, words = answer
    if len(words) > LONGEST:
        raise Refused("compare.too_long", most=LONGEST)
    with change(ask.site.office, ask.by, ask.now) as c:
        known = c.connection.execute(select(responses).filter_by(**own)).first()
        kept = (known.verdict, known.text) if known else None
        if kept != answer and ask.form.get("seen") != mark_of(kept):
            raise Refused("compare.answered_meanwhile")
        if known and words:
            c.update(responses, known.id, verdict=verdict, text=words)
        elif known:
            c.delete(responses, known.id)
        elif words:
            c.insert(responses, **own, verdict=verdict, text=words)


def _compared(ask: Ask) -> Compared:
    allowed, wanted = findable(reader_of(ask)), id_in(ask.query.get("with", ""))
    with ask.site.office.connect() as connection:
        new = version_in_office(connection, ask.path["version"], reader_of(ask))
        before = allowed & (versions.c.document == new.document) & (versions.c.number < new.number)
        earlier = list(connection.execute(shelved(before).order_by(versions.c.number)))
        if not earlier:
            raise Refused("compare.first_version")
        old = next((one for one in earlier if one.number == wanted), earlier[-1])
        texts = texts_of(connection, old.rendition), texts_of(connection, new.rendition)
        own = connection.execute(select(responses).filter_by(version=new.id))
        answers = {row.line: (row.verdict, row.text) for row in own}
    if {old.rendition_state, new.rendition_state} != {"ready"} or not all(map(any, texts)):
        raise Refused("compare.no_text")
    lines = msgspec.json.decode(make_file(encoded_lines, *texts), type=list[Line])
    return Compared(new, old, earlier, lines, answers)


def _address(found: Compared) -> str:
    return f"/office/documents/compare/{found.new.id}?with={found.old.number}"

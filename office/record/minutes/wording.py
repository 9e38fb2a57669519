"""The office's settings for minutes: its text blocks, its usual recipients and its deadline."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from msgspec.structs import asdict
from sqlalchemy import select

from hub.catalogue import LANGUAGES, text
from hub.meeting.base import Refused
from office.convening.forms import DaysField
from office.convening.placeholders import BRACKETS
from office.kit.changes import change
from office.kit.form_marks import mark_of
from office.kit.forms import Form, LongTextField
from office.kit.rendering import show
from office.kit.tables.words import plain
from office.record.drafting.lines import PLACEHOLDER
from office.record.minutes.records import customs_of, wording_of
from office.record.minutes.rules import tidy
from office.record.minutes.submitting import RECIPIENTS_LETTERS
from office.record.minutes.tables import blocks, customs

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

PATH = "/office/minutes"
BLOCK_LETTERS = 1000
# Without these a line would no longer say what the journal says.
NEEDED = frozenset({"count", "counts", "verdict", "present", "total", "words", "names", "who"})


class CustomsForm(Form):
    days = DaysField("minutes.days", required=True)
    recipients = LongTextField("minutes.recipients", longest=RECIPIENTS_LETTERS)


class Block(NamedTuple):
    """A text block as people read it, with its placeholders in words."""

    name: str
    original: str
    text: str
    slots: list[str]


def slots_of(name: str, original: str) -> list[str]:
    more = ["presenter", "title"] if name.startswith("kind_") else []
    return list(dict.fromkeys([*PLACEHOLDER.findall(original), *more]))


def spelled(language: str, stored: str) -> str:
    return PLACEHOLDER.sub(lambda found: _slot(language, found[1]), stored)


def _slot(language: str, name: str) -> str:
    return f"[{text(language, f'minutes.slot_{name}')}]"


def stored_form(language: str, name: str, original: str, typed: str) -> str:
    """Return a typed block as it is kept; accents and capitals in a placeholder don't matter."""
    own, typed = slots_of(name, original), tidy(typed)
    if len(typed) > BLOCK_LETTERS:
        raise Refused("parts.too_long", count=len(typed), limit=BLOCK_LETTERS)
    known = {plain(text(its, f"minutes.slot_{it}")): it for it in own for its in LANGUAGES}
    unknown = [one[0] for one in BRACKETS.finditer(typed) if plain(one[1]) not in known]
    if wrong := [*unknown, *(one[0] for one in PLACEHOLDER.finditer(typed))]:
        raise Refused("minutes.unknown_slot", slot=wrong[0])
    stored = BRACKETS.sub(lambda found: f"{{{known[plain(found[1])]}}}", typed)
    missing = [one for one in own if one in NEEDED and f"{{{one}}}" not in stored]
    if stored and missing:
        raise Refused("minutes.missing_slot", slot=_slot(language, missing[0]))
    return stored or original


def front(ask: Ask, form: CustomsForm | None = None, refusal: Refused | None = None) -> Response:
    language = ask.site.doors.settings.language
    with ask.site.office.connect() as connection:
        wording, usual = wording_of(connection, language), customs_of(connection, language)
    every = [
        Block(
            name,
            spelled(language, original),
            spelled(language, wording.changed.get(name, original)),
            [_slot(language, one) for one in slots_of(name, original)],
        )
        for name, original in wording.originals().items()
    ]
    form = form or CustomsForm(ask.here.language, None, asdict(usual))
    values = {"blocks": every, "form": form, "typed": ask.form, "saved": ask.query.get("saved")}
    status = 400 if refusal or form.errors else 200
    return show(ask, "minutes/wording.html", status, refusal=refusal, **values)


def save(ask: Ask) -> Response:
    if "block" not in ask.form:
        return _save_customs(ask)
    try:
        with change(ask.site.office, ask.by, ask.now) as c:
            _keep_block(c, ask, ask.form["block"])
    except Refused as refusal:
        return front(ask, refusal=refusal)
    return ask.go(f"{PATH}?saved={ask.form['block']}#block-{ask.form['block']}")


def _keep_block(c: Change, ask: Ask, name: str) -> None:
    language = ask.site.doors.settings.language
    wording = wording_of(c.connection, language)
    if (original := wording.originals().get(name)) is None:
        raise Refused("doors.no_page")
    now = wording.changed.get(name, original)
    typed = "" if "original" in ask.form else ask.form.get("text", "")
    wanted = stored_form(language, name, original, typed)
    if wanted == now:
        return
    if ask.form.get("seen") != mark_of(spelled(language, now)):
        raise Refused("minutes.colleague")
    if id := c.connection.scalar(select(blocks.c.id).filter_by(language=language, name=name)):
        c.delete(blocks, id)
    if wanted != original:
        c.insert(blocks, language=language, name=name, text=wanted)


def _save_customs(ask: Ask) -> Response:
    with change(ask.site.office, ask.by, ask.now) as c:
        usual = customs_of(c.connection, ask.site.doors.settings.language)
        form = CustomsForm(ask.here.language, ask.form, asdict(usual))
        if form.accepted():
            if id := c.connection.scalar(select(customs.c.id)):
                c.update(customs, id, **form.data)
            else:
                c.insert(customs, **form.data)
            return ask.go(f"{PATH}?saved")
    return front(ask, form)

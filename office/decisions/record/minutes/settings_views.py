"""The office's settings for minutes: its text blocks, its usual recipients and its deadline.

A slot is a placeholder in a text block, stored as `{name}` and shown as words in square brackets.
"""

from typing import NamedTuple

from msgspec.structs import asdict
from sqlalchemy import select
from starlette.responses import Response

from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.decisions.record.drafting.wording import PLACEHOLDER
from office.decisions.record.minutes.queries import load_settings, wording_of
from office.decisions.record.minutes.rules import tidy
from office.decisions.record.minutes.submission import RECIPIENTS_LETTERS
from office.decisions.record.minutes.tables import blocks, customs
from office.kit.changes import Change, change
from office.kit.fingerprints import fingerprint_of
from office.kit.forms import Form, LongTextField
from office.kit.rendering import render
from office.kit.shortcuts import or_404
from office.kit.tabular.words import normalize_text
from office.papers.paperwork.vote_claims import claims_in
from office.planning.convening.forms import DaysField
from office.text.official.placeholders import BRACKETS

PATH = "/office/minutes"
BLOCK_LETTERS = 1000
# Without these a paragraph would no longer say what the journal says.
NEEDED = frozenset({"count", "counts", "verdict", "present", "total", "words", "names", "who"})


class CustomsForm(Form):
    days = DaysField("minutes.days", required=True)
    recipients = LongTextField("minutes.recipients", longest=RECIPIENTS_LETTERS)


class Block(NamedTuple):
    name: str
    original: str
    text: str
    slots: list[str]


def slots_of(name: str, original: str) -> list[str]:
    more = ["presenter", "title"] if name.startswith("kind_") else []
    if name == "journal":
        more = ["digest"]
    return list(dict.fromkeys([*PLACEHOLDER.findall(original), *more]))


def spelled(language: str, stored: str) -> str:
    """Return a stored text block with each `{name}` as a placeholder in words."""
    return PLACEHOLDER.sub(lambda match: _slot(language, match[1]), stored)


def _slot(language: str, name: str) -> str:
    return f"[{text(language, f'minutes.slot_{name}')}]"


def stored_form(language: str, name: str, original: str, raw_value: str) -> str:
    """Return a typed text block as it is stored, or refuse unknown and missing placeholders.

    Accents and capitals in a placeholder do not matter. An empty block gives the original.
    """
    slots, raw_value = slots_of(name, original), tidy(raw_value)
    if len(raw_value) > BLOCK_LETTERS:
        raise UserError("parts.too_long", count=len(raw_value), limit=BLOCK_LETTERS)
    known = {
        normalize_text(text(any_language, f"minutes.slot_{value}")): value
        for value in slots
        for any_language in LANGUAGES
    }
    if "digest" in slots:
        known[normalize_text("mã nhật ký")] = "digest"  # its released name
    unknown = [
        match[0] for match in BRACKETS.finditer(raw_value) if normalize_text(match[1]) not in known
    ]
    if wrong := [*unknown, *(match[0] for match in PLACEHOLDER.finditer(raw_value))]:
        raise UserError("minutes.unknown_slot", slot=wrong[0])
    stored = BRACKETS.sub(lambda match: f"{{{known[normalize_text(match[1])]}}}", raw_value)
    missing = [value for value in slots if value in NEEDED and f"{{{value}}}" not in stored]
    if stored and missing:
        raise UserError("minutes.missing_slot", slot=_slot(language, missing[0]))
    stated, usual = ({claim for claim, _ in claims_in(words)} for words in (stored, original))
    if stated - usual:
        raise UserError("minutes.count_added")
    return stored or original


def index(
    request: PageRequest, form: CustomsForm | None = None, refusal: UserError | None = None
) -> Response:
    language = request.site.auth.settings.language
    wording, usual = wording_of(request.db, language), load_settings(request.db, language)
    shown_blocks = [
        Block(
            name,
            spelled(language, original),
            spelled(language, wording.changed.get(name, original)),
            [_slot(language, slot) for slot in slots_of(name, original)],
        )
        for name, original in wording.originals().items()
    ]
    form = form or CustomsForm(request.user.language, None, asdict(usual))
    values = {
        "blocks": shown_blocks,
        "form": form,
        "typed": request.form,
        "saved": request.query.get("saved"),
    }
    return render(request, "minutes/wording.html", refusal=refusal, **values)


def save(request: PageRequest) -> Response:
    if "block" not in request.form:
        return _save_customs(request)
    try:
        with change(request.site.office, request.acting_user, request.now) as tx:
            _save_block(tx, request, request.form["block"])
    except UserError as error:
        return index(request, refusal=error)
    return request.redirect(f"{PATH}?saved={request.form['block']}#block-{request.form['block']}")


def _save_block(tx: Change, request: PageRequest, name: str) -> None:
    """Save the form's text for one block. One that equals the original is not stored."""
    language = request.site.auth.settings.language
    wording = wording_of(tx.connection, language)
    original = or_404(wording.originals().get(name))
    now = wording.changed.get(name, original)
    raw_value = "" if "original" in request.form else request.form.get("text", "")
    wanted = stored_form(language, name, original, raw_value)
    if wanted == now:
        return
    if request.form.get("seen") != fingerprint_of(spelled(language, now)):
        raise UserError("minutes.colleague")
    if id := tx.connection.scalar(select(blocks.c.id).filter_by(language=language, name=name)):
        tx.delete(blocks, id)
    if wanted != original:
        tx.insert(blocks, language=language, name=name, text=wanted)


def _save_customs(request: PageRequest) -> Response:
    with change(request.site.office, request.acting_user, request.now) as tx:
        usual = load_settings(tx.connection, request.site.auth.settings.language)
        form = CustomsForm(request.user.language, request.form, asdict(usual))
        if form.accepted():
            if id := tx.connection.scalar(select(customs.c.id)):
                tx.update(customs, id, **form.data)
            else:
                tx.insert(customs, **form.data)
            return request.redirect(f"{PATH}?saved")
    return index(request, form)

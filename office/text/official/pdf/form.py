"""Lays out what Decree 30/2020 puts around a text: letterhead, title, signatures, recipients.

A signer's capacity is the office in which they sign.
"""

from datetime import date

from hub.catalogue import text
from office.text.official import texts
from office.text.official.addressees import recipient_lines
from office.text.official.document import (
    DATE_FIELD,
    NUMBER_FIELD,
    SEAL_FIELD,
    Official,
    Printout,
    Signer,
)
from office.text.official.pdf.body import GAP, PRINTOUT, STANDARD, body
from office.text.official.pdf.line_breaks import Frame, Typesetter
from office.text.official.pdf.strips import (
    POINT,
    WIDTH,
    Blank,
    Box,
    Face,
    Strip,
    add_gap,
    beside,
    keep_together,
)

ISSUER, STATE = Frame(0, 65), Frame(65, 100)
STRONG, TITLE = Face(13, bold=True), Face(14, bold=True)
SIGNATURE, SIGNING_ROOM, SEAL = 50.0, 32.0, 36.0
PEN_ROOM = 18.0  # the height of a signature by hand
LABEL_ROOM = 9.0  # for "Số:", however long a body's code is
NOTE = Face(10, italic=True)
CARRIED = 2  # lines or rows that go to a new page with the signatures
BESIDE = 20  # lines of recipients that stay with the signatures


def strips_of(typesetter: Typesetter, official: Official) -> list[Strip]:
    strips = [_letterhead(typesetter, official)]
    if not texts.letter_subject(official):
        strips += _title(typesetter, official.kind.upper(), official.title)
    layout = PRINTOUT if isinstance(official, Printout) else STANDARD
    strips += body(typesetter, official.blocks, layout)
    keep_together(strips[-CARRIED:])  # a page of nothing but signatures could be put under any text
    strips += _signatures(typesetter, official) if official.signers or official.numbered else ()
    if isinstance(official, Printout) and official.footnote:
        strips[-1].keep = True
        strips += add_gap(typesetter.lines(official.footnote, NOTE, Frame(align="left")), GAP)
    for number, annex in enumerate(official.annexes, 1):
        label = texts.annex_label(official, number)
        reference = texts.annex_reference(official, annex)
        title = _title(typesetter, label, annex.title.upper(), reference)
        title[0].new_page = True
        strips += [*title, *body(typesetter, annex.blocks, layout)]
    return strips


def _rule(frame: Frame, length: float) -> Strip:
    return Strip(3.5, rules=[Box(frame.left + (frame.width - length) / 2, 1.2, length, 0)])


def _letterhead(typesetter: Typesetter, official: Official) -> Strip:
    language = official.language
    motto = text(language, "office.paper_motto")
    issuer = texts.issuer(official.council)
    left = _balanced(typesetter, "\n".join(issuer), Face(12, bold=True), ISSUER)
    if superior := texts.superior(official.council):
        left = [*typesetter.lines(superior, Face(12), ISSUER), *left]
    right = typesetter.lines(text(language, "office.paper_country"), Face(12, bold=True), STATE)
    right += [
        *typesetter.lines(motto, STRONG, STATE),
        _rule(STATE, typesetter.width(motto, STRONG)),
    ]
    names = beside([*left, _rule(ISSUER, texts.rule_length(issuer, ISSUER.width))], right)
    if isinstance(official, Printout):
        reference = typesetter.lines(official.reference, Face(12), ISSUER)
        dateline = typesetter.lines(official.dateline, Face(13, italic=True), STATE)
        return beside([names, beside(reference, dateline)])
    if not official.numbered:
        return names
    place, day = texts.dateline(official)
    longest = texts.dated(date(2000, 10, 20), language)
    number = (text(language, "official.number"), official.number, "000/0000/NQ-HĐND")
    no_number = Blank(texts.blank_number(official), Face(13))
    no_day = Blank(texts.blank_day(language), Face(13, italic=True))
    numbered = _blank(typesetter, number, no_number, ISSUER, NUMBER_FIELD)
    dated = _blank(typesetter, (place, day, longest), no_day, STATE, DATE_FIELD)
    if subject := texts.letter_subject(official):
        numbered += add_gap(_balanced(typesetter, subject, Face(12), ISSUER), GAP)
    return beside([names, beside(numbered, dated)])


def _blank(
    typesetter: Typesetter, words: tuple[str, str, str], blank: Blank, frame: Frame, field: str
) -> list[Strip]:
    """Lay out a label with its value, or with an empty field for the value.

    `words` are the label, the value, and the longest value for which the field needs room.
    """
    label, value, longest = words
    face = blank.face
    if value:
        lines = typesetter.lines(f"{label} {value}", face, frame)
        lines[0].fields[field] = Box(frame.left, 0, 0, 0)
        return lines
    room = max(typesetter.width(longest, face), typesetter.width(blank.text, face)) + 1
    room = min(room, frame.width - LABEL_ROOM)
    space = typesetter.width(" ", face)
    lines = typesetter.lines(label, face, frame._replace(width=frame.width - room - space))
    end = frame.left + (frame.width - room) / 2
    for word in lines[-1].words:
        end = word.x + typesetter.width(word.text, face) + space
    lines[-1].fields[field] = Box(end, -0.4, room, 17 * POINT)
    lines[-1].blanks[field] = blank
    return lines


def _title(typesetter: Typesetter, kind: str, title: str, reference: str = "") -> list[Strip]:
    lines = add_gap(_balanced(typesetter, f"{kind}\n{title}", TITLE, Frame()), 3 * GAP)
    lines += _balanced(typesetter, reference, Face(13, italic=True), Frame()) if reference else []
    length = texts.rule_length([title or kind, reference], WIDTH)
    return keep_together([*lines, _rule(Frame(), length)])


def _balanced(typesetter: Typesetter, words: str, face: Face, frame: Frame) -> list[Strip]:
    """Return centred lines of about one length, so that no word stands alone on the last."""
    lines = typesetter.lines(words, face, frame)
    for inset in range(2, int(frame.width / 4), 2):
        narrower = typesetter.lines(words, face, Frame(frame.left + inset, frame.width - 2 * inset))
        if len(narrower) > len(lines):
            break
        lines = narrower
    return lines


def _signatures(typesetter: Typesetter, official: Official) -> list[Strip]:
    signers = official.signers or (Signer("", "", ""),)
    width = WIDTH / max(2, len(signers))
    frames = [Frame(WIDTH - width * at, width) for at in range(len(signers), 0, -1)]
    pairs = list(zip(signers, frames, strict=True))
    above = beside(
        *(typesetter.lines(entry.capacity.upper(), STRONG, frame) for entry, frame in pairs)
    )
    names = beside(*(typesetter.lines(entry.name, TITLE, frame) for entry, frame in pairs))
    room = Strip(SIGNING_ROOM)
    if isinstance(official, Printout):
        room = beside(*(typesetter.lines(official.signing_hint, NOTE, frame) for frame in frames))
        room.height += PEN_ROOM
    for signer, frame in pairs:
        wide = min(SIGNATURE, width)
        box = Box(frame.left + (width - wide) / 2, 2, wide, SIGNING_ROOM - 4)
        room.fields |= {signer.field: box} if signer.field else {}
    if official.numbered:  # the seal covers the left third of the last signature
        seal = Box(box.x + wide / 3 - SEAL, (SIGNING_ROOM - SEAL) / 2, SEAL, SEAL)
        room.fields[SEAL_FIELD] = seal
    return _with_recipients([above, room, names], _recipients(typesetter, official), len(signers))


def _with_recipients(signed: list[Strip], lines: list[Strip], signers: int) -> list[Strip]:
    count = BESIDE if signers == 1 else 0
    whole = beside(signed, lines[:count])
    whole.gap, whole.keep = 2 * GAP, 0 < len(lines[count:]) <= BESIDE
    rest = lines[count:]
    for first in rest[:1] if not count else ():
        first.gap = 2 * GAP
    return [whole, *keep_together(rest[:BESIDE][:-1]), *rest[:BESIDE][-1:], *rest[BESIDE:]]


def _recipients(typesetter: Typesetter, official: Official) -> list[Strip]:
    frame, names = Frame(0, 76, "left"), recipient_lines(official)
    label = text(official.language, "official.recipients")
    lines = typesetter.lines(label, Face(12, bold=True, italic=True), frame) if names else []
    return lines + [line for name in names for line in typesetter.lines(name, Face(11), frame)]

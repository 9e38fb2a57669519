"""Sign-in cards on paper: a card with its QR code, and the PIN on a slip to be torn off."""

from collections.abc import Sequence

import segno

from hub.catalogue import text
from office.kit.pdf import SANS, SERIF, A4PdfWriter
from office.sessions.session.people.card_data import PrintedCard, Printing

WIDTH, HEIGHT = 85.6, 54.0  # a bank card's size: it fits every holder
LEFT, TOP, GAP = 16.4, 13.5, 6.0
ROWS = 5
QR = 32.0
QR_X, QR_Y = WIDTH - QR - 4, 12.0
PAD = 4.5
BORDER = 4  # modules of quiet around the code, as its standard asks


def cards_pdf(cards: Sequence[PrintedCard], printing: Printing) -> bytes:
    paper = A4PdfWriter(
        printing.language, text(printing.language, "office.way_cards"), printing.now
    )
    paper.set_auto_page_break(auto=False)
    for number, card in enumerate(cards):
        if number % ROWS == 0:
            paper.add_page()
            _draw_cuts(paper, min(ROWS, len(cards) - number))
        y = TOP + number % ROWS * HEIGHT
        if card.card:
            _draw_card(paper, LEFT, y, card, printing)
        if card.pin:
            _draw_slip(paper, LEFT + WIDTH + GAP, y, card, printing)
    return paper.done()


def _draw_cuts(paper: A4PdfWriter, rows: int) -> None:
    bottom = TOP + rows * HEIGHT
    for x in (LEFT, LEFT + WIDTH, LEFT + WIDTH + GAP, LEFT + 2 * WIDTH + GAP):
        paper.cut(x, TOP - 4, x, bottom + 4)
    for row in range(rows + 1):
        y = TOP + row * HEIGHT
        paper.cut(LEFT - 4, y, LEFT + 2 * WIDTH + GAP + 4, y)


def _draw_card(
    paper: A4PdfWriter, x: float, y: float, card: PrintedCard, printing: Printing
) -> None:
    """Draw a card with its name, number and QR code. `x` and `y` are its top left corner."""
    language = printing.language
    wide, beside = WIDTH - 2 * PAD, QR_X - PAD - 2
    _draw_line(paper, x + PAD, y + 3.5, wide, printing.council, SANS, 8.5)
    _draw_line(paper, x + PAD, y + 7.8, wide, printing.session, SANS, 7, bold=False)
    _draw_line(paper, x + PAD, y + 14, beside, card.kind.upper(), SANS, 8)
    _draw_name(paper, x + PAD, y + 19, beside, card.name)
    _draw_line(paper, x + PAD, y + 34, beside, card.title, SANS, 7.5, bold=False)
    _draw_line(
        paper, x + PAD, y + 40, beside, text(language, "office.card_number"), SANS, 7, bold=False
    )
    _draw_line(paper, x + PAD, y + 43.5, beside, card.number, SANS, 16)
    _draw_line(paper, x + QR_X, y + QR_Y + QR + 2, QR, printing.mark, SANS, 7.5, align="C")
    _draw_code(paper, x + QR_X, y + QR_Y, card.card)


def _draw_slip(
    paper: A4PdfWriter, x: float, y: float, card: PrintedCard, printing: Printing
) -> None:
    """Draw the slip with a person's PIN. `x` and `y` are its top left corner."""
    language, wide = printing.language, WIDTH - 2 * PAD
    _draw_line(paper, x + PAD, y + 3.5, wide, printing.council, SANS, 8.5)
    _draw_line(paper, x + PAD, y + 10, wide, card.name, SERIF, 12)
    number = text(language, "office.slip_number", number=card.number)
    _draw_line(paper, x + PAD, y + 16, wide, number, SANS, 8, bold=False)
    _draw_line(
        paper, x + PAD, y + 22, wide, text(language, "doors.pin"), SANS, 8, bold=False, align="C"
    )
    paper.set_char_spacing(5)
    _draw_line(paper, x + PAD, y + 26, wide, card.pin, SANS, 26, align="C")
    paper.set_char_spacing(0)
    paper.set_xy(x + PAD, y + 39)
    paper.write_in(SANS, 7)
    paper.multi_cell(wide, 3.3, text(language, "office.slip_hint"), align="L")
    content = " · ".join(filter(None, (printing.issued, printing.mark)))
    _draw_line(paper, x + PAD, y + 48, wide, content, SANS, 7, bold=False)


def _draw_name(paper: A4PdfWriter, x: float, y: float, width: float, name: str) -> None:
    for size in (14, 13, 12, 11, 10, 9):
        paper.write_in(SERIF, size, bold=True)
        widest = max((paper.get_string_width(word) for word in name.split()), default=0)
        if widest <= width and paper.lines(name, width) <= 2:
            break
    paper.set_xy(x, y)
    paper.multi_cell(width, size * 0.5, name, align="L")


def _draw_line(
    paper: A4PdfWriter,
    x: float,
    y: float,
    width: float,
    content: str,
    family: str,
    size: float,
    *,
    bold: bool = True,
    align: str = "L",
) -> None:
    paper.write_in(family, paper.fitting(content, family, size, width, 5.5), bold=bold)
    paper.set_xy(x, y)
    paper.put(width, size * 0.45, content, align)


def _draw_code(paper: A4PdfWriter, x: float, y: float, digits: str) -> None:
    """Draw a QR code of the card's digits as squares, so that it prints sharply at any size."""
    rows = [list(row) for row in segno.make(digits, error="m", micro=False).matrix]
    side = QR / (len(rows) + 2 * BORDER)
    paper.set_fill_color(0)
    for down, row in enumerate(rows, BORDER):
        for start, end in _runs(row):
            paper.rect(
                x + (start + BORDER) * side, y + down * side, (end - start) * side, side, "F"
            )


def _runs(row: Sequence[int]) -> list[tuple[int, int]]:
    runs: list[tuple[int, int]] = []
    start = None
    for place, dark in enumerate([*row, 0]):
        if dark and start is None:
            start = place
        elif not dark and start is not None:
            runs.append((start, place))
            start = None
    return runs

"""Decodes the fonts that draw signs in place of letters: in Symbol, "£" is "≤"."""

# ruff: noqa: RUF001
from office.kit.word_text import gaps

_PRIVATE = 0xF000  # Word stores a sign under its code, or under its code plus this
_SURROGATES = range(0xD800, 0xE000)


def _table(rows: dict[int, str]) -> dict[int, str]:
    return {code: sign for first, signs in rows.items() for code, sign in enumerate(signs, first)}


_SYMBOL = _table(
    {
        0x20: " !∀#∃%&∋()*+,-./0123456789:;<=>?",
        0x40: "≅ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_",
        0x60: "‾αβχδεφγηιϕκλµνοπθρστυϖωξψζ{|}~",
        0xA0: "€ϒ′≤/∞ƒ♣♦♥♠↔←↑→↓°±″≥×∝∂•÷≠≡≈…|—↵",
        0xC0: "ℵℑℜ℘⊗⊕∅∩∪⊃⊇⊄⊂⊆∈∉∠∇®©™∏√⋅¬∧∨⇔⇐⇑⇒⇓",
        0xE0: "◊⟨®©™∑",
        0xF1: "⟩∫",
    }
)
_WINGDINGS = _table(
    {
        0x28: "☎",
        0x2A: "✉",
        0x6C: "•••☐☐☐☐•••••☒",
        0x9E: "••",
        0xA7: "•☐",
        0xD8: "•",
        0xDF: "←→↑↓",
        0xE7: "←→↑↓",
        0xEF: "⇐⇒⇑⇓⇔",
        0xFB: "✗✓☒☑",
    }
)
# LibreOffice prints both fonts with its OpenSymbol. These codes are far likelier to be Wingdings.
_LIKELY_WINGDINGS = bytes.fromhex("6f 76 9f a7 a8 d8 e0 e8 f0 fb fc fd fe")
_FONTS = {
    "symbol": _SYMBOL,
    "symbolmt": _SYMBOL,
    "wingdings": _WINGDINGS,
    "wingdings2": _table({0x4F: "✗✓☒☑☒☒", 0xA3: "☐"}),
    "wingdings3": {},
    "webdings": {},
    "mtextra": {},
}
_PRINTED = _FONTS | {"opensymbol": _SYMBOL | {code: _WINGDINGS[code] for code in _LIKELY_WINGDINGS}}


def _key(font: str) -> str:
    return font.lower().replace(" ", "").removesuffix("regular")


def is_symbol_font(font: str) -> bool:
    return _key(font) in _FONTS


def decode(text: str, font: str) -> str:
    """Return what a text shows in a font. An unknown sign becomes a placeholder."""
    table = _FONTS.get(_key(font))
    return "".join(_sign(letter, table) for letter in text)


def _sign(letter: str, table: dict[int, str] | None) -> str:
    code = ord(letter)
    if _PRIVATE <= code <= _PRIVATE + 0xFF:
        return (table or {}).get(code - _PRIVATE, gaps.SYMBOL)
    if code in _SURROGATES:  # half a letter, which no text can hold
        return gaps.SYMBOL
    if table is None or code > 0xFF or letter.isspace():
        return letter
    return table.get(code, gaps.SYMBOL)


def decode_printed(letter: str, font: str) -> str:
    """Return what a letter of a PDF shows. One such as "×" has been decoded by the PDF's maker."""
    code = ord(letter) if letter.isascii() and letter.isalpha() else ord(letter) - _PRIVATE
    return _PRINTED.get(_key(font), {}).get(code, letter)

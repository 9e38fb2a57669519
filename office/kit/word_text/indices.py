"""Writes raised and lowered text as plain text: "10⁻⁶", "H₂S", or else "Q_(tb)"."""

RAISED, LOWERED = "^", "_"
SHIFTS = {"superscript": RAISED, "subscript": LOWERED}  # as Word and Excel name them
_FIGURES = "0123456789+-\u2212–=() "
_FORMS = {
    RAISED: dict(zip(f"{_FIGURES}nh", "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁻⁼⁽⁾ ⁿʰ", strict=True)),
    LOWERED: dict(zip(_FIGURES, "₀₁₂₃₄₅₆₇₈₉₊₋₋₋₌₍₎ ", strict=True)),
}


def shifted(text: str, shift: str) -> str:
    """Return raised or lowered text as plain text. `shift` is RAISED, LOWERED or empty.

    Spaces and punctuation around the text stay outside.
    """
    core = text.strip().rstrip(".,;:")
    if not shift or not any(letter.isalnum() or letter in _FIGURES for letter in core):
        return text
    forms = _FORMS[shift]
    if (core, shift) == ("o", RAISED):  # how typists write degrees
        written = "°"
    elif all(letter in forms or letter in forms.values() for letter in core):
        written = "".join(forms.get(letter, letter) for letter in core)
    else:
        written = f"{shift}({core})"
    return text.replace(core, written, 1)

"""Proposes a resolution's text after an amendment. A clerk checks it before it is kept."""

from collections.abc import Sequence
from contextlib import suppress

from office.decisions.library.draft_check.amendments import read_amendments
from office.decisions.record.resolutions.text.amendments import Amending, Doubt
from office.decisions.record.resolutions.text.fragments import Fragment
from office.text.official.document import Block


def fragments_of(blocks: Sequence[Block]) -> list[Fragment]:
    """Return the blocks with keys by position, as the code that applies amendments takes them."""
    return [Fragment(f"p{at}", block) for at, block in enumerate(blocks)]


def as_typed(blocks: Sequence[Block]) -> str:
    return "\n".join(fragment.text for fragment in fragments_of(blocks))


def propose_amended_text(
    before: Sequence[Block], notation: str, amending: Sequence[Block]
) -> list[Block]:
    """Return a text with an amending resolution's instructions applied.

    Those that leave doubt are skipped, and so are those meant for another resolution.
    """
    text = Amending(fragments_of(before), literal=True)
    for at, amendment in enumerate(read_amendments(as_typed(amending).splitlines())):
        is_meant = amendment.citation is None or amendment.citation.number == notation
        if is_meant and amendment.order and not amendment.attached:
            with suppress(Doubt):
                text.carry_out(amendment.order, f"a{at}")
    return [fragment.block for fragment in text.fragments]

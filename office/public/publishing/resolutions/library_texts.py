"""The text of an imported act, as the portal shows it and as it is checked for personal data."""

from collections.abc import Iterator

from msgspec.structs import replace
from sqlalchemy import Connection

from office.decisions.library.sections import section_anchor
from office.decisions.library.texts import load_text
from office.decisions.record.resolutions.text.fragments import parse_blocks
from office.public.publishing.resolutions.shapes import ANNEX, PublishedResolution, Wording
from office.text.official.document import Block, Paragraph
from office.text.privacy.detection import flagged_kinds

SIGNATURE_WORDS = 8  # a title and a name


def load_blocks(connection: Connection, act: str) -> tuple[Block, ...]:
    """Return an imported act's text as paragraphs and tables.

    A section's first paragraph has its anchor as key, after `ANNEX` where an annex begins.
    """
    blocks: list[Block] = []
    annex = 0
    for position, section in enumerate(load_text(connection, act)):
        parsed = parse_blocks("\n".join(section.paragraphs))
        if parsed and isinstance(parsed[0], Paragraph):
            prefix = ANNEX if section.annex != annex else ""
            parsed[0] = replace(parsed[0], key=f"{prefix}#{section_anchor(position)}")
        blocks += parsed
        annex = section.annex
    return tuple(blocks)


def with_text(
    connection: Connection, resolution: PublishedResolution, act: str
) -> PublishedResolution:
    """Return a resolution with the library's text as its first wording, if it has one there."""
    if not resolution.text_digest or not (blocks := load_blocks(connection, act)):
        return resolution
    issued = Wording(blocks, resolution.effective)
    return replace(resolution, wordings=(issued, *resolution.wordings))


def flagged_paragraphs(
    connection: Connection, resolution: PublishedResolution, act: str
) -> Iterator[str]:
    """Yield the imported words that may be personal data. The signer's name is not."""
    if resolution.origin and flagged_kinds([resolution.title]):
        yield resolution.title
    sections = load_text(connection, act) if resolution.text_digest else []
    body = [section for section in sections if not section.annex]
    closing = body[-1] if len(body) > 1 and not body[-1].article else None
    for section in sections:
        flagged = {text: kinds for text in section.paragraphs if (kinds := flagged_kinds([text]))}
        # The closing section may name one person in a short line, which is the signature.
        only_signer = section is closing and list(flagged.values()) == [["name"]]
        yield from (
            text for text in flagged if not only_signer or len(text.split()) > SIGNATURE_WORDS
        )

"""Masks private details in the reasons that may leave the office, and in the minutes' paragraphs.

The journal cannot be reworded, so the portal and the ordinary archive get these masked copies.
"""

from typing import Any

from msgspec import Struct
from msgspec.structs import asdict, replace

from office.decisions.record.account import Account
from office.decisions.record.drafting.wording import DraftParagraph
from office.text.privacy.private_details import mask_private

REASONS = ("reason", "repeat_reason")


def masked_account(account: Account) -> Account:
    reopenings = {number: mask_private(reason) for number, reason in account.reopenings.items()}
    return replace(account, export=mask_reasons(account.export), reopenings=reopenings)


def mask_reasons[T](value: T) -> T:
    result: Any = value
    if isinstance(value, Struct):
        result = replace(value, **mask_reasons(asdict(value)))
    elif isinstance(value, dict):
        result = {
            key: mask_private(each) if key in REASONS and type(each) is str else mask_reasons(each)
            for key, each in value.items()
        }
    elif type(value) in (tuple, list):
        result = type(result)(map(mask_reasons, result))
    return result  # type: ignore[no-any-return]


def masked_paragraph(paragraph: DraftParagraph) -> DraftParagraph:
    """Return a paragraph with its private details masked.

    One that held any loses its formatting.
    """
    words = mask_private(paragraph.text)
    return (
        paragraph
        if words == paragraph.text
        else replace(paragraph, text=words, bold=(), runs=(), inset=None)
    )

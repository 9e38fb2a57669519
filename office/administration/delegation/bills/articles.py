"""An article's number, which has a letter if an amendment inserted it, as in Article 79a."""

import re
from typing import NamedTuple, Self

from office.administration.delegation.bills.tables import BillComment
from office.kit.derived_columns import text_key

_TYPED = re.compile(r"(?:(?:điều|dieu|article) ?)?0*([1-9][0-9]{0,3}) ?([a-zđ]?)\.?")


class Article(NamedTuple):
    number: int
    letter: str = ""

    @classmethod
    def parse(cls, typed: str) -> Self | None:
        match = _TYPED.fullmatch(typed.lower())
        return cls(int(match[1]), match[2]) if match else None

    def __str__(self) -> str:
        return f"{self.number}{self.letter}"


def article_of(comment: BillComment) -> Article | None:
    """Return a comment's article, or None if it is about the whole draft."""
    number = comment.article
    return Article(number, comment.article_letter or "") if number else None


def article_order(comment: BillComment) -> tuple[int, str]:
    """Return a sort key: general comments first, then 79, 79a … 79d, 79đ, 79e, 80."""
    number, letter = article_of(comment) or Article(0)
    return number, text_key(letter)

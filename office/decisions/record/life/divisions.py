"""Finds the articles of a repealed or suspended chapter or section in its act's text."""

import re
from collections.abc import Iterable, Sequence
from functools import cache, partial
from itertools import groupby
from typing import NamedTuple

from msgspec.structs import replace
from sqlalchemy import Connection, case, select

from office.decisions.record.life.relation import Relation
from office.decisions.record.life.rules import REPEALS, SUSPENDS
from office.decisions.record.life.tables import passages
from office.sessions.documents.compare.clauses import Place

_NUMBER = r"(?-i:[IVXL]+|\d+)\b"
_HEADING = re.compile(
    rf"(chương|mục|phần) ?({_NUMBER}|(?-i:[IVXL]+|\d+)[a-z]\b|thứ)", re.IGNORECASE
)
_NAMED = re.compile(rf"(?:chương|mục) {_NUMBER}", re.IGNORECASE)
_NEXT_ITEM = re.compile(r"; | và (?=(?:các )?(?:chương|mục|điều|khoản|điểm) )", re.IGNORECASE)
_ITEM = re.compile(
    rf"(?:từ |các |toàn bộ )*(?P<unit>chương|mục) "
    rf"(?P<numbers>{_NUMBER}(?:(?:,| và| đến(?: hết)?| ?[-–]) ?(?:(?P=unit) )?{_NUMBER})*)"
    rf"(?:,? (?:của |tại )?chương (?P<chapter>{_NUMBER}))?",
    re.IGNORECASE,
)
_PLACES = re.compile(
    r"(?=.*điều \d)(?:(?:các|điều|khoản|điểm|và|của|từ|đến|\d+[a-zđ]?|[a-zđ])\b\W*)+", re.IGNORECASE
)
_ATTACHED = re.compile(r" (?:của )?(?:bản )?quy (?:định|chế)\b[^;]*kèm theo$", re.IGNORECASE)
_ROMAN = {"I": 1, "V": 5, "X": 10, "L": 50}


class _Article(NamedTuple):
    number: str
    annex: int
    heading: tuple[int, int]  # the chapter and the section above it; 0 if there is none


def locate_divisions(connection: Connection, relations: Iterable[Relation]) -> list[Relation]:
    """Return the relations, adding the articles of any chapters or sections that they end.

    This needs the ended act's text to be stored in the library.
    """
    outline = cache(partial(_load_outline, connection))
    return [
        _with_articles(relation, outline(relation.to.key))
        if relation.to and relation.kind in (*REPEALS, SUSPENDS) and _NAMED.search(relation.part)
        else relation
        for relation in relations
    ]


def _with_articles(relation: Relation, outline: Sequence[_Article]) -> Relation:
    """Return a relation with the articles of the chapters and sections that it names.

    Unless all of them are found, it is returned unchanged and so concerns every article.
    """
    articles = [entry for entry in outline if bool(entry.annex) == relation.in_annex]
    items = _NEXT_ITEM.split(_ATTACHED.sub("", relation.part))
    found = [_articles_in(item, articles) for item in items if not _PLACES.fullmatch(item)]
    is_unique = len({entry.number for entry in articles}) == len(articles)
    if not (found and all(found) and is_unique):
        return relation
    places = (*relation.places, *(Place(number) for numbers in found for number in numbers))
    return replace(relation, places=tuple(dict.fromkeys(places)), located=True)


def _articles_in(item: str, articles: Sequence[_Article]) -> list[str]:
    """Return the numbers of the articles in the chapters or sections that a phrase names.

    Return nothing if one is missing, or if several chapters have such a section.
    """
    if not (match := _ITEM.fullmatch(item)):
        return []
    level = match["unit"].lower() == "mục"
    if match["chapter"]:
        articles = [
            entry
            for entry in articles
            if level and entry.heading[0] == _parse_number(match["chapter"])
        ]
    found = []
    for number in _numbers(match["numbers"]):
        inside = [entry for entry in articles if entry.heading[level] == number]
        if len({entry.heading[0] for entry in inside}) != 1:
            return []
        found += [entry.number for entry in inside]
    return found


def _numbers(words: str) -> list[int]:
    """Return the numbers in a list such as `I, III đến V`, with its ranges filled in."""
    numbers: list[int] = []
    for before, number in re.findall(rf"(.*?)\b({_NUMBER})", words):
        last, through = _parse_number(number), re.search("đến|[-–]", before)
        numbers += range(numbers[-1] + 1, min(last, 200)) if through and numbers else ()
        numbers.append(last)
    return numbers


def _parse_number(number: str) -> int:
    """Read an Arabic or Roman number. Any other word is -1."""
    if number.isdecimal():
        return int(number[:9])
    if not set(number) <= set(_ROMAN):
        return -1
    values = [_ROMAN[letter] for letter in number]
    return sum(
        -value if value < following else value
        for value, following in zip(values, [*values[1:], 0], strict=True)
    )


def _load_outline(connection: Connection, act: str) -> list[_Article]:
    """Return an act's articles, each with its chapter and section.

    Return nothing if a chapter's number repeats, as it does when each part counts anew.
    """
    between = case((passages.c.article == "", passages.c.text), else_="")
    query = select(passages.c.section, passages.c.annex, passages.c.article, between)
    articles: dict[int, _Article] = {}
    chapter = section = last_annex = 0
    rows = connection.execute(query.where(passages.c.act == act).order_by(passages.c.id))
    for position, annex, article, text in rows:
        if annex != last_annex:
            chapter, section, last_annex = 0, 0, annex
        for heading in filter(None, map(_HEADING.match, text.splitlines())):
            unit, number = heading[1].lower(), _parse_number(heading[2])
            if unit == "mục":
                section = number
            else:
                chapter, section = number if unit == "chương" else 0, 0
        if article:
            articles[position] = _Article(article, annex, (chapter, section))
    runs = [
        key for key, _ in groupby((entry.annex, entry.heading[0]) for entry in articles.values())
    ]
    return list(articles.values()) if len(runs) == len(set(runs)) else []

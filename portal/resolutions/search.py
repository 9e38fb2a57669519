"""Offers the public resolutions to the search."""

import re
from collections.abc import Iterator
from functools import lru_cache

from msgspec.structs import replace

from hub.catalogue import text as translate
from office.decisions.library.search.passages import Passage
from office.kit.search.sources import joined
from office.public.publishing.resolutions.comparison import text_of
from office.public.publishing.resolutions.public import (
    PublishedResolution,
    resolutions,
    searchable_act,
)
from office.public.publishing.resolutions.shapes import Wording
from portal.council.entry import Entry, with_tasks
from portal.kit.requests import PortalRequest
from portal.resolutions.articles import parts_of, whole_text


def entries(request: PortalRequest) -> Iterator[Entry]:
    results = resolutions(request.db, request.now)
    for resolution in results:
        text = f"{whole_text(resolution.texts)} {resolution.title_en}".strip()
        cited = " ".join((cited_as(resolution), *other_numbers(resolution.title_en)))
        entry = Entry(
            "resolution" if resolution.kind == "resolution" else "act",
            resolution.title,
            resolution.path,
            joined(resolution.notation, resolution.issuer),
            day=resolution.day,
            act=resolution.act or "",
            number=resolution.notation,
            status=resolution.force,
            limits=resolution.limits or (),
        )
        texts = resolution.texts
        applying = [text for text in texts if text.since <= request.today] or texts[:1]
        parts = _articles(entry, applying[-1]) if applying else ()
        yield replace(
            entry,
            text=with_tasks(" ".join((text, *resolution.guidance)), resolution.tasks),
            cited=cited,
            in_library=bool(searchable_act(resolution) and (parts or not texts)),
            parts=parts,
        )


@lru_cache(maxsize=2048)
def _articles(act: Entry, wording: Wording) -> tuple[Entry, ...]:
    return tuple(
        replace(
            act,
            path=f"{act.path}#{part.anchor}",
            text="\n".join(
                text_of(passage.new) for passage in (part.heading, *part.passages) if passage
            ),
            article=part.number,
            annex=part.annex,
        )
        for part in parts_of([wording])
        if part.anchor
    )


def passage_of(act: Entry, passage: Passage) -> Entry | None:
    """Return the search entry for a passage that the library has found in an act.

    If the act was published with its text, return that text's article instead, or None if it has no
    such article.
    """
    if act.parts:
        place = passage.annex, "" if passage.annex else passage.article
        same = (part for part in act.parts if (part.annex, part.article) == place)
        return next((replace(part, term=act.term) for part in same), None)
    path = f"{act.path}#{passage.anchor}"
    return replace(act, path=path, text=passage.quote, article=passage.article, annex=passage.annex)


def other_numbers(english: str) -> Iterator[str]:
    """Yield the plural of each singular English word, and the singular of each plural.

    The search matches only whole words, so both forms are indexed.
    """
    for word in re.findall("[a-z]{4,}", english.lower()):
        if word.endswith("s"):
            yield re.sub("(?<=ss|ch|sh)es$|(?<=x)es$|s$", "", re.sub("ies$", "y", word))
        else:
            yield re.sub("(?<![aeiou])y$", "ie", word) + "s"


def cited_as(resolution: PublishedResolution) -> str:
    """Return the ways in which a resolution may be cited, for the search.

    People cite a number with and without its year, whichever way it was issued.
    """
    if resolution.kind != "resolution" or not resolution.notation:
        return f"{translate('vi', f'life.kind_{resolution.kind}')} số {resolution.notation}"
    number, year = resolution.notation.partition("/")[0], resolution.day.year
    ends = (f"/{year}/NQ-HĐND", "/NQ-HĐND", f" năm {year}")
    starts = ("Nghị quyết", "Nghị quyết số")
    forms = (f"{start} {number}{end}" for start in starts for end in ends)
    return " ".join((*forms, resolution.notation, f"NQ-HĐND {number}"))

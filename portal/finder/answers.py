"""Puts the exact matches and the ranked passages of a search into one list."""

from collections import Counter
from itertools import pairwise, takewhile
from threading import BoundedSemaphore
from typing import NamedTuple

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.sitting.names import fold
from office.decisions.library.search.labels import MAX_REPEALED
from office.decisions.library.search.provisions import Provision, amendments_first
from office.kit.search.question import Question
from office.kit.search.rules import Query
from office.kit.search.scoring import TAIL
from office.public.publishing.resolutions.public import load_provisions
from portal.council.entry import Entry
from portal.finder.index import WAIT_SECONDS, index_of, search_entries
from portal.finder.ranking import Match, Ranking
from portal.kit.requests import PortalRequest
from portal.kit.spelling import Search, terms_of
from portal.resolutions.articles import place_name
from portal.resolutions.statuses import describe_lapses

MAX_RANKED, MAX_PER_SOURCE = 30, 2
# Anybody may ask, so questions must leave threads and a core to the other pages.
_admitted = BoundedSemaphore(6)
_running = BoundedSemaphore(2)


class Answers(NamedTuple):
    entries: list[Entry]
    cut: bool = False  # as in `Found`
    nearest: bool = False  # none of them fits well


def find_answers(request: PortalRequest, question: Question, *, only_acts: bool = False) -> Answers:
    """Return the results of a search: exact phrases first, then ranked passages, then the rest.

    Raise UserError if the server is too busy to rank and there is no exact match.
    """
    query = Search(question.text).query
    if not query.phrases:
        return Answers([])
    indexed = index_of(request).terms(request)
    if only_acts:
        indexed = {entry: terms for entry, terms in indexed.items() if entry.act}
    exact, cut = ([], False) if only_acts else search_entries(request, query)
    # Accept approximate matches for a sentence, or if nothing has all the words.
    loosely = not question.is_exact and (question.is_sentence or not exact)
    matches = _rank(request, question, indexed, loosely=loosely)
    if matches is None and not exact:
        raise UserError("kit.busy")
    passages = [match.passage for match in matches or () if match.passage]
    loaded = load_provisions(request.db, passages, request.today)
    ranked = {
        found.entry: loaded.get(found.passage) if found.passage else None for found in matches or ()
    }
    # A long text has all the words by chance, unless it has them in that order.
    phrase = f" {' '.join(query.words)} "
    first = list(takewhile(lambda entry: phrase in indexed.get(entry, phrase), exact))
    fits = any(match.close for match in matches or ()) or any(
        _has_typed_word(query, entry, indexed)
        for entry in (first if loosely else exact)[:MAX_RANKED]
    )
    entries = _merge(query, first, list(ranked), exact[len(first) :])
    provisions = [ranked.get(entry) for entry in entries]
    acts = {entry.act: entry for entry in indexed if entry.act}
    shown = [_with_status(entries[at], provisions[at], acts) for at in amendments_first(provisions)]
    return Answers(shown, cut, not fits)


def _has_typed_word(query: Query, entry: Entry, indexed: dict[Entry, str]) -> bool:
    """Return whether an entry has a word of the query as it was typed.

    Syllables that are scattered, or have other diacritics, belong to other words.
    """
    terms = indexed.get(entry) or terms_of(entry.title, f"{entry.cited} {entry.about} {entry.text}")
    others = {fold(word) for word in query.accented if f" {word} " not in terms}
    # People leave out a middle name, and add a year or a number to a word.
    syllables = [word for word in query.words if not word.isdecimal()]
    if entry.kind == "delegate" or len(query.phrases) < 2 or len(syllables) < 2:
        return others.isdisjoint(query.words)
    pairs = pairwise(query.words)
    return any(f" {' '.join(pair)} " in terms and others.isdisjoint(pair) for pair in pairs)


def _merge(query: Query, first: list[Entry], ranked: list[Entry], last: list[Entry]) -> list[Entry]:
    """Join three lists of results in their order, without repeating a source.

    An exact match gives its place to its best passage, unless it was sought by its name.
    """
    best = {_source(entry): entry for entry in reversed(ranked)}
    entries = [
        best[entry.path]
        if entry.path in best and not query.matches(terms_of(entry.title, entry.cited))
        else entry
        for entry in first
    ]
    shown = {entry.path for entry in entries}
    entries += [entry for entry in ranked if shown.isdisjoint((entry.path, _source(entry)))]
    listed = set(map(_source, ranked))
    return entries + [entry for entry in last if entry.path not in listed]


def _source(entry: Entry) -> str:
    """Return the path of the act or paper that a passage is from; of any other entry, its own."""
    return entry.page if entry.act or entry.kind == "document" else entry.path


def _rank(
    request: PortalRequest, question: Question, indexed: dict[Entry, str], *, loosely: bool
) -> list[Match] | None:
    """Return the best matches, or None if too many searches are running."""
    if not _admitted.acquire(blocking=False):
        return None
    try:
        if not _running.acquire(timeout=WAIT_SECONDS):
            return None
        try:
            return _best(Ranking(request, question, indexed), loosely=loosely)
        finally:
            _running.release()
    finally:
        _admitted.release()


def _best(ranking: Ranking, *, loosely: bool) -> list[Match]:
    """Return the matches that fit well enough, the best first and only a few from each source."""
    matches = [*ranking.acts(meaning=loosely), *ranking.pages()]
    if loosely:
        matches += ranking.entries()
    floor = TAIL * max((match.score for match in matches), default=0)
    best: dict[str, Match] = {}
    counts: Counter[str] = Counter()
    for match in sorted(matches, key=lambda match: match.rank, reverse=True):
        fits, source = match.close or (loosely and match.score >= floor), _source(match.entry)
        if fits and match.entry.path not in best and counts[source] < MAX_PER_SOURCE:
            best[match.entry.path] = match
            counts[source] += 1
    return list(best.values())[:MAX_RANKED]


def _with_status(entry: Entry, provision: Provision | None, acts: dict[str, Entry]) -> Entry:
    """Return an entry with the status of its own clause, and the acts that changed it.

    A clause can be repealed while its act is in force. Only the public `acts` are named.
    """
    if provision is None:
        return entry
    force = provision.force
    changes = (
        (change.kind, acts[change.source]) for change in force.changes if change.source in acts
    )
    fates = [
        (f"{change.part} {change.label}".strip(), f"resolutions.by_{change.kind}", entry.number)
        for change in provision.repeals[:MAX_REPEALED]
    ]
    return replace(
        entry,
        text=provision.quote,
        status=force.status,
        starts=force.starts,
        grounds=provision.grounds,
        limits=tuple(force.limits),
        fates=(*fates, *describe_lapses(force, {key: act.number for key, act in acts.items()})),
        clause=place_name(provision.place) if provision.place.level > 1 else "",
        changes=tuple(dict.fromkeys(changes)),
    )

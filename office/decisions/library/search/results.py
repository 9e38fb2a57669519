"""Finds passages for a user, and merges them with the pages of the sessions' documents.

A result is close if it fits well, and is not merely among the nearest.
"""

from collections.abc import Iterable, Iterator, Sequence
from urllib.parse import urlencode

from sqlalchemy import Connection, select

from hub.web.requests import PageRequest
from office.decisions.library.search import labels
from office.decisions.library.search.access import findable_passages, may_search
from office.decisions.library.search.passages import search_passages
from office.decisions.library.search.provisions import Provision, rank_provisions
from office.decisions.record.resolutions.tables import resolutions
from office.kit.search.question import Question
from office.kit.search.rules import Query, folded_words, parse, terms_of
from office.kit.search.sources import Hit, joined
from office.sessions.documents.fulltext.results import VERSIONS
from office.sessions.documents.fulltext.search import PageMatch
from office.sessions.documents.tables import versions
from office.text.similarity.questions import read_question

GROUP_SIZE = 3  # the two indexes' scores cannot be compared, so their results take turns


class ActMatch(Provision, frozen=True):
    duplicates: tuple[str, ...]  # the paths of its signed copy and of its entry in the register

    @property
    def close(self) -> bool:
        return self.passage.close

    @property
    def number(self) -> str:
        return self.act.number

    @property
    def grounds_query(self) -> str:
        """The query and fragment of the link that shows why the provision has its status."""
        return f"{urlencode({'grounds': self.grounds})}#grounds"

    def hit(self, language: str) -> Hit:
        act, passage = self.act, self.passage
        return Hit(
            joined(labels.act_name(language, act), act.title),
            f"{act.path}#{passage.anchor}",
            self.quote,
            labels.place_label(language, passage.article, passage.annex),
            act.day,
            origin=labels.act_origin(act),
            status=labels.provision_label(language, self),
            status_path=f"{act.path}?{self.grounds_query}",
            close=passage.close,
            duplicates=self.duplicates,
        )


def find_acts(request: PageRequest, question: Question) -> list[ActMatch]:
    if not (question.words and may_search(request)):
        return []
    visible = findable_passages(request)
    with request.site.office.connect() as connection:
        found = search_passages(connection, question, visible, request.site.auth.settings)
        ranked = rank_provisions(connection, found, request.today)
        duplicates = _duplicates(connection, {provision.act.key for provision in ranked})
    return [
        ActMatch(
            result.act,
            result.passage,
            result.place,
            result.quote,
            duplicates.get(result.act.key, ()),
        )
        for result in _without_repeats(question, ranked)
    ]


def find_hits(request: PageRequest, query: Query) -> tuple[list[Hit], bool]:
    """Return the library's hits for the top bar's search, and False: they are never capped."""
    matches = find_acts(request, read_question(query.text))
    return [match.hit(request.user.language) for match in matches], False


def merge(
    question: Question, matches: Sequence[ActMatch], places: Sequence[PageMatch]
) -> list[ActMatch | PageMatch]:
    """Interleave the results from acts and from documents' pages, leaving out duplicates.

    Acts come first for a sentence or an act's number, and pages for keywords.
    """

    def is_named(results: Sequence[ActMatch | PageMatch]) -> bool:
        number = " ".join(folded_words(results[0].number)) if results else ""
        return any(f"{number} ".startswith(f"{phrase} ") for phrase in question.exact)

    duplicates = {path for match in matches for path in match.duplicates}
    pages = [place for place in places if f"{VERSIONS}/{place.version}" not in duplicates]
    lists: list[Sequence[ActMatch | PageMatch]] = [matches, pages]
    if not question.is_sentence:
        lists.reverse()
    lists.sort(key=is_named, reverse=True)
    good = [results for results in lists if any(result.close for result in results)] or lists
    in_turns = [
        result
        for start in range(0, max(map(len, good)), GROUP_SIZE)
        for results in good
        for result in results[start : start + GROUP_SIZE]
    ]
    return in_turns + [result for results in lists if results not in good for result in results]


def _without_repeats(question: Question, found: Iterable[Provision]) -> Iterator[Provision]:
    """Yield the results, without further articles of an act that match only by its title.

    A number or keywords in an act's title match all its articles.
    """
    query, seen = parse(question.text), set()
    is_sentence = question.is_sentence and not question.is_exact
    for result in found:
        passage = result.passage
        is_provision = passage.article or passage.annex
        if passage.act not in seen or (
            is_provision and (is_sentence or query.matches(terms_of("", passage.text)))
        ):
            yield result
        seen.add(passage.act)


def _duplicates(connection: Connection, keys: Iterable[str]) -> dict[str, tuple[str, ...]]:
    """Return the paths of each session's resolution in the register and as a signed copy."""
    ids = [int(key) for key in keys if key.isdecimal()]
    if not ids:
        return {}
    signed = (versions.c.document == resolutions.c.document) & (versions.c.number == 1)
    query = (
        select(resolutions.c.id, resolutions.c.paper, versions.c.id)
        .outerjoin_from(resolutions, versions, signed)
        .where(resolutions.c.id.in_(ids))
    )
    return {
        str(id): (f"/office/outgoing/{paper}", f"{VERSIONS}/{version or 0}")
        for id, paper, version in connection.execute(query)
    }

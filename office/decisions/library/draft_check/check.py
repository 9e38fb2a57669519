"""Checks a text against the library. It reports what the library records, and judges nothing."""

from collections.abc import Iterator, Sequence
from itertools import islice

from msgspec import Struct

from office.decisions.library.acts import Act
from office.decisions.library.draft_check.amendments import Amendment
from office.decisions.library.draft_check.bodies import AbolishedBody
from office.decisions.library.draft_check.consolidation import contains, overlaps
from office.decisions.library.draft_check.lookup import Library
from office.decisions.library.draft_check.mentions import Mentions, Quote, Reference
from office.decisions.library.reading.citations import KINDS, Citation
from office.decisions.record.life.force import Force
from office.decisions.record.life.rules import ENDED, IN_FORCE
from office.decisions.record.resolutions.text.fragments import BASIS, tidy
from office.sessions.documents.compare.clauses import Place

MAX_CHARACTERS = 400_000
MAX_REFERENCES = 500
MAX_RELATED = 5
_NO_WARNING = ("in_force", "amended", "unchecked", "uncertain", "unknown", "ambiguous", "unread")


class CitedPlace(Struct, kw_only=True):
    """An act, or a place in it, with all passages that cite it."""

    name: str  # as the text writes it
    place: Place
    # The register's, or "unknown", "ambiguous" if several acts fit, or "unread" for half a number.
    status: str
    act: Act | None = None
    absent: Force | None = None  # what is known of an act that the library lacks
    annex: int | None = None  # None unless the number alone could mean two articles
    anchor: str = ""
    exists: bool | None = True  # None if the library cannot tell
    quotes: list[Quote] = []

    @property
    def is_warning(self) -> bool:
        """Whether the drafter should be warned: the place does not exist or is not in force."""
        if self.status in _NO_WARNING:
            return self.exists is False
        # Naming an act that is partly in force, for example to amend the rest, is in order.
        relied_on = self.place.level or any(BASIS.match(quote.text) for quote in self.quotes)
        return bool(relied_on) or self.status not in IN_FORCE


class Comparison(Struct, kw_only=True):
    """A place before and after the draft. A side that cannot be worked out is None."""

    name: str
    place: Place
    instructions: str
    act: Act | None = None
    annex: int | None = None
    anchor: str = ""
    old: str | None = None
    new: str | None = None
    unapplied: list[str] = []  # the earlier acts whose changes `old` lacks


class Findings(Struct, frozen=True, kw_only=True):
    citations: list[CitedPlace]
    missing_own: dict[Place, list[Quote]]
    abolished: dict[AbolishedBody, list[Quote]]
    comparisons: list[Comparison]
    related: list[Act]
    complete: bool  # else a part of the text was left out


def check_text(
    library: Library,
    paragraphs: Sequence[str],
    *,
    title: str = "",
    issuer: str = "",
    is_whole: bool = True,
    compare: bool = True,
) -> Findings:
    """Check a draft or an act on the library's day. An empty `issuer` is this council.

    Without `compare`, it looks neither for the amended wording nor for related acts.
    """
    text = "\n".join(paragraphs)
    is_whole = is_whole and len(text) <= MAX_CHARACTERS
    mentions = Mentions([*filter(None, map(tidy, text[:MAX_CHARACTERS].splitlines()))])
    references = list(mentions.references())
    citations = _check_references(library, references[:MAX_REFERENCES], issuer)
    incomplete = dict(islice(mentions.incomplete_citations(), MAX_REFERENCES))
    citations += (
        CitedPlace(name=name, place=Place(), status="unread", quotes=[quote])
        for name, quote in incomplete.items()
    )
    cited = {citation.act.key for citation in citations if citation.act}
    comparisons = list(_compare(library, mentions, issuer)) if compare else []
    # An amending draft's own title often has nothing but a number.
    topic = next((change.act.title for change in comparisons if change.act), title)
    similar = library.on_topic(topic) if compare else []
    related = [act for act in similar if act.key not in cited]
    findings = Findings(
        citations=citations,
        missing_own={},
        abolished={},
        comparisons=comparisons,
        related=related[:MAX_RELATED],
        complete=is_whole and len(references) <= MAX_REFERENCES,
    )
    for place, quote in mentions.missing_own_places() if is_whole else ():
        findings.missing_own.setdefault(place, []).append(quote)
    for body, quote in mentions.abolished_bodies(library.bodies):
        findings.abolished.setdefault(body, []).append(quote)
    return findings


def _check_references(
    library: Library, references: list[Reference], issuer: str
) -> list[CitedPlace]:
    found: dict[tuple[object, ...], CitedPlace] = {}
    for citation, place, attached, quote in references:
        acts, name = library.find(citation, issuer), _name(citation)
        if len(acts) == 1:
            cited = _check_place(library, acts[0], name, place, attached)
            cited = found.setdefault((acts[0].key, place, cited.anchor), cited)
        elif not acts and (force := library.force_of_absent(citation, issuer, place)):
            cited = CitedPlace(name=name, place=place, status=force.status, absent=force)
            cited = found.setdefault((name.lower(), place), cited)
        else:
            cited = CitedPlace(name=name, place=Place(), status="ambiguous" if acts else "unknown")
            cited = found.setdefault((name.lower(),), cited)
        if quote not in cited.quotes:
            cited.quotes.append(quote)
    return list(found.values())


def _check_place(library: Library, act: Act, name: str, place: Place, attached: bool) -> CitedPlace:
    """Return the status of a cited place in a known act, and whether the text has that place."""
    cited = CitedPlace(name=name, place=place, status=act.status, act=act)
    if place.level:
        text = library.text(act)
        annex = text.annex_of(place, attached)
        cited.annex = annex if text.is_repeated(place.article) else None
        cited.status = act.force(place, cited.annex).status
        cited.anchor = text.anchor(annex, place)
        cited.exists = cited.status in ENDED or text.has(annex, place)
    return cited


def _name(citation: Citation) -> str:
    if citation.name and not citation.number:
        return f"{citation.name} {citation.year or ''}".strip()
    kinds = (words for words, kind in KINDS.items() if kind == citation.kind != "other")
    kind = citation.name or min(kinds, key=len, default="văn bản").capitalize()
    return f"{kind} số {citation.number}"


def _compare(library: Library, mentions: Mentions, issuer: str) -> Iterator[Comparison]:
    """Yield the wording before and after for each place that the draft amends in other acts."""
    by_act: dict[tuple[str, str], list[Amendment]] = {}
    for change in mentions.amendments[:MAX_REFERENCES]:
        if change.citation:
            citation = mentions.in_full(change.citation)
            acts = library.find(citation, issuer)
            key = acts[0].key if len(acts) == 1 else ""
            by_act.setdefault((_name(citation), key), []).append(change)
    for (name, key), changes in by_act.items():
        act = library.acts([key])[0] if key else None
        if act and library.text(act):
            yield from _compare_act(library, mentions, act, name, changes)
        elif any(change.place.level for change in changes):
            yield Comparison(name=name, place=Place(), instructions="", act=act)


def _compare_act(
    library: Library, mentions: Mentions, act: Act, name: str, changes: list[Amendment]
) -> Iterator[Comparison]:
    before = library.text(act)
    after = before.amended(changes, "")
    located = [(before.annex_of(change.place, change.attached), change) for change in changes]
    places = dict.fromkeys((annex, change.place) for annex, change in located if change.place.level)
    for annex, place in places:
        if any((annex, Place(*place[:level])) in places for level in range(1, place.level)):
            continue
        relevant = [
            change for at, change in located if at == annex and overlaps(place, change.place)
        ]
        positions = sorted({position for change in relevant for position in change.positions})
        is_new = any(change.adds and contains(change.place, place) for change in relevant)
        is_known = before.has(annex, place) or (is_new and not before.lacks_regulation)
        yield Comparison(
            name=name,
            place=place,
            instructions="\n".join(mentions.paragraphs[position] for position in positions),
            act=act,
            annex=annex if before.is_repeated(place.article) else None,
            anchor=before.anchor(annex, place),
            old=before.wording(annex, place) if is_known else None,
            new=None if after.unapplied(annex, place) else after.wording(annex, place),
            unapplied=before.unapplied(annex, place),
        )

"""The debate and the resolutions in Akoma Ntoso 3.0, the OASIS standard for parliaments."""

from __future__ import annotations

import re
from itertools import groupby
from typing import TYPE_CHECKING
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from hub.meeting.kinds import RequestKind, VoteStage
from office.official.document import Paragraph, Style, Table
from office.official.looks import shown
from office.record.account import in_the_hall
from office.record.archive.holdings import slug

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence

    from hub.record.shapes import SpeechRecord
    from hub.record.vote_shapes import VoteRecord
    from office.official.document import Block, Official
    from office.record.account import Account
    from office.record.drafting import Line

NAMESPACE = "http://docs.oasis-open.org/legaldocml/ns/akn/3.0"
COUNCIL = "#council"
LANGUAGES = {"vi": "vie", "en": "eng"}
NOT_IN_XML = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]")
ARTICLE = re.compile(r"(Điều\s+\d+[a-zđ]?\s*[.:])\s*(.*)", re.DOTALL)
SPOKEN_AS = {
    RequestKind.QUESTION: "question",
    RequestKind.FOLLOW_UP: "question",
    RequestKind.ANSWER: "answer",
}
COUNTS = ("in_favour", "against", "abstain", "not_voted", "invalid")


def debate_xml(account: Account, lines: Sequence[Line], language: str) -> bytes:
    """Return the course of the session as the lines of its minutes tell it."""
    export = account.export
    opened = next((one.opened_at for one in export.sittings if one.opened_at), export.head.at)
    day, name = in_the_hall(opened).date().isoformat(), slug(export.session.name)
    debate = Element("debate", name="session")
    meta = _meta(debate, f"debate/{slug(export.session.council)}/{day}/{name}", language)
    declared = (one for one in export.votes if one.stage is VoteStage.DECLARED)
    _votings(meta, [one for one in declared if one.tally])
    references = _references(meta, account)
    for place, person in enumerate(export.people):
        href = f"/ontology/person/vn/{place}-{slug(person.name)}"
        _add(references, "TLCPerson", eId=f"person_{place}", href=href, showAs=person.name)
    _preface(debate, export.session.name, export.mark)
    _sections(_add(debate, "debateBody"), account, lines)
    return _written(debate)


def act_xml(account: Account, official: Official, place: int) -> bytes:
    """Return a resolution. Until it is issued it is named after its item."""
    day = official.day or in_the_hall(account.export.head.at).date().isoformat()
    name = slug(official.number or f"{account.export.session.name} {place}")
    act = Element("act", name="resolution")
    meta = _meta(act, f"act/resolution/{slug(official.council)}/{day}/{name}", "vi")
    _references(meta, account)
    preface = _preface(act, official.title, official.mark or account.export.mark)
    _add(_add(preface, "p"), "docType", official.kind)
    if official.number:
        _add(_add(preface, "p"), "docNumber", official.number)
        _add(_add(preface, "p"), "docDate", day, date=day)
    _articles(act, official)
    if official.signers:
        signed = (Paragraph(f"{one.capacity}: {one.name}") for one in official.signers)
        _blocks(_add(act, "conclusions"), signed)
    return _written(act)


def _add(parent: Element, tag: str, words: str = "", /, **attributes: str) -> Element:
    element = SubElement(parent, tag, attributes)
    element.text = words or None
    return element


def _written(document: Element) -> bytes:
    root = Element("akomaNtoso", xmlns=NAMESPACE)
    root.append(document)
    indent(root)
    xml = NOT_IN_XML.sub(" ", tostring(root, "unicode"))
    return f'<?xml version="1.0" encoding="UTF-8"?>\n{xml}\n'.encode()


def _meta(document: Element, path: str, language: str) -> Element:
    meta, day = _add(document, "meta"), path.split("/")[-2]
    identification = _add(meta, "identification", source=COUNCIL)
    work = f"/akn/vn/{path}"
    expression = f"{work}/{LANGUAGES[language]}@"
    levels = {"Work": work, "Expression": expression, "Manifestation": f"{expression}.xml"}
    for level, uri in levels.items():
        part = _add(identification, f"FRBR{level}")
        _add(part, "FRBRthis", value=uri)
        _add(part, "FRBRuri", value=uri)
        _add(part, "FRBRdate", date=day, name="generation")
        _add(part, "FRBRauthor", href=COUNCIL)
    _add(identification[0], "FRBRcountry", value="vn")
    _add(identification[1], "FRBRlanguage", language=LANGUAGES[language])
    return meta


def _references(meta: Element, account: Account) -> Element:
    references, council = _add(meta, "references", source=COUNCIL), account.export.session.council
    href = f"/ontology/organization/vn/{slug(council)}"
    _add(references, "TLCOrganization", eId="council", href=href, showAs=council)
    for concept in (*COUNTS, "needed", "adopted", "rejected"):
        href = f"/ontology/concept/vn/{concept}"
        _add(references, "TLCConcept", eId=concept, href=href, showAs=concept.replace("_", " "))
    return references


def _preface(document: Element, title: str, mark: str) -> Element:
    preface = _add(document, "preface")
    if mark:
        _add(_add(preface, "p"), "docStatus", mark)
    _add(_add(preface, "p"), "docTitle", title)
    return preface


def _votings(meta: Element, votes: Sequence[VoteRecord]) -> None:
    if not votes:
        return
    votings = _add(_add(meta, "analysis", source=COUNCIL), "parliamentary")
    for vote in votes:
        name, passed = f"voting_{vote.id}", vote.result and vote.result.passed
        outcome = "#adopted" if passed else "#rejected"
        voting = _add(votings, "voting", eId=name, href=f"#vote_{vote.id}", outcome=outcome)
        needed = str(vote.result and vote.result.needed)
        _add(voting, "quorum", eId=f"{name}__needed", refersTo="#needed", value=needed)
        for what in COUNTS:
            value = str(getattr(vote.tally, what))
            _add(voting, "count", eId=f"{name}__{what}", refersTo=f"#{what}", value=value)


def _sections(body: Element, account: Account, lines: Sequence[Line]) -> None:
    speeches = {one.id: one for one in account.export.speeches}
    for number, (heading, own) in enumerate(_under_headings(lines), 1):
        section = _add(body, "debateSection", name="section", eId=f"dbsect_{number}")
        if heading:
            _add(section, "heading", heading)
        for speech, some in groupby(own, lambda line: speeches.get(line.speech)):
            if speech:
                _speech(section, account, speech, some)
            else:
                _narratives(section, some)
        if not own:
            _add(section, "narrative")  # the schema knows no section of a heading alone


def _under_headings(lines: Sequence[Line]) -> list[tuple[str, list[Line]]]:
    found: list[tuple[str, list[Line]]] = [("", [])]
    for line in lines:
        if line.style in (Style.PART, Style.HEADING):
            found.append((line.text, []))
        else:
            found[-1][1].append(line)
    return [one for one in found if any(one)] or found


def _narratives(section: Element, lines: Iterable[Line]) -> None:
    for line in lines:
        if isinstance(line.inset, Table):
            _table(_add(section, "other"), line.inset)
            continue
        kind, _, vote = line.key.partition(":")
        _add(section, "narrative", line.text, **({"eId": f"vote_{vote}"} if kind == "vote" else {}))


def _speech(
    section: Element, account: Account, speech: SpeechRecord, lines: Iterable[Line]
) -> None:
    times = {"startTime": speech.started_at, "endTime": speech.ended_at or speech.started_at}
    by = f"#person_{list(account.people).index(speech.person)}"
    spoken = _add(section, SPOKEN_AS.get(speech.kind, "speech"), by=by, **times)
    _add(spoken, "from", account.name_of(speech.person))
    _blocks(spoken, (line.paragraph for line in lines))


def _articles(act: Element, official: Official) -> None:
    parts: list[tuple[str, list[Block]]] = [("", [])]
    for block in official.blocks:
        if begins := isinstance(block, Paragraph) and ARTICLE.match(block.text):
            parts.append((begins[1], [Paragraph(begins[2])]))
        else:
            parts[-1][1].append(block)
    (_, before), *articles = parts
    if articles and before:
        _blocks(_add(act, "preamble"), before)
    body = _add(act, "body")
    if not articles:
        _blocks(_add(_add(body, "hcontainer", name="text"), "content"), before)
    for place, (number, blocks) in enumerate(articles, 1):
        article = _add(body, "article", eId=f"art_{place}")
        _add(article, "num", number)
        _blocks(_add(article, "content"), blocks)
    for annex in official.annexes:
        container = _add(body, "hcontainer", name="annex")
        _add(container, "heading", annex.title)
        _blocks(_add(container, "content"), annex.blocks)


def _blocks(parent: Element, blocks: Iterable[Block]) -> None:
    for block in map(shown, blocks):
        if isinstance(block, Table):
            _table(parent, block)
        else:
            _add(parent, "p", block.text if isinstance(block, Paragraph) else block.description)


def _table(parent: Element, block: Table) -> None:
    rows = [("th", block.heads), *(("td", row) for row in block.rows)]
    table = _add(parent, "table")
    for tag, cells in rows:
        row = _add(table, "tr")
        for cell in cells or ("",):
            _add(_add(row, tag), "p", cell)

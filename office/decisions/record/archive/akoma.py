"""The debate and the resolutions in Akoma Ntoso 3.0, the OASIS standard for parliaments."""

import re
from collections.abc import Iterable, Sequence
from itertools import groupby
from typing import TYPE_CHECKING, NamedTuple
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from msgspec.structs import replace

from hub.meeting.kinds import RequestKind, ResultStatus, Unreached
from hub.record.shapes import SpeechRecord
from hub.record.vote_shapes import VoteRecord
from office.decisions.record.account import Account, to_local_time
from office.decisions.record.archive.holdings import slug
from office.decisions.record.archive.outline import Node, outline, split_closing
from office.text.official.document import Annex, Block, Official, Paragraph, Style, Table
from office.text.official.inline_styles import display_block

if TYPE_CHECKING:
    from office.decisions.record.drafting.wording import DraftParagraph

NAMESPACE = "http://docs.oasis-open.org/legaldocml/ns/akn/3.0"
COUNCIL = "#council"
LANGUAGES = {"vi": "vie", "en": "eng"}
NOT_IN_XML = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]")
SPOKEN_AS = {
    RequestKind.QUESTION: "question",
    RequestKind.FOLLOW_UP: "question",
    RequestKind.ANSWER: "answer",
}
COUNTS = ("in_favour", "against", "abstain", "not_voted", "invalid")
IF_ANY = ("unissued", *map(str, Unreached))  # the unreached are also counted in "not_voted"


class Voting(NamedTuple):
    id: str
    passed: bool
    needed: int
    counts: dict[str, int]  # by `COUNTS`, and by `IF_ANY` where they apply


def debate_xml(account: Account, paragraphs: Sequence[DraftParagraph], language: str) -> bytes:
    """Return the course of the session as XML, from the paragraphs of its minutes."""
    export = account.export
    opened = next(
        (sitting.opened_at for sitting in export.sittings if sitting.opened_at), export.head.at
    )
    day, name = to_local_time(opened).date().isoformat(), slug(export.session.name)
    debate = Element("debate", name="session")
    path = f"debate/{slug(export.session.council)}/{day}/{name}"
    meta = add_meta(debate, path, language, export.session.name)
    standing = (
        ResultStatus.STANDS,
        ResultStatus.PARTLY_REPLACED,
    )  # only the text mentions the others
    declared = (vote for vote in export.votes if vote.status in standing)
    add_votings(meta, [_voting(vote) for vote in declared if vote.tally])
    references = add_references(meta, export.session.council)
    for place, person in enumerate(export.people):
        href = f"/ontology/person/vn/{place}-{slug(person.name)}"
        add(references, "TLCPerson", eId=f"person_{place}", href=href, showAs=person.name)
    add_preface(debate, export.session.name, export.mark)
    _sections(add(debate, "debateBody"), account, paragraphs)
    return as_xml(debate)


def act_xml(account: Account, official: Official, place: int) -> bytes:
    """Return a session's resolution as XML. Until it is issued it is named after its item."""
    day = official.day or to_local_time(account.export.head.at).date().isoformat()
    name = slug(official.number or f"{account.export.session.name} {place}")
    marked = replace(official, mark=official.mark or account.export.mark)
    return resolution_xml(marked, account.export.session.council, day, name)


def resolution_xml(official: Official, council: str, day: str, name: str) -> bytes:
    """Return a resolution as XML. `day` and `name` become part of its identifier."""
    action = Element("act", name="resolution")
    path = f"act/resolution/{slug(official.council)}/{day}/{name}"
    meta = add_meta(action, path, "vi", official.title, official.number)
    add_references(meta, council)
    preface = add_preface(action, official.title, official.mark)
    add(add(preface, "p"), "docType", official.kind)
    if official.number:
        add(add(preface, "p"), "docNumber", official.number)
        add(add(preface, "p"), "docDate", day, date=day)
    blocks, closing = split_closing(official.blocks)
    _body(action, blocks, official.annexes)
    signed = [Paragraph(f"{signer.capacity}: {signer.name}") for signer in official.signers]
    if closing or signed:
        _blocks(add(action, "conclusions"), [*closing, *signed])
    return as_xml(action)


def add(parent: Element, tag: str, words: str = "", /, **attributes: str) -> Element:
    element = SubElement(parent, tag, attributes)
    element.text = words or None
    return element


def as_xml(document: Element) -> bytes:
    """Wrap a document in the root element and encode it, without characters that XML forbids."""
    root = Element("akomaNtoso", xmlns=NAMESPACE)
    root.append(document)
    indent(root)
    xml = NOT_IN_XML.sub(" ", tostring(root, "unicode"))
    return f'<?xml version="1.0" encoding="UTF-8"?>\n{xml}\n'.encode()


def add_meta(
    document: Element, path: str, language: str, title: str = "", number: str = ""
) -> Element:
    """Add and return the `meta` element. The second-last part of `path` is the date."""
    meta, day = add(document, "meta"), path.split("/")[-2]
    identification = add(meta, "identification", source=COUNCIL)
    work = f"/akn/vn/{path}"
    expression = f"{work}/{LANGUAGES[language]}@"
    levels = {"Work": work, "Expression": expression, "Manifestation": f"{expression}.xml"}
    for level, uri in levels.items():
        part = add(identification, f"FRBR{level}")
        add(part, "FRBRthis", value=uri)
        add(part, "FRBRuri", value=uri)
        if title and level == "Work":  # where other programs look for the title
            add(part, "FRBRalias", value=title, name="title")
        add(part, "FRBRdate", date=day, name="generation")
        add(part, "FRBRauthor", href=COUNCIL)
    add(identification[0], "FRBRcountry", value="vn")
    if number:
        add(identification[0], "FRBRnumber", value=number)
    add(identification[1], "FRBRlanguage", language=LANGUAGES[language])
    return meta


def add_references(meta: Element, council: str) -> Element:
    references = add(meta, "references", source=COUNCIL)
    href = f"/ontology/organization/vn/{slug(council)}"
    add(references, "TLCOrganization", eId="council", href=href, showAs=council)
    for concept in (*COUNTS, *IF_ANY, "needed", "adopted", "rejected"):
        href = f"/ontology/concept/vn/{concept}"
        add(references, "TLCConcept", eId=concept, href=href, showAs=concept.replace("_", " "))
    return references


def add_preface(document: Element, title: str, mark: str) -> Element:
    """Add and return the `preface`, with the title and any status label (`mark`)."""
    preface = add(document, "preface")
    if mark:
        add(add(preface, "p"), "docStatus", mark)
    add(add(preface, "p"), "docTitle", title)
    return preface


def _voting(vote: VoteRecord) -> Voting:
    """Return a vote's outcome and counts. Unissued ballots are taken out of "not_voted"."""
    result, counts = vote.result, {what: getattr(vote.tally, what) for what in COUNTS}
    counts |= {"not_voted": counts["not_voted"] - vote.unissued, "unissued": vote.unissued}
    counts |= {why.value: count for why, count in vote.unreached.items()}
    return Voting(vote.id, bool(result and result.passed), result.needed if result else 0, counts)


def add_votings(meta: Element, votes: Sequence[Voting]) -> None:
    if not votes:
        return
    votings = add(add(meta, "analysis", source=COUNCIL), "parliamentary")
    for vote in votes:
        name, outcome = f"voting_{vote.id}", "#adopted" if vote.passed else "#rejected"
        voting = add(votings, "voting", eId=name, href=f"#vote_{vote.id}", outcome=outcome)
        add(voting, "quorum", eId=f"{name}__needed", refersTo="#needed", value=str(vote.needed))
        for what in (*COUNTS, *filter(vote.counts.get, IF_ANY)):
            value = str(vote.counts.get(what, 0))
            add(voting, "count", eId=f"{name}__{what}", refersTo=f"#{what}", value=value)


def _sections(body: Element, account: Account, paragraphs: Sequence[DraftParagraph]) -> None:
    speeches = {entry.id: entry for entry in account.export.speeches}
    for number, (heading, drafted) in enumerate(_under_headings(paragraphs), 1):
        section = add(body, "debateSection", name="section", eId=f"dbsect_{number}")
        if heading:
            add(section, "heading", heading)
        for speech, some in groupby(drafted, lambda paragraph: speeches.get(paragraph.speech)):
            if speech:
                _speech(section, account, speech, some)
            else:
                _narratives(section, some)
        if not drafted:
            add(section, "narrative")  # the schema knows no section of a heading alone


def _under_headings(paragraphs: Sequence[DraftParagraph]) -> list[tuple[str, list[DraftParagraph]]]:
    results: list[tuple[str, list[DraftParagraph]]] = [("", [])]
    for paragraph in paragraphs:
        if paragraph.style in (Style.PART, Style.HEADING):
            results.append((paragraph.text, []))
        else:
            results[-1][1].append(paragraph)
    return [entry for entry in results if any(entry)] or results


def _narratives(section: Element, paragraphs: Iterable[DraftParagraph]) -> None:
    """Add the paragraphs that belong to no speech. That of a vote gets the vote's id."""
    for paragraph in paragraphs:
        if isinstance(paragraph.inset, Table):
            _table(add(section, "other"), paragraph.inset)
            continue
        kind, _, vote = paragraph.key.partition(":")
        add(
            section,
            "narrative",
            paragraph.text,
            **({"eId": f"vote_{vote}"} if kind == "vote" else {}),
        )


def _speech(
    section: Element, account: Account, speech: SpeechRecord, paragraphs: Iterable[DraftParagraph]
) -> None:
    times = {"startTime": speech.started_at, "endTime": speech.ended_at or speech.started_at}
    by = f"#person_{list(account.people).index(speech.person)}"
    spoken = add(section, SPOKEN_AS.get(speech.kind, "speech"), by=by, **times)
    add(spoken, "from", account.name_of(speech.person))
    _blocks(spoken, (paragraph.block for paragraph in paragraphs))


def _body(action: Element, blocks: Sequence[Block], annexes: Sequence[Annex]) -> None:
    root = outline(blocks)
    if root.children and root.blocks:
        _blocks(add(action, "preamble"), root.blocks)
    body = add(action, "body")
    if not root.children:
        _contents(add(body, "hcontainer", name="text", eId="text"), root)
    for node in root.children:
        _contents(add(body, node.tag, eId=node.id), node)
    for number, annex in enumerate(annexes, 1):
        node = replace(outline(annex.blocks, number), heading=annex.title)
        _contents(add(body, "hcontainer", name="annex", eId=node.id), node)


def _contents(element: Element, node: Node) -> None:
    if node.number:
        add(element, "num", node.number)
    if node.heading:
        add(element, "heading", node.heading)
    if node.blocks or not node.children:
        _blocks(add(element, "intro" if node.children else "content"), node.blocks)
    for child in node.children:
        _contents(add(element, child.tag, eId=child.id), child)


def _blocks(parent: Element, blocks: Iterable[Block]) -> None:
    """Append paragraphs and tables to an element. A picture becomes its description."""
    for block in map(display_block, blocks):
        if isinstance(block, Table):
            _table(parent, block)
        else:
            add(parent, "p", block.text if isinstance(block, Paragraph) else block.description)


def _table(parent: Element, block: Table) -> None:
    rows = [("th", block.heads), *(("td", row) for row in block.rows)]
    table = add(parent, "table")
    for tag, cells in rows:
        row = add(table, "tr")
        for cell in cells or ("",):
            add(add(row, tag), "p", cell)

"""Orders the paragraphs: the heading, then sitting by sitting and item by item, then the end."""

from collections.abc import Iterable, Iterator, Mapping

from msgspec.structs import replace

from hub.meeting.people import Role
from hub.meeting.personnel.offices import Office, office_of, offices_in
from hub.record.shapes import ItemRecord, PersonRecord, SittingRecord
from office.decisions.record.account import Account
from office.decisions.record.drafting import boxes, floor, sittings, votes
from office.decisions.record.drafting.order import Span, sections
from office.decisions.record.drafting.wording import (
    DraftParagraph,
    SpeechText,
    Wording,
    as_clause,
    join_clauses,
)
from office.decisions.record.item_states import ItemState, is_over, item_state
from office.text.official.document import Style

PLANNED = (1,)  # the event that holds the session's plan
STANDARD = Wording()


def draft(
    account: Account,
    wording: Wording = STANDARD,
    transcripts: Mapping[str, SpeechText] | None = None,
) -> list[DraftParagraph]:
    """Return the minutes as far as the journal goes. `transcripts` has the speeches' words."""
    opened_sittings = [entry for entry in account.export.sittings if entry.opened_at]
    opened_sittings.sort(key=lambda entry: entry.opened_at or "")
    business = [
        *floor.paragraphs(account, wording, transcripts or {}),
        *boxes.paragraphs(account, wording),
        *votes.paragraphs(account, wording),
        *sittings.interruptions(account, wording),
    ]
    paragraphs, begun = list(_heading(account, wording, opened_sittings)), dict[str, bool]()
    for sitting, draft_lines in zip(
        opened_sittings, _by_sitting(account, opened_sittings, business), strict=True
    ):
        closed = sittings.events(account, sitting, "Closed")
        later = [
            drafted
            for drafted in draft_lines
            if closed and drafted.is_decision and drafted.events[0] > closed[-1]
        ]
        during = [drafted for drafted in draft_lines if drafted not in later]
        paragraphs += sittings.opening(account, wording, sitting)
        paragraphs += _business(account, wording, sitting, during, begun)
        paragraphs += sittings.closing(account, wording, sitting)
        paragraphs += sorted(later, key=lambda drafted: drafted.events[0])
    return [*paragraphs, *_ending(account, wording, opened_sittings)]


def _heading(
    account: Account, wording: Wording, opened_sittings: list[SittingRecord]
) -> Iterator[DraftParagraph]:
    """Yield the first part: when and where the session opened, its presidium and secretaries."""
    session = account.export.session
    yield DraftParagraph(
        key="part:who", text=wording.block("part_who"), events=PLANNED, style=Style.PART
    )
    if opened_sittings and (opened := opened_sittings[0].opened_at):
        when = {"hour": wording.hour(opened), "day": wording.day(opened)}
        text = wording.block("opening", session=session.name, **when)
        yield DraftParagraph(
            key="opening", text=text, events=sittings.events(account, opened_sittings[0], "Opened")
        )
    if session.venue:
        text = wording.block("venue", venue=as_clause(session.venue))
        yield DraftParagraph(key="venue", text=text, events=PLANNED)
    secretaries = [person for person in account.export.people if Role.SECRETARY in person.roles]
    for people, block in ((_presidium(account), "presidium"), (secretaries, "secretaries")):
        if names := join_clauses(_with_post(account, wording, person, block) for person in people):
            yield DraftParagraph(key=block, text=wording.block(block, names=names), events=PLANNED)
    yield DraftParagraph(
        key="part:what", text=wording.block("part_what"), events=PLANNED, style=Style.PART
    )


def _presidium(account: Account) -> list[PersonRecord]:
    """Return those who presided, in that order, and then the other delegates in the presidium."""
    presided = (*account.chairs.values(), *account.handovers.values())
    seated = (person for person in account.export.people if Role.PRESIDIUM in person.roles)
    others = (person.id for person in seated if person.mandate or person.id == account.chair)
    ids = dict.fromkeys((*presided, *others))
    return [account.people[id] for id in ids if id in account.people]


def _with_post(account: Account, wording: Wording, person: PersonRecord, block: str) -> str:
    """Return a person's name with their title and the posts to which this session elected them.

    A post that the paragraph names anyway, such as "Thư ký kỳ họp", is left out.
    """
    stated = set(offices_in(person.title)) - {Office.OTHER}
    elected = [post for post in account.elected.get(person.id, ()) if office_of(post) not in stated]
    posts = [*elected, *(post.strip() for post in person.title.split(","))]
    if Office.CHAIR in map(office_of, elected):  # who was perhaps a vice-chair until then
        posts = [post for post in posts if office_of(post) is not Office.VICE_CHAIR]
    name, paragraph = account.polite_name(person.id, wording.language), wording.block(block)
    return ", ".join((name, *(post for post in posts if post not in paragraph)))


def _by_sitting(
    account: Account, opened_sittings: list[SittingRecord], paragraphs: list[DraftParagraph]
) -> list[list[DraftParagraph]]:
    """Give each paragraph to the sitting that was opened last before it, or else to the first."""
    starts = [sittings.events(account, sitting, "Opened")[0] for sitting in opened_sittings]
    shares: list[list[DraftParagraph]] = [[] for _ in opened_sittings]
    for paragraph in paragraphs if opened_sittings else ():
        shares[max(0, sum(start <= paragraph.events[0] for start in starts) - 1)].append(paragraph)
    return shares


def _business(
    account: Account,
    wording: Wording,
    sitting: SittingRecord,
    drafted: list[DraftParagraph],
    begun: dict[str, bool],
) -> Iterator[DraftParagraph]:
    """Yield a sitting's paragraphs item by item, each item under its heading.

    `begun` holds the items that have a heading so far, and whether each was also taken up.
    """
    results, earlier = sections(account, sitting.id, drafted), set(begun)
    # Manual edits are stored under keys without an event, which stay with the first span.
    main: dict[str, Span | DraftParagraph] = {}
    for item, parts in results:
        for part in parts:
            if item not in main or (
                isinstance(part, Span) and isinstance(main[item], DraftParagraph)
            ):
                main[item] = part
    for item, parts in results:
        if item in account.items:
            number = parts[0].start if isinstance(parts[0], Span) else parts[0].events[0]
            # An item may get several headings, so later ones add the sitting and event to the key.
            key = f"item:{item}:{sitting.id}" if item in earlier else f"item:{item}"
            key = key if main[item] in parts else f"item:{item}:{sitting.id}:{number}"
            block = "item" if any(isinstance(part, Span) for part in parts) else "item_ahead"
            block = "item_again" if begun.setdefault(item, False) else block
            text = _title(account, wording, account.items[item], block)
            yield DraftParagraph(
                key=key, text=text, events=(number,), style=Style.HEADING, item=item
            )
        for part in parts:
            if isinstance(part, Span):
                yield from _taken_up(
                    account, wording, part, main=part is main[item], again=begun[item]
                )
                begun[item] = True
            else:
                yield part


def _title(account: Account, wording: Wording, item: ItemRecord, block: str) -> str:
    """Return an item's heading, which does not name a secret item."""
    title = wording.word("record.secret_item") if item.id in account.secret else item.title
    return wording.block(block, place=account.places[item.id], title=title)


def _taken_up(
    account: Account, wording: Wording, span: Span, *, main: bool, again: bool
) -> Iterator[DraftParagraph]:
    """Yield the paragraphs that say when an item was dealt with, and who presented it."""
    item, first, last = account.items[span.first.item], span.first, span.last
    over = last.name == "ItemFinished" and last is not first
    hours = {"start": wording.hour(first.at), "end": wording.hour(last.at)}
    block = "item_end" if last.name == "ItemFinished" else "item_start"
    if over:
        brief = "item_again_at" if again else "item_at"
        block = brief if hours["start"] == hours["end"] else "item_times"
    events = (first.number, last.number) if over else (first.number,)
    paragraph = DraftParagraph(
        key="", text=wording.block(block, **hours), events=events, item=item.id
    )
    key = f"times:{item.id}:{first.sitting}"
    yield replace(paragraph, key=key if main else f"{key}:{first.number}")
    if item.id in account.secret:
        yield replace(paragraph, key=f"secret:{first.number}", text=wording.block("secret"))
    elif item.presenter and not again:
        text = wording.block(f"kind_{item.kind}", presenter=item.presenter, title=item.title)
        yield replace(paragraph, key=f"presented:{item.id}", text=text, events=(first.number,))


def _ending(
    account: Account, wording: Wording, opened_sittings: list[SittingRecord]
) -> Iterator[DraftParagraph]:
    ends = [
        happening
        for happening in account.happenings
        if happening.name in ("SittingClosed", "SessionClosed")
    ]
    if not (opened_sittings and ends and is_over(account.export)):
        return
    last, end = ends[-1], next(entry for entry in reversed(ends) if entry.name == "SittingClosed")
    paragraph = DraftParagraph(
        key="part:end", text=wording.block("part_end"), events=(last.number,)
    )
    yield replace(paragraph, style=Style.PART)
    for item, block in _not_dealt_with(account):
        named = {"place": account.places[item.id], "title": as_clause(item.title)}
        text = wording.block(block, reason=as_clause(item.reason), **named)
        yield replace(paragraph, key=f"left:{item.id}", text=text, item=item.id)
    head = account.export.head
    # The digest stands below the annexes, but an office's own wording may still name it here.
    text = wording.block("journal", count=head.number, digest=head.digest)
    yield replace(paragraph, key="journal", text=text, events=(head.number,), figures=True)
    text = wording.block("end", hour=wording.hour(end.at), day=wording.day(end.at))
    yield replace(paragraph, key="end", text=text, events=(end.number,))


def _not_dealt_with(account: Account) -> Iterable[tuple[ItemRecord, str]]:
    """Yield each dropped or unfinished item with the name of its text block."""
    for item in account.export.agenda:
        if item.id in account.secret:
            continue
        state = item_state(account.export, item)
        if state is ItemState.DROPPED:
            yield item, "item_dropped"
        elif state is ItemState.UNFINISHED:
            yield item, "item_left"

"""What an item asks the council to decide, read from its kind and from how offices word it.

It only shapes advice: whoever presides can put anything to the vote under any item.
"""

import re
from collections.abc import Sequence
from enum import Enum, auto
from functools import lru_cache

from hub.meeting.kinds import ItemKind
from hub.meeting.sitting.names import fold
from hub.meeting.state.meeting import Item


class Purpose(Enum):
    """What is decided under an item."""

    PROGRAMME = auto()
    MINUTES = auto()
    DRAFT = auto()
    DRAFTS = auto()  # those that were presented before, one after another
    BOARD = auto()
    CANDIDATES = auto()  # the list for an election under a later item
    ELECTION = auto()
    PERSONS = auto()  # a rating, a vote of confidence, a relief from office, or not said which


TEXTS = Purpose.PROGRAMME, Purpose.MINUTES, Purpose.DRAFT, Purpose.DRAFTS
_ADOPT = r"\b(thong qua|bieu quyet)( ve)?( du (thao|kien))?"
_OF_THE_SESSION = r"( lam viec| nghi su| chi tiet| (va )?noi dung)*( (cua )?(ky|phien) hop\b|$)"
PROGRAMME = re.compile(rf"{_ADOPT}( noi dung( va)?)? chuong trinh{_OF_THE_SESSION}")
MINUTES = re.compile(rf"{_ADOPT} bien ban{_OF_THE_SESSION}")
BOARD = re.compile(
    r"\b(bau|cu|thanh lap|thong qua|bieu quyet)( danh sach)? (ban|to) kiem phieu( bau cu)?"
)
CANDIDATES = re.compile(rf"({_ADOPT}|\bchot) danh sach")
BALLOT_RULES = re.compile(rf"^(bieu quyet )?{_ADOPT} (the le|quy che)")
ELECTING = re.compile(r"\b(bau|ung cu)\b(?!$)")  # "do HĐND bầu" ends the title of a rating
CONFIDENCE = re.compile(r"\bphieu tin nhiem")
RELIEF = re.compile(r"\b(mien nhiem|bai nhiem|cho thoi|cho tu chuc)\b")
REMOVAL = re.compile(r"\bbai nhiem\b")  # the only kind of relief that is decided in secret
ABOUT_REMOVAL = re.compile(
    r"\b(nghi quyet|kiem phieu|chuong trinh|the le|quy (che|dinh|trinh)|bien ban|bao cao|hop kin"
    r"|danh sach|hinh thuc|thao luan)\b|^(bieu quyet )?(ve )?(viec )?(tam )?hoan\b"
)
MANDATE = re.compile(r"( tu cach)? dai bieu\b")
RESOLUTION = re.compile(r"\bnghi quyet\b")
ON_A_RESULT = re.compile(r"\bxac nhan ket qua bau\b")
SEVERAL = re.compile(r"\b(cac|\d+)( to trinh( va)?)?( du thao)? $")
TOLD = re.compile(
    r"^(bao cao|to trinh|trinh bay|phat bieu|thao luan)|\b(cong bo|ra mat|tang hoa)\b"
)
BALLOT = re.compile(r"^(tien hanh )?(bau|(bo|lay) phieu)\b")
DECIDING = re.compile(rf"{BALLOT.pattern}|^(mien nhiem|bai nhiem|bieu quyet|{_ADOPT} nghi quyet)")
ADOPTING = re.compile(
    r"(\d+ )?((xem xet|thao luan|cho y kien|thong nhat|de nghi|trinh|ve viec) )*"
    r"(thong qua|bieu quyet)\b"
)
CONCLUDING = re.compile(r"^(chu (toa|tich)\b.{0,30})?(phat bieu )?ket luan")
EXPLAINING = re.compile(r"\bgiai trinh\b")
PROCEDURAL = re.compile(
    r"\b(keo dai (thoi gian )?((phien|ky|buoi) hop|lam viec|thao luan|phat bieu|chat van)"
    r"|giai lao|hop kin|(dieu chinh|bo sung|thay doi)\b.* chuong trinh (ky|phien) hop)\b"
)


@lru_cache(maxsize=2048)
def plain(title: str) -> str:
    """Return a title's words without marks, capitals and punctuation."""
    return " ".join(re.findall(r"\w+", fold(title)))


@lru_cache(maxsize=8192)
def says(pattern: re.Pattern[str], title: str) -> bool:
    """Say whether a title has one of the wordings above."""
    clauses = (title, *re.split(r"[;,.(]", title)) if pattern in (PROGRAMME, MINUTES) else (title,)
    return any(pattern.search(plain(clause)) for clause in clauses)


@lru_cache(maxsize=2048)
def asks_for_vote(title: str) -> bool:
    """Say whether a clause begins with adopting. Elsewhere "thông qua" may mean "by means of"."""
    clauses = re.split(r"[;,.:)]| va ", fold(title))
    return any(ADOPTING.match(plain(clause)) for clause in clauses)


def is_procedural(title: str, item: Item) -> bool:
    """Say whether a question put under an item is plainly about how to go on instead."""
    return says(PROCEDURAL, title) and not (says(RESOLUTION, title) or says(PROCEDURAL, item.title))


def is_removal(title: str) -> bool:
    """Say whether a question removes somebody from an office that the council elected them to.

    The resolution that records it, the counting board and a delegate's mandate are other matters.
    """
    before, *after = REMOVAL.split(plain(title), maxsplit=1)
    return bool(after) and not (ABOUT_REMOVAL.search(before) or MANDATE.match(after[0]))


def is_on_a_text(item: Item) -> bool:
    """Say whether an item adopts a text that no ballot on persons can stand for."""
    text = any(says(entry, item.title) for entry in (RESOLUTION, MINUTES, PROGRAMME))
    return text and item.kind is not ItemKind.PERSONNEL and not _on_persons(item.title)


def has_a_text(item: Item) -> bool:
    """Say whether an item has a text to adopt, whoever is elected under it."""
    worded = any(says(entry, item.title) for entry in (RESOLUTION, MINUTES, PROGRAMME))
    return (worded or item.kind is ItemKind.DRAFT_RESOLUTION) and _worded(item) in TEXTS


def has_one_draft(item: Item) -> bool:
    """Say whether an item is about a single text, not about several texts or about persons."""
    text = item.kind is ItemKind.SUBMISSION or says(RESOLUTION, item.title) or has_a_text(item)
    persons = item.kind is ItemKind.PERSONNEL or _on_persons(item.title)
    return text and not (persons or _of_several(item))


def takes_several_decisions(item: Item) -> bool:
    """Say whether an item is about persons or several drafts, and has no one text to adopt."""
    if _worded(item) in TEXTS:
        return _of_several(item)
    return item.kind is ItemKind.PERSONNEL or _worded(item) is not None


def adopts_one_text(item: Item) -> bool:
    """Say whether an item has one text, which only a vote on that text can decide."""
    has_text = _worded(item) in TEXTS or has_one_draft(item)
    return has_text and not _of_several(item)


def purposes_of(items: Sequence[Item]) -> tuple[dict[str, Purpose], dict[str, str]]:
    """Return what each item decides, and under which later item a presented draft is voted on."""
    purposes: dict[str, Purpose] = {}
    voted_under: dict[str, str] = {}
    votes: list[Item] = []
    for item in reversed(items):
        purpose = _worded(item)
        if purpose is Purpose.CANDIDATES and Purpose.ELECTION not in purposes.values():
            purpose = Purpose.ELECTION
        if purpose is Purpose.DRAFT and item.kind is not ItemKind.DRAFT_RESOLUTION:
            votes.insert(0, item)
        elif purpose is Purpose.DRAFT and any(_is_vote_on(item, later) for later in votes):
            continue
        elif purpose is Purpose.DRAFT and (host := next(filter(_of_several, votes), None)):
            voted_under[item.id], purposes[host.id] = host.id, Purpose.DRAFTS
            continue
        if purpose:
            purposes[item.id] = purpose
    return dict(reversed(purposes.items())), dict(reversed(voted_under.items()))


def _worded(item: Item) -> Purpose | None:
    unsorted = item.kind is ItemKind.OTHER and says(DECIDING, item.title)
    voting = unsorted or item.kind in (ItemKind.VOTE, ItemKind.DRAFT_RESOLUTION)
    persons = item.kind is ItemKind.PERSONNEL
    if says(MINUTES, item.title):
        return Purpose.MINUTES
    if not says(RESOLUTION, item.title):
        if says(PROGRAMME, item.title):
            return Purpose.PROGRAMME
        if says(BOARD, item.title) and not _on_persons(BOARD.sub("", plain(item.title))):
            return Purpose.BOARD
        if persons or (voting and _on_persons(item.title)):
            return _of_persons(item.title)
    elif persons:
        return _of_persons(item.title) if says(BALLOT, item.title) else Purpose.DRAFT
    return Purpose.DRAFT if voting else None


def _on_persons(title: str) -> bool:
    return any(says(entry, title) for entry in (ELECTING, CONFIDENCE, RELIEF))


def _of_persons(title: str) -> Purpose | None:
    electing = says(ELECTING, title) and not says(CONFIDENCE, title)
    if says(CANDIDATES, title):
        return Purpose.CANDIDATES if electing else Purpose.DRAFT
    if says(BALLOT_RULES, title):
        return Purpose.DRAFT
    if says(TOLD, title) and not says(BALLOT, title):
        return None
    return Purpose.ELECTION if electing else Purpose.PERSONS


def _of_several(item: Item) -> bool:
    return SEVERAL.search(RESOLUTION.split(plain(item.title))[0]) is not None


def _is_vote_on(draft: Item, later: Item) -> bool:
    """Say whether a later item votes on what is only presented here."""
    return _of_several(draft) or same_draft(draft, later)


def same_draft(first: Item, other: Item) -> bool:
    """Say whether two items name the same resolution, by its number or its subject."""
    numbered = bool(first.resolution) and first.resolution == other.resolution
    return numbered or _matter(first) == _matter(other)


def _matter(item: Item) -> str:
    words = RESOLUTION.split(plain(item.title), maxsplit=1)[-1]
    return re.sub(r"^( ve)?( viec)? ", "", words)

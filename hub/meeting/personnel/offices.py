"""The kinds of post that a council elects, and which of them a title names."""

import re
from enum import StrEnum, auto
from functools import lru_cache
from unicodedata import normalize

from hub.meeting.agenda.purposes import plain
from hub.meeting.state.election_state import Post


class Office(StrEnum):
    """The kinds of post that the law or the roster treats differently."""

    CHAIR = auto()
    VICE_CHAIR = auto()
    COMMITTEE_HEAD = auto()
    EXECUTIVE_CHAIR = auto()  # these three are of the People's Committee
    EXECUTIVE_VICE_CHAIR = auto()
    EXECUTIVE_MEMBER = auto()
    DELEGATE = auto()
    OTHER = auto()


COUNCIL_OFFICES = frozenset({Office.CHAIR, Office.VICE_CHAIR, Office.COMMITTEE_HEAD})
_OFFICES = {
    Office.CHAIR: "chu tich hdnd",
    Office.VICE_CHAIR: "(pho chu tich|pct) (thuong truc |tt )?hdnd",
    Office.COMMITTEE_HEAD: "truong ban",
    Office.EXECUTIVE_CHAIR: "chu tich ubnd",
    Office.EXECUTIVE_VICE_CHAIR: "pho chu tich (thuong truc )?ubnd",
    Office.EXECUTIVE_MEMBER: "uy vien ubnd",
    Office.DELEGATE: "(tu cach )?dai bieu",
}
# Who usually proposes. The desk only fills this in, and it can be changed there.
_PROPOSERS = {
    **dict.fromkeys(COUNCIL_OFFICES, "Thường trực HĐND"),
    Office.EXECUTIVE_CHAIR: "Chủ tịch HĐND",
    Office.EXECUTIVE_VICE_CHAIR: "Chủ tịch UBND",
    Office.EXECUTIVE_MEMBER: "Chủ tịch UBND",
}
_BETWEEN_POSTS = re.compile(r"(?i)[,;.:/(\n–-]| (?:kiêm|và) ")
_ELECTING = re.compile(r"(?i)\bb[ầa]u\b(?: (?:cử|bổ sung|thêm|giữ|lại)\b)*")
_TERM = re.compile(r"(?i)[,(]? ?\b(?:kh(?:óa|oá) \w+|nhiệm k[ỳì] ?[\d –-]*\d)\)?")
_LEAD = re.compile(r"(?i)(?:(?:các|chức vụ|chức danh|một số)\b|[: ])*(?:(\d{1,3}) )?")
_POST = re.compile(r"(pho )?(chu tich|truong)\b|uy vien|hoi tham|thu ky|chanh")
_WITHOUT_BODY = re.compile(r"(pho )?chu tich( thuong truc)?|uy vien")
_BODY = re.compile(r"(?i)\b(?:H[ĐD]ND|UBND|Hội đồng nhân dân|(?:Ủy|Uỷ) ban nhân dân)\b.*")
_OTHER_BUSINESS = re.compile(
    r"(mien nhiem|bai nhiem|thong qua|bieu quyet|cong bo|kiem phieu|ban kiem phieu|to kiem phieu"
    r"|nghi quyet|xac nhan|cho thoi|ra mat|bo phieu|phat bieu)\b"
)


def abbreviated(words: str) -> str:
    """Return plain words, with the names of the council and the People's Committee shortened."""
    return plain(words).replace("hoi dong nhan dan", "hdnd").replace("uy ban nhan dan", "ubnd")


def office_of(post: str) -> Office:
    """Return the kind of a post, going by its name."""
    words = re.sub("^chuc (vu|danh) ", "", abbreviated(post))
    offices = (office for office, start in _OFFICES.items() if re.match(rf"{start}\b", words))
    return next(offices, Office.OTHER)


def offices_in(title: str) -> list[Office]:
    """Return the kinds of post in a person's title, such as `Bí thư, Phó Chủ tịch HĐND xã`."""
    return [office_of(post.strip()) for post in _BETWEEN_POSTS.split(normalize("NFC", title))]


@lru_cache(maxsize=512)
def parse_posts(title: str) -> tuple[Post, ...]:
    """Return the posts in a title such as `Bầu Chủ tịch, 02 Phó Chủ tịch UBND xã`."""
    words = _TERM.sub("", " ".join(normalize("NFC", title).split()))
    named = [post for part in _ELECTING.split(words)[1:] for post in _with_bodies(_split(part))]
    return tuple(
        Post(
            id=f"p{number}",
            name=name,
            seats=seats,
            proposer=_PROPOSERS.get(office_of(name), ""),
            delegates_only=office_of(name) in COUNCIL_OFFICES,
        )
        for number, (name, seats) in enumerate(dict(named).items(), 1)
    )


def _split(words: str) -> list[tuple[str, int]]:
    """Return the names and seats in a list of posts. It ends where other business begins."""
    posts: list[tuple[str, int]] = []
    words = re.split(r"(?i) đối với |\. | \(", words)[0].rstrip(" .")
    pieces = re.split(r"( ?[,;] ?(?:và )?| và )", words)
    for joint, piece in zip(["", *pieces[1::2]], pieces[::2], strict=True):
        lead = _LEAD.match(piece)
        assert lead is not None  # it also matches nothing
        name, seats = piece[lead.end() :].strip(), int(lead[1] or 1) or 1
        follows_head = posts and office_of(posts[-1][0]) is Office.COMMITTEE_HEAD
        if _OTHER_BUSINESS.match(plain(name)):
            break
        if _POST.match(plain(name)):
            posts.append((name[0].upper() + name[1:], seats))
        elif follows_head and plain(name).startswith("ban "):
            posts.append((f"Trưởng {name}", seats))
        elif posts and name:  # as in "Ban Văn hóa và Xã hội"
            posts[-1] = f"{posts[-1][0]}{joint}{name}", posts[-1][1]
    return posts


def _with_bodies(posts: list[tuple[str, int]]) -> list[tuple[str, int]]:
    """Give `Chủ tịch` in `Chủ tịch, Phó Chủ tịch HĐND xã` the body that a later post names."""
    completed, body = [], ""
    for name, seats in reversed(posts):
        if found := _BODY.search(name):
            body = found[0]
        lacks_body = _WITHOUT_BODY.fullmatch(plain(name))
        completed.append((f"{name} {body}".strip() if lacks_body else name, seats))
    return completed[::-1]

"""Reads the posts that a delegate's title names, and rewords it when they have changed."""

import re
from collections.abc import Collection, Iterator, Mapping

from msgspec.structs import replace

from hub.meeting.personnel.offices import Office, office_of
from office.council.roster import rules
from office.council.roster.officers import is_outdated, is_same_post
from office.council.roster.rules import Delegate, Officer, Position
from office.kit.tabular.words import normalize_text

COMMITTEES = {
    "Ban Pháp chế": "pc",
    "Ban Kinh tế - Ngân sách": "kt ?ns",
    "Ban Văn hóa - Xã hội": "vh ?xh",
    "Ban Kinh tế - Xã hội": "kt ?xh",
    "Ban Dân tộc": "dt",
    "Ban Đô thị": "do thi",
}
COMMITTEE_TITLES = {"member": "Ủy viên", "deputy": "Phó Trưởng ban", "head": "Trưởng ban"}
_LEVEL = "tinh|thanh pho|huyen|quan|thi xa|thi tran|dac khu|phuong|xa"
_POST = re.compile(
    r"(?:^| )(?P<post>pho truong|truong|pho|uy vien|uv|thanh vien)"
    r"(?: ban)?(?: chuyen trach| kiem nhiem)? (?P<body>ban .*)"
)
_BETWEEN = re.compile(r"(\s*[,;]\s*| kiêm (?!nhiệm)| [-–] (?=Chủ|Phó|Quyền|Giám|Trưởng))")
_LEADER = re.compile(r"(chu tich|\bp?ct)( thuong truc| tt)?( hdnd|$)|chu toa")
_HEADS = {"truong": "Trưởng ban", "pho truong": "Phó Trưởng ban", "pho": "Phó Trưởng ban"}


def shown_title(delegate: Delegate, officers: Collection[Officer] = ()) -> str:
    """Return a title with the leading posts that the typed one lacks, and without lost ones."""
    title = with_offices(delegate.title, delegate.person, officers)
    leader = rules.LEADER_TITLES.get(delegate.role)
    if leader and not any(map(_LEADER.search, clauses_of(title))):
        return _prefixed([leader], title)
    return title


def with_offices(title: str, person: str, officers: Collection[Officer]) -> str:
    """Correct what a title says of posts in the People's Committee and its departments."""
    if not officers:
        return title
    parts = _BETWEEN.split(title)
    clauses = zip((", ", *parts[1::2]), parts[::2], strict=True)
    kept = [(before, part) for before, part in clauses if not is_outdated(part, person, officers)]
    current = (officer for officer in officers if officer.person == person and not officer.ended)
    lacking = [
        officer.wording
        for officer in current
        if _is_shown(officer) and not any(_states(part, officer) for _, part in kept)
    ]
    return _prefixed(lacking, "".join([piece for clause in kept for piece in clause][1:]))


def split_title(title: str) -> list[str]:
    """Return the posts in a title, as they are written."""
    return _BETWEEN.split(title)[::2]


def _is_shown(officer: Officer) -> bool:
    if officer.kind == "department":
        return officer.rank == "head"
    return office_of(officer.wording) is not Office.OTHER


def _states(clause: str, officer: Officer) -> bool:
    """Return whether a clause names a post, perhaps with a shortened name of its department."""
    words = f"{normalize_text(clause)} "
    shortened = officer.kind == "department" and words.startswith(
        f"{normalize_text(officer.title)} "
    )
    return shortened or is_same_post(clause, officer.wording)


def _prefixed(posts: list[str], title: str) -> str:
    """Put posts before a title. They replace a title that only says "đại biểu"."""
    plain = posts and normalize_text(title) == "dai bieu"
    return ", ".join(filter(None, (*dict.fromkeys(posts), "" if plain else title)))


def current_title(delegate: Delegate, ended: Collection[Position]) -> str:
    """Replace the posts in a title that have `ended` with the present ones that it lacks."""
    if not ended:
        return delegate.title
    bodies = {post.body: post.kind for post in (*ended, *delegate.positions)}
    held = {_key(post.kind, _wording(post)): post for post in delegate.positions}
    gone = {_key(post.kind, _wording(post)) for post in ended} - held.keys()
    parts = _BETWEEN.split(delegate.title)
    named = [_named(replace(delegate, title=part), bodies) for part in parts[::2]]
    if gone.isdisjoint(named):
        return delegate.title
    clauses = zip((", ", *parts[1::2]), parts[::2], named, strict=True)
    kept = [piece for before, part, key in clauses if key not in gone for piece in (before, part)]
    added = (
        _wording(post)
        for key, post in held.items()
        if key not in named and (post.kind == "committee" or post.rank == "head")
    )
    return ", ".join(filter(None, ("".join(kept[1:]), *added)))


def _named(delegate: Delegate, bodies: Mapping[str, str]) -> tuple[str, str]:
    """Return the key of the post that `delegate.title`, here a single clause, names.

    A clause that names no known post is keyed as one in the Standing Committee, as a chair's is.
    """
    post = next(positions_in(delegate, bodies, ""), None)
    return _key(post.kind, _wording(post)) if post else _key("standing", delegate.title)


def _key(kind: str, wording: str) -> tuple[str, str]:
    words = normalize_text(wording).replace("hoi dong nhan dan", "hdnd")
    return kind, re.sub(r"(?<=hdnd) .*| chuyen trach| kiem nhiem", "", words)


def _wording(post: Position) -> str:
    if post.kind == "group" or (post.kind == "standing" and post.rank == "head"):
        return post.title
    return f"{re.sub('(?i) ban$', '', post.title)} {post.body}"


def positions_in(delegate: Delegate, bodies: Mapping[str, str], council: str) -> Iterator[Position]:
    """Yield the posts in this council that a delegate's title names."""
    standing = Position("standing", rules.standing_name(bodies), "Ủy viên")
    for clause in clauses_of(delegate.title):
        leader = re.fullmatch(r"to (truong|pho)( to( (dai bieu|db|so|\d+)\b.*)?)?", clause)
        match = _POST.search(clause)
        if leader and delegate.group:
            title = "Tổ trưởng" if leader[1] == "truong" else "Tổ phó"
            yield Position("group", delegate.group, title, "head")
        elif re.match("(uy vien|uv) (thuong truc|tt) hdnd", clause) and _is_ours(clause, council):
            yield standing
        elif match and (name := committee_named(match["body"], bodies, council)):
            yield from committee_positions(name, _HEADS.get(match["post"], "Ủy viên"), bodies)


def committee_positions(name: str, title: str, bodies: Mapping[str, str]) -> Iterator[Position]:
    """Yield a post in a committee. Its head also sits on the Standing Committee."""
    yield Position("committee", name, title, "head" if title in _HEADS.values() else "member")
    if title == "Trưởng ban":
        yield Position("standing", rules.standing_name(bodies), "Ủy viên")


def move_committee(
    delegate: Delegate, source: str, target: str, title: str, bodies: Mapping[str, str]
) -> Delegate:
    """Return a delegate moved from one committee to another.

    A head's seat on the Standing Committee comes and goes with that post.
    """
    committee, *standing = committee_positions(target, title, bodies)
    kept = [held for held in delegate.positions if held.body not in (source, target)]
    if _heads_committee(delegate.positions) and not standing:
        kept = without_former_heads_seat(kept)
    if any(held.kind == "standing" for held in kept):
        standing = []
    return rules.with_positions(delegate, (*kept, committee, *standing))


def without_former_heads_seat(positions: Collection[Position]) -> list[Position]:
    """Drop a member's seat on the Standing Committee, unless a committee's head holds it."""
    if _heads_committee(positions):
        return list(positions)
    return [held for held in positions if held.kind != "standing" or held.rank == "head"]


def _heads_committee(positions: Collection[Position]) -> bool:
    titles = (normalize_text(held.title) for held in positions if held.kind == "committee")
    return any(title.startswith("truong ban") for title in titles)


def clauses_of(title: str) -> list[str]:
    """Return a title's clauses in normalised form, without those that name a former post."""
    parts = (normalize_text(part) for part in re.split(r"[,;\n()/]|\bkiêm\b(?! nhiệm)", title))
    held = (part for part in parts if not re.search(r"\b(nguyen|cuu) (pho|truong|uy|thanh)", part))
    return [part.replace("hoi dong nhan dan", "hdnd") for part in held]


def committee_named(words: str, bodies: Mapping[str, str], council: str) -> str:
    """Return the committee of this council that the words name, or ""."""
    if not _is_ours(words, council):
        return ""
    key = rules.committee_key(words)
    for name, initials in COMMITTEES.items():
        if re.fullmatch(f"ban {initials}", key):
            key = rules.committee_key(name)
    known = (*(name for name, kind in bodies.items() if kind == "committee"), *COMMITTEES)
    return next((name for name in known if rules.committee_key(name) == key), "")


def _is_ours(clause: str, council: str) -> bool:
    """Return whether a clause can mean this council, and names no council of another level.

    A province's delegate may also sit on a committee of a commune's council.
    """
    stated = re.search(rf"hdnd ({_LEVEL})\b", clause)
    own = re.search(rf"\b({_LEVEL})\b", normalize_text(council))
    return not (stated and own) or stated[1] == own[1]

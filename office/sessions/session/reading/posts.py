"""Infers from the delegates' posts who chairs this council. They may also chair another one.

Posts are compared in lower case without accents: "chu tich" is chair, "pho" vice, "hdnd" People's
Council, "chu toa" presiding and "thu ky" secretary.
"""

import re

from office.kit.tabular.findings import literal_choice
from office.kit.tabular.rows import Row
from office.kit.tabular.words import normalize_text
from office.sessions.session.reading.headings import WORDINGS, choose
from office.sessions.session.reading.plan import DelegateRole, PlannedSession

_LEVELS = ("tinh", "thanh pho", "quan", "huyen", "thi xa", "dac khu", "phuong", "thi tran", "xa")
_COUNCIL = rf"hdnd(?: (?:cap )?(?P<level>{'|'.join(_LEVELS)})\b)?(?P<place>.*)"
_CHAIRS = re.compile(
    rf"(?P<vice>pho )?chu tich (?:thuong truc |phu trach |tt |chuyen trach )?{_COUNCIL}"
)
_AFTER_PLACE = re.compile(r"\b(khoa|nhiem ky|chu toa|chuyen trach|phu trach|bi thu|va|tu \d+)\b.*")
_NOT_HELD = re.compile(r"^(nguyen|cuu|thu ky|tro ly|giup viec|ung cu|du kien)\b|\bnguyen (pho|chu)")
_PARTY = re.compile(r"bi thu (?:thuong truc )?(?:(huyen|quan|thanh|thi) uy|dang uy (xa|phuong))")
_SHORT = re.compile(rf"\b({'|'.join(WORDINGS.abbreviations)})\b")
# How surely a post makes somebody the chair.
_NAMED, _LEVELLED, _BARE, _PRESIDING, _DEPUTISING = 5, 4, 3, 2, 1

Council = tuple[str, str]  # level and place


def roles_of(rows: list[Row], session: PlannedSession) -> dict[Row, DelegateRole]:
    posts = {row: _placed(_posts(row)) for row in rows}
    council = _council(session, [post for held in posts.values() for post in held])
    claims = {row: _claim(held, council) for row, held in posts.items()}
    stated = {row: role for row in rows if (role := _stated(row))}
    roles = {row: _role_unless_chair(posts[row], council) for row in rows}
    best = max(claims.values(), default=0)
    if best > _NAMED or (best and DelegateRole.CHAIR not in stated.values()):
        rivals = [row for row in rows if claims[row] == best]
        roles[_chosen(rivals)] = DelegateRole.CHAIR
    return roles | stated


def _stated(row: Row) -> DelegateRole | None:
    """Return the role in a row's own column, or None. An unknown role is reported."""
    stated = row.text("role")
    known = choose("roles", stated)
    if stated and not known:
        row.report("office.import.role_unknown", "role", value=stated)
    return DelegateRole(known) if known else None


def _spelt_out(text: str) -> str:
    return _SHORT.sub(lambda match: WORDINGS.abbreviations[match[0]], normalize_text(text))


def _posts(row: Row) -> list[str]:
    held = row.lines("role_vi")
    if _spelt_out(row.written("role_vi")).endswith("chu tich"):
        held[-1] += f" {row.written('body')}"
    lines = [*held, row.written("note"), row.written("standing")]
    # A line may end in the middle of a post: `Phó` above `Chủ tịch HĐND` above `xã An Hòa`.
    text = re.sub(
        r"(?i)(?<=phó)\n|\n(?=hđnd|hội đồng|xã|phường|huyện|t[hỉp](?!ư))", " ", "\n".join(lines)
    )
    return [_spelt_out(post) for post in re.split(r"[,;\n()/–-]|\bkiêm\b", text)]


def _placed(posts: list[str]) -> list[str]:
    """Add a level to a bare `Chủ tịch HĐND`, taken from the holder's party committee."""
    party = next(filter(None, map(_PARTY.search, posts)), None)
    level = (
        (party[1] or party[2]).replace("thanh", "thanh pho").replace("thi", "thi xa")
        if party
        else ""
    )
    return [f"{post} {level}".strip() if post.endswith("hdnd") else post for post in posts]


def _council_in(match: re.Match[str]) -> Council:
    return match["level"] or "", _AFTER_PLACE.sub("", match["place"]).strip()


def _council(session: PlannedSession, posts: list[str]) -> Council:
    """Return which council sits; if no title says so, the highest that anybody chairs."""
    named = re.search(_COUNCIL, _spelt_out(session.council or session.name))
    if named and named["level"]:
        return _council_in(named)
    levels = {match["level"] for post in posts if (match := _CHAIRS.search(post))}
    highest = next((level for level in _LEVELS if level in levels), "")
    return normalize_text(session.level) or highest, normalize_text(session.province)


def _chair_score(post: str, council: Council, *, vice: bool) -> int:
    """Return how surely a post is that of this council's chair or vice-chair. 0 if it is not."""
    match = _CHAIRS.search(post)
    if not match or bool(match["vice"]) != vice or _NOT_HELD.search(post):
        return 0
    level, place = _council_in(match)
    if level not in ("", council[0]) or (place and not f"{place} ".startswith(council[1])):
        return 0
    return _NAMED if place and council[1] else _LEVELLED if level else _BARE


def _presides(posts: list[str]) -> bool:
    return any(re.fullmatch(r"((thanh vien )?doan )?chu toa( ky hop.*)?", post) for post in posts)


def _claim(posts: list[str], council: Council) -> int:
    office = max(_chair_score(post, council, vice=False) for post in posts)
    office = office or (_BARE if "chu tich" in posts else 0)
    if _presides(posts) and not any(post.startswith("pho chu tich") for post in posts):
        return office + _NAMED if office else _PRESIDING
    return office or (_DEPUTISING if _presides(posts) else 0)


def _role_unless_chair(posts: list[str], council: Council) -> DelegateRole:
    vice = "pho chu tich" in posts or any(_chair_score(post, council, vice=True) for post in posts)
    if vice or _presides(posts):
        return DelegateRole.VICE_CHAIR
    writes = any(
        re.search(r"^thu ky$|thu ky (cua )?ky hop|(doan|to) thu ky", post) for post in posts
    )
    return DelegateRole.SECRETARY if writes else DelegateRole.DELEGATE


def _chosen(rivals: list[Row]) -> Row:
    """Return the chair among equally likely rows. If there are several, the clerk is asked."""
    if len(rivals) == 1:
        return rivals[0]
    offered = tuple(
        literal_choice(row.id, f"{row.key}, {row.written('role_vi')}") for row in rivals[:20]
    )
    answer = rivals[0].put_question("chair", "role_vi", offered)
    return next(row for row in rivals if row.id == answer)

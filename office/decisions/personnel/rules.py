"""Reads a session's results as decisions about people, and says what the law asks after each."""

import re
from collections.abc import Iterator
from datetime import date
from enum import StrEnum, auto
from unicodedata import normalize

from msgspec import Struct

from hub.meeting.agenda.purposes import RELIEF, RESOLUTION, plain, says
from hub.meeting.people import Person
from hub.meeting.personnel.offices import Office, abbreviated, office_of
from hub.meeting.personnel.sheet_results import Standing
from hub.meeting.personnel.sheets import SheetMark
from hub.meeting.rules.day_count import day_of
from hub.meeting.rules.thresholds import TWO_THIRDS_OF_TOTAL, passes
from hub.meeting.sitting.namesakes import told_apart
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.effective_results import results_of
from hub.meeting.votes.votes import frozen_of, sheet_of, tally_of_sheet
from office.kit.same_person import Evidence, comparable_name, compare_births


class Action(StrEnum):
    ELECT = auto()
    RELIEVE = auto()  # miễn nhiệm
    REMOVE = auto()  # bãi nhiệm
    RESIGN = auto()  # cho từ chức
    RETIRE = auto()  # cho thôi giữ chức vụ
    RELEASE = auto()  # cho thôi làm nhiệm vụ đại biểu


class Decision(Struct, frozen=True, kw_only=True):
    """What one declared result has decided about one person."""

    key: str
    vote: str
    item: str
    stands: bool  # false once the result is annulled or replaced
    action: Action
    post: str
    name: str
    person: Person | None
    present_posts: str = ""
    in_favour: int
    total: int
    day: date
    election: str = ""
    candidate: str = ""
    approved_by: str = ""  # as it was typed at the desk

    @property
    def office(self) -> Office:
        return office_of(self.post)


class Relief(Struct, frozen=True):
    """Who leaves which post, and in which way, as a vote's title says."""

    action: Action
    post: str
    names: tuple[str, ...]


_ACTIONS = {
    "miễn nhiệm": Action.RELIEVE,
    "bãi nhiệm": Action.REMOVE,
    "từ chức": Action.RESIGN,
    "thôi giữ": Action.RETIRE,
    "thôi làm nhiệm vụ": Action.RELEASE,
}
_FORMULA = r"(?:(?:biểu quyết|bỏ phiếu|kín|lại|thông qua|dự thảo|nghị quyết|về|việc):? )*"
_VERB = rf"(?P<verb>{'|'.join(_ACTIONS)})"
_POST = r"(?:chức (?:vụ|danh) )?(?P<post>.+?)"
_WORDINGS = (
    re.compile(rf"{_FORMULA}(?:cho )?{_VERB} {_POST},? đối với:? (?P<names>.+?)\.?", re.I),
    re.compile(rf"{_FORMULA}cho (?P<names>.+?),? {_VERB} {_POST}\.?", re.I),
)
_HONORIFIC = re.compile(r"(?i)^(?:ông|bà|đồng chí|đ/c|đại biểu) ")
# Case matters: Nguyên and Vi are names.
_AFTER_NAME = re.compile(r" (?:do|để|vì|theo|nguyên|kể từ|[-–]) .*")
_PROCEDURE = re.compile(r"\b(kiem phieu|chuong trinh|danh sach|hinh thuc|the le|hop kin)\b")
# Law 72/2025, Art. 36(3-4): for a province's council, and for a commune's.
_AUTHORITIES = {
    "council": ("Ủy ban Thường vụ Quốc hội", "Thường trực Hội đồng nhân dân tỉnh"),
    "executive": ("Thủ tướng Chính phủ", "Chủ tịch Ủy ban nhân dân tỉnh"),
}
_RATIFIED = {
    Office.CHAIR: "council",
    Office.VICE_CHAIR: "council",
    Office.EXECUTIVE_CHAIR: "executive",
    Office.EXECUTIVE_VICE_CHAIR: "executive",
}
# The parts of each personnel file, as in Art. 17 of the model regulations.
FILES = {
    "election": ("submission", "draft", "assessment"),
    "relief": ("submission", "draft", "opinion"),
    "release": ("letter", "submission", "draft"),
    "unseating": ("submission", "draft", "opinion"),
}
OPTIONAL_PARTS = {
    "election": ("other",),
    "relief": ("letter", "other"),
    "release": (),
    "unseating": ("front", "group"),
}


def files_for(title: str) -> list[str]:
    """Return the keys of `FILES` that an item or a vote with this title needs."""
    words = plain(title)
    patterns = {
        "election": r"(?<!hdnd )(?<!nhan dan )\bbau\b(?! (cu|ban kiem|to kiem)|$)",
        "relief": r"(mien|bai) nhiem(?! (tu cach )?dai bieu)|thoi giu|tu chuc",
        "release": "thoi lam nhiem vu",
        "unseating": "(mien|bai) nhiem (tu cach )?dai bieu",
    }
    return [file for file, pattern in patterns.items() if re.search(pattern, words)]


def parse_relief(title: str) -> Relief | None:
    """Read who leaves which post from a vote's title, as the desk or an office words it."""
    words = " ".join(normalize("NFC", title).split())
    match = next(filter(None, (wording.fullmatch(words) for wording in _WORDINGS)), None)
    if match is None:
        return None
    first, *others = re.split(r"(?:[,;]| và) (?![^(]*\))", match["names"])
    named = (first, *(part for part in others if re.match("(?i)(ông|bà|đồng chí) ", part)))
    names = tuple(_AFTER_NAME.sub("", _HONORIFIC.sub("", name)) for name in named)
    return Relief(_ACTIONS[match["verb"].lower()], match["post"], names)


def find_person(meeting: Meeting, name: str, born: str = "") -> Person | None:
    """Return the one person of a session whom a typed name means. Hùng is not Hưng.

    Somebody with another date of birth is a namesake.
    """
    people = told_apart(meeting).values()
    named = (person for person in people if comparable_name(person.name) == comparable_name(name))
    matches = [
        candidate
        for candidate in named
        if compare_births(candidate.born, born) is not Evidence.DIFFERENT
    ]
    return meeting.people[matches[0].id] if len(matches) == 1 else None


def read_decisions(meeting: Meeting) -> tuple[list[Decision], list[Vote]]:
    """Return a session's decisions about people, and the votes that could not be read.

    The decisions include annulled and replaced ones. The votes are adopted reliefs from office
    whose titles yield no decision.
    """
    decisions: list[Decision] = []
    unclear = []
    voted_on: set[tuple[Action, str]] = set()
    for vote in meeting.votes.values():
        if vote.election and vote.sheet_result:
            decisions += _elected(meeting, vote, vote.sheet_result.outcomes)
        if not (vote.result and says(RELIEF, vote.title)) or not vote.is_standalone:
            continue
        relief, is_resolution = parse_relief(vote.title), says(RESOLUTION, vote.title)
        found = list(_relieved(meeting, vote, relief)) if relief else []
        # A resolution that only confirms an earlier vote decides nothing anew.
        new = [
            decision
            for decision in found
            if not (is_resolution and (decision.action, decision.name) in voted_on)
        ]
        confirms = is_resolution and voted_on
        if vote.result.passed:
            decisions += new
            if not (found or confirms or says(_PROCEDURE, vote.title)):
                unclear.append(vote)
        if not is_resolution:
            voted_on.update((decision.action, decision.name) for decision in found)
    return decisions, [vote for vote in unclear if results_of(meeting).counts(vote.id)]


def _elected(meeting: Meeting, vote: Vote, outcomes: tuple[str, ...]) -> Iterator[Decision]:
    election = meeting.elections[vote.election or ""]
    rows = zip(sheet_of(vote).lines, tally_of_sheet(vote).lines, outcomes, strict=True)
    for place, (line, counted, outcome) in enumerate(rows):
        if outcome != Standing.ELECTED:
            continue
        post, name = election.post(line.part), _HONORIFIC.sub("", line.name)
        yield Decision(
            key=f"{vote.id}-{place}",
            vote=vote.id,
            item=election.item or vote.item or "",
            stands=results_of(meeting).counts(vote.id),
            action=Action.ELECT,
            post=post.name,
            name=name,
            person=meeting.people.get(line.person or "") or find_person(meeting, name, line.born),
            present_posts=line.posts,
            in_favour=counted.counts[SheetMark.CHOSEN],
            total=frozen_of(vote).total,
            day=_day(meeting, vote),
            election=election.id,
            candidate=line.candidate or "",
            approved_by=post.approved_by,
        )


def _relieved(meeting: Meeting, vote: Vote, relief: Relief) -> Iterator[Decision]:
    """Yield a decision for each person whom a vote relieves. Unseating needs two thirds."""
    in_favour, total = vote.tally.in_favour if vote.tally else 0, frozen_of(vote).total
    unseats = relief.action is Action.REMOVE and office_of(relief.post) is Office.DELEGATE
    if unseats and not passes(TWO_THIRDS_OF_TOTAL, in_favour, total):  # Art. 38(5)
        return
    for place, name in enumerate(relief.names):
        yield Decision(
            key=f"{vote.id}-{place}",
            vote=vote.id,
            item=vote.item or "",
            stands=results_of(meeting).counts(vote.id),
            action=relief.action,
            post=relief.post,
            name=name,
            person=find_person(meeting, name),
            in_favour=in_favour,
            total=total,
            day=_day(meeting, vote),
        )


def _day(meeting: Meeting, vote: Vote) -> date:
    return day_of(meeting.hours.of(vote.declared_at or 0))


def ratifier_of(decision: Decision) -> str:
    """Return which kind of authority ratifies a decision, or nothing (Art. 36(3-4), 37(5))."""
    if decision.action not in (Action.ELECT, Action.RELIEVE, Action.REMOVE):
        return ""
    typed = decision.office is Office.OTHER and decision.approved_by
    return _RATIFIED.get(decision.office, "other" if typed else "")


def authority_of(decision: Decision, *, commune: bool) -> str:
    """Return the name of the authority that ratifies a decision.

    The words typed at the desk are used if they name that authority more fully.
    """
    lawful = _AUTHORITIES.get(ratifier_of(decision), ("", ""))[commune]
    organ = abbreviated(lawful).removesuffix(" tinh")
    return decision.approved_by if abbreviated(decision.approved_by).startswith(organ) else lawful

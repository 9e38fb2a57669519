"""Which results on persons a resolution confirms, under whatever item it is put to the vote.

Such a result is a ballot of an election, a confidence ballot, or a vote that relieves somebody of
a post. Unless the vote names its election, the link is read from the titles and the programme.
"""

import re
from functools import lru_cache
from unicodedata import normalize

from hub.errors import UserError
from hub.meeting.agenda.confirmations import ON_AN_ELECTION, confirms_post
from hub.meeting.agenda.purposes import ABOUT_REMOVAL, RESOLUTION, is_procedural, plain, says
from hub.meeting.kinds import SubjectKind, VoteStage
from hub.meeting.personnel.offices import Office, office_of, parse_posts
from hub.meeting.personnel.sheet_results import Standing
from hub.meeting.personnel.sheets import Sheet, SheetKind
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.drafts import drafts
from hub.meeting.votes.effective_results import results_of

LEAVING = re.compile(r"\b(mien nhiem|bai nhiem|cho thoi|thoi giu|thoi lam nhiem vu|tu chuc)\b")
PERSONNEL = re.compile(r"\bnhan su\b")
ON_CONFIDENCE = re.compile(r"\btin nhiem\b")
ON_A_BALLOT = re.compile(r"\bket qua (bau|((lay|bo) )?phieu)\b")
TAKING = {
    SheetKind.CONFIDENCE_RATING: re.compile(r"\blay phieu\b"),
    SheetKind.CONFIDENCE_VOTE: re.compile(r"\bbo phieu\b"),
}
HONORIFIC = re.compile(r"\b(?:ông|bà|đồng chí|đ/c|đối với(?: đại biểu)?):? ", re.IGNORECASE)
NOT_A_NAME = re.compile(r"(ông|bà|đồng chí|đại biểu|ủy|uỷ|phó|chủ tịch|trưởng|ban|hội)\b")
POST_LEFT = re.compile(rf"{LEAVING.pattern}( chuc (vu|danh))? (?P<post>.+?)( doi voi\b.*)?$")


def confirms(meeting: Meeting, later: Vote, item: str, result: Vote) -> bool:
    """Say whether a vote adopts a resolution on an earlier result.

    `item` is one of the items whose drafts it decides, or empty.
    """
    titles = _resolution_titles(meeting, later, item)
    if not titles:
        return False
    if result.election:
        return _confirms_election(meeting, later, item, titles, result)
    if result.sheet:
        return any(_is_on_confidence(title, result.sheet) for title in titles)
    return is_relief(result) and any(_is_on_relief(title, result.title) for title in titles)


def confirms_only_annulled(meeting: Meeting, vote: Vote, item: str) -> Vote | None:
    """Return the annulled ballot whose result a resolution states, if no other has followed it."""
    if not any(says(ON_A_BALLOT, title) for title in _resolution_titles(meeting, vote, item)):
        return None
    ballots = [
        ballot
        for ballot in meeting.votes.values()
        if ballot.sheet_result and confirms(meeting, vote, item, ballot)
    ]
    if any(results_of(meeting).counts(ballot.id) for ballot in ballots):
        return None
    return next((each for each in reversed(ballots) if each.stage is VoteStage.ANNULLED), None)


def refuse_confirming_annulled(meeting: Meeting, vote: Vote) -> None:
    """Raise UserError for a resolution that would confirm nothing but an annulled ballot."""
    if any(confirms_only_annulled(meeting, vote, item) for item in drafts(meeting, vote) or [""]):
        raise UserError("nobody_elected")


def is_relief(vote: Vote) -> bool:
    """Say whether a vote itself takes a post or a mandate from somebody."""
    before, *after = LEAVING.split(plain(vote.title), maxsplit=1)
    is_worded = bool(after) and vote.is_standalone and not ABOUT_REMOVAL.search(before)
    return vote.is_about(SubjectKind.RELIEF) or (is_worded and not vote.sheet)


def mentions(title: str, name: str) -> bool:
    """Say whether a title has a person's name. Hùng is not Hưng."""
    bare = HONORIFIC.sub("", re.split(r" \(|,", name)[0])
    return f" {_words(bare)} " in f" {_words(title)} "


def _resolution_titles(meeting: Meeting, vote: Vote, item: str) -> list[str]:
    """Return the titles under which a vote adopts a resolution: its own, and its item's."""
    if vote.sheet or not (vote.is_standalone or item):
        return []
    if vote.is_about(SubjectKind.CONFIRMATION):
        return [vote.title]
    titles = [] if len(drafts(meeting, vote)) > 1 else [vote.title]
    if item and not is_procedural(vote.title, meeting.items[item]):
        titles.append(meeting.items[item].title)
    return [title for title in titles if says(RESOLUTION, title)]


def _confirms_election(
    meeting: Meeting, later: Vote, item: str, titles: list[str], ballot: Vote
) -> bool:
    """Say whether a resolution is on a post that a ballot has filled, or on whom it elected."""
    election = meeting.elections[ballot.election or ""]
    lines = ballot.sheet.lines if ballot.sheet else ()
    outcomes = ballot.sheet_result.outcomes if ballot.sheet_result else ()
    return any(
        confirms_post(meeting, later, item, title, ballot, election.post(line.part))
        or (says(ON_AN_ELECTION, title) and not parse_posts(title) and mentions(title, line.name))
        for line, outcome in zip(lines, outcomes, strict=False)
        if outcome == Standing.ELECTED
        for title in titles
    )


def _is_on_confidence(title: str, sheet: Sheet) -> bool:
    """Say whether a title is on this sheet, and not on the other kind or only other people."""
    kinds = [kind for kind, words in TAKING.items() if says(words, title)]
    if not says(ON_CONFIDENCE, title) or (kinds and sheet.kind not in kinds):
        return False
    return not _names_in(title) or any(mentions(title, line.name) for line in sheet.lines)


def _is_on_relief(title: str, relief: str) -> bool:
    """Say whether a title is on this relief, and not only on other people or another post."""
    if not (says(LEAVING, title) or says(PERSONNEL, title)):
        return False
    if _names_in(title) and _names_in(relief):
        return any(mentions(title, name) for name in _names_in(relief))
    offices = {_office_left(title), _office_left(relief)} - {Office.OTHER}
    return len(offices) < 2 or any(joint in title for joint in (",", ";", " và "))


def _office_left(title: str) -> Office:
    match = POST_LEFT.search(plain(title))
    return office_of(match["post"]) if match else Office.OTHER


@lru_cache(maxsize=2048)
def _names_in(title: str) -> tuple[str, ...]:
    """Return the names in a title: two or more capitalised words after "ông", "bà" or the like."""
    names = []
    for rest in HONORIFIC.split(normalize("NFC", title))[1:]:
        words = re.split(r"[,;.(]", rest)[0].split()
        count = next((at for at, word in enumerate(words) if not word[0].isupper()), len(words))
        if count > 1 and not NOT_A_NAME.match(rest.casefold()):
            names.append(" ".join(words[:count]))
    return tuple(names)


def _words(text: str) -> str:
    return " ".join(re.findall(r"\w+", normalize("NFC", text).casefold()))

"""In random meetings, desk, minutes, reports and portal say what happened, and nothing closed."""

import re
from random import Random

import pytest

from hub.meeting.media.clips import Subject
from hub.meeting.viewers import ViewerKind
from hub.record.proof import verify_journal
from office.decisions.record.account import Part
from office.decisions.record.annexes.files import annex_contents
from office.decisions.record.drafting.minutes import draft
from office.decisions.record.recordings.rules import AudioTimeline, plan_of
from office.oversight.proceedings.papers import Kind, MeetingPaperKey
from office.oversight.proceedings.wording import Writer
from office.public.publishing.sessions.serializers import SessionSerializer
from office.sessions.session.paper.sheets import ANNEXES, PrintRequest, sheet
from office.sessions.session.questioning.paper import paper
from office.sessions.session.questioning.promise_results import PromiseResults
from office.text.official.document import Table
from tests.chair_console.gold.decisions_helpers import SEEDS, shown
from tests.chair_console.gold.eventful import (
    ABSENTEE,
    MEMBERS,
    SITTING,
    SUBSTITUTE,
    EventfulCommittee,
    EventfulSession,
)
from tests.office.decisions.record.accounts import account_of_rows

SETTLED = {"answered", "withdrawn", "in_writing"}


class Record:
    """Everything that is made from a finished meeting for people outside its closed periods."""

    def __init__(self, walk):
        rows, audio = walk.batch.chain.rows, AudioTimeline(SITTING)
        self.account = account_of_rows(rows)
        self.whole = account_of_rows(rows, part=Part.WHOLE)
        self.annexes = {one.key: one for one in annex_contents(self.account, "vi")}
        self.portal = SessionSerializer(self.account, names=True).session()
        self.recordings = plan_of(verify_journal(rows, {}, audio.see).meeting, 1, audio)
        request = PrintRequest(
            meeting=walk.meeting, language="vi", now=walk.now, digest="", sitting=SITTING
        )
        self.reports = {name: sheet(name, request) for name in (*ANNEXES, "roll")}
        self.reports["questioning"] = paper(request, PromiseResults())
        lines = self.paper(Kind.MINUTES) if walk.meeting.host else draft(self.account)
        self.minutes = {line.key: line.text for line in lines}

    def paper(self, kind, item=""):
        return Writer(self.account, self.account.host, {}).lines(MeetingPaperKey(1, kind, item))


def marks(value):
    return set(re.findall(r"Mark\d+", str(value)))


def check_nothing_closed(walk, record):
    places = {name: getattr(record, name) for name in ("account", "annexes", "portal", "minutes")}
    places |= record.reports | {"recordings": record.recordings}
    assert not [name for name, value in places.items() if marks(value) & walk.private]


def check_speeches(walk, record):
    assert {one.id: one.seconds for one in record.portal.speeches} == walk.heard
    assert {key[7:] for key in record.minutes if key.startswith("speech:")} == walk.heard.keys()


def check_public_questions(walk, record):
    questions = walk.meeting.questioning.questions
    heard = (key for key, speech in walk.asked.items() if walk.heard[speech])
    public = {key for key in heard if questions[key].topic not in walk.private}
    assert {one.id for one in record.portal.questions} == public
    topics = {questions[key].topic for key in public}
    assert topics <= marks(record.minutes) & marks(record.reports["questioning"])


def check_questions_settled(walk, record):
    stages = {one.id: one.stage for one in record.whole.export.questions}
    assert {stages[key] for key in walk.asked} <= SETTLED
    assert all(one.stage == stages[one.id] for one in record.account.export.questions if one.asked)


def check_promises(walk, record):
    assert {one.id: one.text for one in record.portal.promises} == walk.promises
    assert {*walk.promises.values()} <= marks(record.minutes) & marks(record.reports["questioning"])


def check_votes_in_minutes(walk, record):
    results = {key[7:]: text for key, text in record.minutes.items() if key.startswith("result:")}
    assert results.keys() == walk.book.keys() - walk.private_votes
    assert all("hủy" in results[vote] for vote in walk.annulled & results.keys())


def check_standing_results(walk, record):
    voided = {walk.meeting.votes[vote].item for vote in walk.annulled - walk.private_votes}
    for item in voided:
        assert record.account.items[item].left_open == record.whole.items[item].left_open
    standing = set(walk.standing.values()) - walk.private_votes
    assert record.portal.vote_by_id.keys() == standing
    tables = [one for one in record.reports["results"].blocks if isinstance(one, Table)]
    assert sum(len(table.rows) for table in tables) == len(standing)


def check_recorded_votes(walk, record):
    clips = {one.of for one in record.recordings.wanted if one.subject is Subject.VOTE}
    assert clips == walk.book.keys() - walk.private_votes


def check_ballots(walk, record):
    for ballot, amendments in walk.ballots:
        assert ballot == {text for text, adopted in amendments.items() if adopted}


def check_members(walk, record):
    desk = shown(walk, "attendance", ViewerKind.DESK)
    assert (desk["total"], desk["present"]) == (len(walk.members), len(walk.members) - 1)
    everybody = walk.members | walk.left
    assert {one.name: (one.in_office, one.attended) for one in record.portal.delegates} == {
        walk.name(one): (one in walk.members, one != ABSENTEE) for one in everybody
    }


def check_attendance(walk, record):
    listed = {row[1] for row in record.annexes["attendance"].data[0].rows}
    assert listed == {walk.name(one) for one in (*walk.members, *walk.left, SUBSTITUTE)}
    assert {row[1] for row in record.reports["roll"].blocks[1].rows} == listed - {
        walk.name(SUBSTITUTE)
    }
    changes = " ".join(text for key, text in record.minutes.items() if key.startswith("mandate:"))
    assert {one for one in walk.members | walk.left if walk.name(one) in changes} == (
        walk.left | walk.joined
    )


def check_substitute(walk, record):
    absentee = " ".join(text for text in record.minutes.values() if walk.name(ABSENTEE) in text)
    assert "Vắng có lý do" in absentee
    assert walk.name(SUBSTITUTE) in absentee
    assert walk.excuse not in marks((record.portal, record.minutes, record.annexes))


def check_opinions(walk, record):
    remarks = {text: who for text, (who, item) in walk.remarks.items() if item in walk.public_items}
    assert remarks.keys() <= marks(record.minutes)
    lines = [line for item in walk.public_items for line in record.paper(Kind.APPRAISAL, item)]
    assert not marks(lines) & walk.private
    for text, speaker in remarks.items():
        printed = [line.text for line in lines if text in line.text]
        assert printed if speaker in MEMBERS else all(walk.name(speaker) in one for one in printed)


def check_conclusions(walk, record):
    notice = record.paper(Kind.CONCLUSIONS)
    assert not marks(notice) & walk.private
    for text, item in walk.conclusions.items():
        printed = " ".join(line.text for line in notice if line.item == item)
        outcome = walk.outcome(walk.standing[item]) if item in walk.standing else "annulled"
        assert ("không thông qua" in printed.lower()) == (outcome == "rejected")
        [conclusion] = (line for line in notice if text in line.text)
        assert bool(conclusion.warning) == (outcome != "adopted")


COMMON = (
    *(check_nothing_closed, check_speeches, check_votes_in_minutes, check_standing_results),
    *(check_recorded_votes, check_members, check_attendance, check_substitute),
)
CHECKS = {
    EventfulSession: (
        *COMMON,
        *(check_public_questions, check_questions_settled, check_promises, check_ballots),
    ),
    EventfulCommittee: (*COMMON, check_opinions, check_conclusions),
}


@pytest.mark.parametrize("kind", CHECKS)
@pytest.mark.parametrize("seed", SEEDS)
def test_the_record_says_what_happened(key, kind, seed):
    walk = kind(key, Random(seed)).play()
    record = Record(walk)
    for check in CHECKS[kind]:
        check(walk, record)

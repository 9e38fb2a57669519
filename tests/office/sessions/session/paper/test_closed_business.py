"""Closed business on paper, in recordings and in the archive."""

from random import Random

import msgspec
import pytest

from hub.catalogue import text
from hub.meeting.kinds import Form
from hub.meeting.media.clips import MADE, PLAN, Subject
from hub.meeting.public_record import public_record
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.votes.vote_start import PrepareVote
from hub.record.proof import verify_journal
from office.decisions.record.archive.sealed_events import withheld_in
from office.decisions.record.recordings import rules
from office.decisions.record.recordings.storage import RecordingFolder
from tests.chair_console.gold.eventful import SITTING, EventfulCommittee
from tests.hub.meeting.askings import questioning_plan
from tests.hub.meeting.sentences import CHAIR, CLERK, SECRETARY
from tests.office.decisions.record.accounts import account_of_rows
from tests.office.secretariat import ONE, read_pdf
from tests.office.sessions.session.questioning.helpers import PROMISED, answered

MARK = "HỌP KÍN"


@pytest.mark.slow
def test_only_readers_of_the_closed_minutes_print_closed_business_and_it_is_marked(office):
    script = answered()
    script.insert(-3, (CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Mật")))
    office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    office.opens(questioning_plan(), *script, (CLERK, PrepareVote(title="Kín", form=Form.HANDS)))
    clerk, secretary = office.visitor(CLERK), office.visitor(SECRETARY)
    report = f"{ONE}/questioning/report"
    for visitor in (clerk, secretary):
        visitor.open(report)
        assert PROMISED not in visitor.text()
        assert "không gồm nội dung họp kín" in visitor.text()
        assert ("?closed=1" in visitor.page) is (visitor is secretary)
    for path in (report, f"{report}/pdf", f"{ONE}/paper/results", f"{ONE}/paper/series/docx"):
        assert clerk.open(f"{path}?closed=1").status_code == 400
        assert text("vi", "doors.not_allowed") in clerk.text()
    secretary.open(f"{report}?closed=1&print")
    assert PROMISED in secretary.text()
    assert "data-print-now" not in secretary.page
    assert MARK in read_pdf(secretary.open(f"{report}/pdf?closed=1").content)
    [vote] = office.meeting().votes
    assert MARK in clerk.open(f"{ONE}/paper/minutes?vote={vote}").text
    assert MARK not in clerk.open(f"{ONE}/paper/roll").text


def committee_where(condition):
    played = (EventfulCommittee(None, Random(seed)).play() for seed in range(50))
    return next(filter(condition, played))


def test_the_archive_withholds_why_a_public_result_was_annulled_in_private():
    def closed_reasons(walk):
        votes = walk.annulled - walk.private_votes
        return {walk.meeting.votes[vote].reason for vote in votes} & walk.private

    walk = committee_where(closed_reasons)
    rows = walk.batch.chain.rows
    withheld = withheld_in(account_of_rows(rows), walk.meeting, rows)
    given = str([row.body for row in rows if row.number not in withheld])
    assert not [mark for mark in walk.private if mark in given]


def test_a_stored_plan_that_names_a_closed_vote_is_shown_without_it(tmp_path, monkeypatch):
    def stored_plan(walk):
        audio = rules.AudioTimeline(SITTING)
        return rules.plan_of(verify_journal(walk.batch.chain.rows, {}, audio.see).meeting, 1, audio)

    def votes(plan):
        return {clip.of for clip in plan.wanted if clip.subject is Subject.VOTE}

    monkeypatch.setattr(rules, "public_record", lambda meeting: meeting)  # as earlier releases did
    walk = committee_where(lambda walk: votes(stored_plan(walk)) & walk.private_votes)
    (tmp_path / MADE).mkdir()
    (tmp_path / MADE / PLAN).write_bytes(msgspec.json.encode(stored_plan(walk)))
    for vote in walk.book:
        (tmp_path / MADE / f"vote-{vote}.mp3").touch()
    shelf = RecordingFolder(tmp_path, public=public_record(walk.meeting))
    offered = {vote for vote in walk.book if shelf.file(f"vote-{vote}.mp3")}
    assert votes(shelf.plan()) == offered == walk.book.keys() - walk.private_votes

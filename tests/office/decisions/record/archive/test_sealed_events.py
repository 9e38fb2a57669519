"""What an archive's journal withholds, and that the rest can still be checked."""

import json
from hashlib import sha256
from pathlib import Path

import pytest
from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.personnel.elections import Nominate, PlanElection
from hub.meeting.personnel.sheets import Sheet, SheetKind, SheetLine, SheetPart
from hub.meeting.registry import decode_event
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.notices import CallSecretary, SendMessage
from hub.meeting.state.election_state import Post
from hub.meeting.votes.vote_results import AnnulVote
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from office.decisions.record.account import Part
from office.decisions.record.archive import verify
from office.decisions.record.archive.record import record_of, write_record
from office.decisions.record.archive.sealed_events import _extract
from office.decisions.record.masked_reasons import masked_account
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.meeting.voting import with_subject
from tests.hub.record.records import Recorded, everything
from tests.office.decisions.record.accounts import account_of

CLOSE = DecidePrivacy(sitting="B1", closed=True, reason="zz")
OPEN = DecidePrivacy(sitting="B1", closed=False, reason="Xong")


def sitting(**settings: object) -> Recorded:
    record = Recorded(**settings)
    record.opened()
    return record


def archived(record: Recorded, folder: Path, part: Part = Part.OPEN) -> tuple[str, verify.Journal]:
    write_record(folder, record_of(account_of(record, part), record.rows, record.boxes))
    told = "".join(one.read_text(encoding="utf-8") for one in folder.iterdir())
    return told, verify.read_journal(folder, [record.rows[-1].digest.hex()])


def test_of_an_open_session_only_personal_words_are_withheld(tmp_path: Path) -> None:
    record = everything()
    record.ask("A5", CallSecretary(text="Tôi thấy mệt"))
    record.ask(CHAIR, SendMessage(text="Mời lên gặp riêng", to=("A5",)))
    private = ("Nằm viện", "Máy tính bảng hỏng", "Tôi thấy mệt", "gặp riêng")
    told, found = archived(record, tmp_path)
    assert [words for words in private if words in told] == []
    assert set(found.withheld) == {
        "AttendanceRecorded",
        "CorrectionEntered",
        "CallMade",
        "MessageSent",
    }
    assert found.read["AttendanceRecorded"]  # of those present, without a reason
    assert sum(vote.recounted for vote in found.votes.values()) == 5
    assert f"extracts outside the chain: {found.extracts[0]}" in verify.report(found, [])
    told, found = archived(record, tmp_path, Part.WHOLE)
    assert (all(words in told for words in private), found.withheld) == (True, {})


def test_an_extract_cannot_change_a_result_or_stand_for_a_ballot(tmp_path: Path) -> None:
    archived(everything(), tmp_path)
    file = tmp_path / "journal.jsonl"
    lines = list(map(json.loads, file.read_bytes().splitlines()))
    corrected = next(line for line in lines if "extract" in line)
    ballot = next(line for line in lines if line["name"] == "BallotCast")
    sealed = sha256(bytes.fromhex(ballot["salt"]) + ballot["body"].encode()).hexdigest()
    bare = {key: value for key, value in ballot.items() if key not in ("body", "salt")}
    for forged in (
        corrected | {"extract": corrected["extract"].replace("abstain", "for")},
        bare | {"sealed": sealed, "extract": ballot["body"]},
    ):
        changed = (forged if line["number"] == forged["number"] else line for line in lines)
        file.write_text("\n".join(map(json.dumps, changed)), encoding="utf-8")
        with pytest.raises(verify.Misfit):
            verify.read_journal(tmp_path, [])


def test_what_is_prepared_in_public_for_a_closed_sitting_is_withheld(tmp_path: Path) -> None:
    record = sitting()
    planned = PlanElection(title="Bầu", posts=(Post(id="ct", name="Chủ tịch"),))
    election = record.ask(CLERK, planned)
    record.ask(CLERK, Nominate(election=election, post="ct", name="zz", by="Chủ tịch HĐND"))
    vote = record.ask(CLERK, PrepareVote(title="zz"))
    record.ask(CHAIR, CLOSE, OpenVote(vote=vote))
    record.pressed(vote)
    record.over(vote)
    record.ask(CHAIR, OPEN)
    told, found = archived(record, tmp_path)
    assert ("zz" in told, found.votes, found.withheld["ResultDeclared"]) == (False, {}, 1)
    lines = map(json.loads, (tmp_path / "journal.jsonl").read_bytes().splitlines())
    assert not any("salt" in one for one in lines if "sealed" in one)
    told, found = archived(record, tmp_path, Part.WHOLE)
    assert ("zz" in told, found.votes[vote].stage) == (True, "declared")


def test_a_vote_held_in_public_is_recounted_wherever_it_was_prepared(tmp_path: Path) -> None:
    record = sitting()
    record.ask(CHAIR, CLOSE)
    vote = record.ask(CLERK, PrepareVote(title="Nghị quyết"))
    record.ask(CHAIR, OPEN, OpenVote(vote=vote))
    record.pressed(vote)
    record.over(vote)
    told, found = archived(record, tmp_path)
    assert ("zz" in told, found.votes[vote].stage) == (False, "declared")


def test_ballots_that_no_screen_shows_are_withheld(tmp_path: Path) -> None:
    record = sitting(show_names_after_declaring=False)
    vote = record.voting()
    record.pressed(vote)
    record.over(vote)
    record.ask(CHAIR, AnnulVote(vote=record.counted(record.secret()), reason="Nhầm"))
    told, found = archived(record, tmp_path)
    assert ("choice" in told, "against" in told, found.votes) == (False, False, {})
    assert found.read["SessionPlanned"] == 1


def test_a_reason_with_an_illness_is_withheld_and_its_votes_are_recounted(tmp_path: Path) -> None:
    record, why = sitting(), "Đại biểu Lương Gia Bảo đi cấp cứu vì đột quỵ nên bấm nhầm"
    votes = []
    for reason in (None, why):
        votes.append(vote := record.ask(CLERK, with_subject(PrepareVote(title="Nghị quyết"))))
        record.ask(CHAIR, OpenVote(vote=vote, repeat_reason=reason))
        record.pressed(vote)
        record.over(vote)
    record.ask(CHAIR, AnnulVote(vote=votes[1], reason=why))
    told, found = archived(record, tmp_path)
    assert "đột quỵ" not in told
    assert (found.withheld["VoteOpened"], found.withheld["VoteAnnulled"]) == (1, 1)
    assert [found.votes[vote].stage for vote in votes] == ["declared", "annulled"]
    assert all(vote.recounted for vote in found.votes.values())
    account = account_of(record)
    assert ("đột quỵ" in str(account), "đột quỵ" in str(masked_account(account))) == (True, False)
    assert why in archived(record, tmp_path, Part.WHOLE)[0]


def test_no_archive_is_made_during_a_vote(tmp_path: Path) -> None:
    record = sitting()
    record.voting()
    with pytest.raises(UserError, match="vote_under_way"):
        archived(record, tmp_path)


def test_the_older_candidate_wins_a_tie_without_birth_dates() -> None:
    lines = tuple(
        SheetLine(name=name, part="ct", born=born)
        for name, born in (("An", "1975-03-01"), ("Bình", "1968-12-30"))
    )
    parts = (SheetPart(id="ct", name="Chủ tịch", seats=1),)
    record = sitting()
    record.ask(CLERK, PrepareVote(title="Bầu"))
    sheet = Sheet(kind=SheetKind.ELECTION, lines=lines, parts=parts, tie="older")
    extract = _extract(replace(decode_event(record.rows[-1].body), sheet=sheet))
    vote = verify.Vote(json.loads(extract), None)
    vote.base = 85
    assert [vote.standing([50, 50], line) for line in (0, 1)] == ["outvoted", "elected"]
    assert not any(line.born in extract for line in lines)

"""An SQLite record that goes back is repaired or held, and Health and the minutes say so."""

import json
import shutil
from contextlib import closing

import pytest

from db.box_keys import KeyFolder
from db.engine import LIVE_FILE
from hub.journal_repair import sessions_to_repair
from hub.journal_tail import (
    FOLDER,
    SavedTail,
    read_tail,
    tail_file,
    write_tail,
)
from hub.meeting.base import SECOND
from hub.meeting.kinds import Form, VoteStage
from hub.meeting.personnel.sheet_ballots import DropSheet
from hub.meeting.personnel.sheet_setup import PrepareRating
from hub.meeting.personnel.sheets import SheetLine
from hub.meeting.votes.losses import AcceptLoss
from hub.record.backups import list_backups
from hub.record.folder import boxes_of
from hub.record.replay import VerificationError
from hub.record.restore import install_record, stage
from office.administration.admin.health.installation import Installation
from office.administration.admin.health.runner import run_checks
from office.decisions.record.archive import verify
from office.decisions.record.archive.record import record_in, write_record
from tests.hub.lost_votes_helpers import EARLY, LATE, Sitting
from tests.hub.meeting.sentences import CHAIR
from tests.hub.verifiable.council import PRESENT
from tests.nghitruong.cli.typed import asked, done
from tests.support.failures import expects_error

LOSS = expects_error("the journal lost events")
RATED = (SheetLine(name="Lê Văn An", posts="Chủ tịch UBND"),)
DAY = 24 * 3600 * SECOND


def health(hub, later=0):
    settings = hub.doors.settings
    with closing(Installation(settings, hub.clock.now() + later, "en", running=False)) as checked:
        findings = run_checks(checked, ["journal"])["journal"]
    return [(finding.status.value, finding.code) for finding in findings]


@pytest.fixture
def sitting(hub):
    return Sitting(hub, members=())


@LOSS
def test_a_declared_result_is_put_back_at_the_start(sitting, hub):
    sitting.begin().vote_for(EARLY).copy().vote_for(LATE).closed().declared()
    result = sitting.vote.result
    sitting.go_back()
    assert ("problem", "journal_behind") in health(hub)
    assert sessions_to_repair(hub.engine, hub.data, hub.clock.now()) == [sitting.number]
    assert sitting.restart().vote.result == result
    assert len(sitting.restart().meeting.losses) == 1
    assert health(hub, 2 * DAY) == [("warning", "journal_lost")]
    assert health(hub, 31 * DAY) == [("ok", "journal_ok")]
    sitting.ask(CHAIR, AcceptLoss(number=sitting.meeting.losses[0].number))
    assert "The vote “Ngân sách” was restored. Whether anything else" in sitting.minutes()
    assert "the chair took note of the loss of data and decided to go on" in sitting.minutes()


@LOSS
def test_a_result_that_cannot_be_put_back_is_named_in_the_minutes(sitting, hub):
    sitting.begin().vote_for(EARLY).copy()
    earlier = sitting._standing
    sitting.vote_for(LATE).closed().declared().go_back()
    sitting._standing = earlier
    sitting.vote_for(PRESENT[-1:]).restart()
    assert sitting.vote.interrupted_at is not None
    sitting.ask(CHAIR, AcceptLoss(number=sitting.meeting.losses[0].number))
    assert sitting.vote.stage is VoteStage.ANNULLED
    assert "its declared result, adopted, was lost; 40 ballots were lost." in sitting.minutes()
    assert ("problem", "journal_lost") in health(hub)


@LOSS
@pytest.mark.parametrize("harm", ["short", "altered"])
def test_a_tail_that_does_not_fit_leaves_the_loss_unknown(sitting, hub, harm):
    sitting.begin().vote_for(EARLY).copy().vote_for(LATE).closed().declared().go_back()
    file = tail_file(hub.data, sitting.number)
    header, rows = read_tail(file)
    altered = [*rows[:-5], rows[-5]._replace(body=b"{}"), *rows[-4:]]
    write_tail(file, SavedTail(header, rows[-1:] if harm == "short" else altered))
    assert len(sitting.restart().vote.ballots) == len(EARLY)
    assert sitting.vote.interrupted_at is not None
    assert "it is unknown whether ballots were lost" in sitting.minutes()


def secret(sitting):
    sitting.begin(Form.SECRET).vote_for(EARLY).copy().vote_for(LATE)
    return lambda: sitting.closed().settled()


def rating(sitting):
    sitting.chosen(PRESENT[:3])
    rated = PrepareRating(title="Tín nhiệm", form=Form.SECRET, persons=RATED, seconds=900)
    sitting.opened(rated)
    sheet = DropSheet(vote=sitting.vote_id, marks="h")
    sitting.ask_all((who, sheet) for who in EARLY).copy().ask_all((who, sheet) for who in LATE)
    return lambda: sitting.closed().settled()


def verifiable(sitting):
    sitting.chosen(PRESENT[:3]).sealed().enrolled().opened()
    sitting.cast(people=PRESENT[:5]).copy().cast(people=PRESENT[5:8])
    return lambda: sitting.closed().counted()


@LOSS
@pytest.mark.parametrize("is_counted", [False, True])
@pytest.mark.parametrize("fill", [secret, rating, verifiable])
def test_a_box_that_lost_ballots_is_annulled_and_emptied(sitting, hub, fill, is_counted):
    count = fill(sitting)
    if is_counted:
        count()
    assert sitting.go_back().restart().vote.box_lost
    assert sitting.ballots == [b""] * len(sitting.ballots)
    assert sitting.stored_ballots() == len(sitting.ballots)
    assert KeyFolder(hub.data / "keys").names() == set()
    assert "because its secret box might have lacked ballots" in sitting.minutes()


@LOSS
@pytest.mark.parametrize("fill", [secret, rating, verifiable])
def test_a_declared_secret_result_is_restored_and_said_not_to_be_recounted(sitting, hub, fill):
    declared = fill(sitting)().declared().vote
    restored = sitting.go_back().restart().vote
    assert (restored.result, restored.sheet_result) == (declared.result, declared.sheet_result)
    assert sitting.verified().archived == (restored.id,)
    assert "its secret ballots can no longer be recounted" in sitting.minutes()
    write_record(hub.data, record_in(hub.doors.settings, sitting.account()))
    assert not verify.read_journal(hub.data, []).votes[restored.id].recounted


@LOSS
def test_going_back_twice_keeps_the_first_loss_in_health(sitting, hub):
    secret(sitting)
    sitting.go_back().restart().ask(CHAIR, AcceptLoss(number=sitting.meeting.losses[0].number))
    sitting.begin(Form.SECRET).vote_for(LATE).closed().settled().declared().go_back().restart()
    installation = Installation(hub.doors.settings, hub.clock.now(), "en", running=False)
    with closing(installation):
        findings = run_checks(installation, ["journal"])["journal"]
    losses = [finding.values for finding in findings if finding.code == "journal_lost"]
    counts = [(loss["ballots_lost"], loss["not_recountable"]) for loss in losses]
    assert counts == [(0, 1), (len(LATE), 0)]
    assert f"Ballots lost: at least {len(LATE)}." in sitting.minutes()
    assert "The vote “Ngân sách”: still annulled." in sitting.minutes()


@LOSS
def test_verify_and_backup_fail_until_the_hub_has_recorded_the_loss(sitting, hub, tmp_path_factory):
    sitting.begin().copy().vote_for(EARLY).closed().declared().go_back()
    folder = tmp_path_factory.mktemp("backups")
    for command in (["verify"], ["backup", folder]):
        answer = asked(*command, "--data", hub.data)
        assert (answer.returncode, "no longer holds it" in answer.stderr) == (2, True)
    assert len(list_backups(folder)) == 1
    sitting.restart()
    done(asked("verify", "--data", hub.data))


def test_an_empty_box_without_a_recorded_loss_still_fails_both_checks(sitting, hub):
    secret(sitting)().declared()
    write_record(hub.data, record_in(hub.doors.settings, sitting.account()))
    counts = json.loads((hub.data / "counts.json").read_text())
    counts["votes"][sitting.vote_id]["box"] = []
    (hub.data / "counts.json").write_text(json.dumps(counts))
    with pytest.raises(verify.Misfit, match="differs from the box"):
        verify.read_journal(hub.data, [])
    with hub.engine.begin() as connection:
        connection.exec_driver_sql("DELETE FROM counted_ballot")
        assert boxes_of(connection, sitting.number) == {}
    with pytest.raises(VerificationError, match="box"):
        sitting.verified()


def test_an_ordered_restore_raises_no_alarm(sitting, hub, tmp_path_factory):
    backup, staged = tmp_path_factory.mktemp("backup"), tmp_path_factory.mktemp("staged")
    sitting.begin().vote_for(EARLY).copy().vote_for(LATE).restart()
    shutil.copy(hub.data / "copy", backup / LIVE_FILE)
    hub.engine.dispose()
    stage(backup, staged)
    install_record(staged, backup, hub.data)
    assert health(hub) == [("unused", "journal_no_tails")]
    assert sessions_to_repair(hub.engine, hub.data, hub.clock.now()) == []
    assert (sitting.restart().meeting.losses, len(sitting.vote.ballots)) == ((), len(EARLY))
    assert health(hub) == [("ok", "journal_ok")]


def test_a_missing_tail_only_warns_for_a_day(sitting, hub):
    sitting.begin().copy().vote_for(EARLY).go_back()
    shutil.rmtree(hub.data / FOLDER)
    assert sitting.restart().meeting.losses == ()
    assert health(hub) == [("warning", "journal_unchecked")]
    assert health(hub, 2 * DAY) == [("ok", "journal_ok")]


@expects_error("lost the whole session")
def test_a_session_that_is_gone_whole_is_reported_and_not_brought_back(sitting, hub):
    sitting.restart()
    with hub.engine.begin() as connection:
        connection.exec_driver_sql("DELETE FROM event")
    assert sessions_to_repair(hub.engine, hub.data, hub.clock.now()) == []
    assert health(hub) == [("problem", "journal_session_lost")]


def test_an_old_tail_shrinks_to_its_head(sitting, hub):
    sitting.restart().begin().vote_for(EARLY).restart()
    sessions_to_repair(hub.engine, hub.data, hub.clock.now() + 8 * DAY)
    [row] = read_tail(tail_file(hub.data, sitting.number)).rows
    assert row.number == sitting.meeting.number

"""A verifiable vote is proven from its journal and its ballots, and each forgery is named."""

import json
import shutil
import sqlite3
from base64 import b64encode
from binascii import hexlify
from contextlib import closing

import pytest
from msgspec.structs import replace

from db import journal
from db.engine import LIVE_FILE
from hub.errors import UserError
from hub.record.encrypted import ballot_problem
from hub.record.proof import verify_journal
from hub.record.replay import VerificationError
from hub.verifiable import group
from hub.verifiable.record import record_of
from office.decisions.record.archive import verify
from office.decisions.record.archive.record import JournalWithBoxes, write_record
from tests.hub.record.boxed import Boxed
from tests.hub.record.records import everything, saying, written
from tests.hub.served import a_hub
from tests.hub.verifiable.council import MEMBERS, PRESENT
from tests.nghitruong.cli.typed import asked, done, stopped

FIRST = "WHERE tracker = (SELECT min(tracker) FROM encrypted_ballot)"
FALSE_PROOF = "CAST(substr(ballot, 1, length(ballot) - 32) || zeroblob(32) AS BLOB)"


@pytest.fixture(scope="module")
def held(tmp_path_factory):
    with a_hub(tmp_path_factory.mktemp("held")) as hub:
        yield Boxed(hub).eventful()


def altered(held, folder, script):
    shutil.copytree(held.hub.data, folder, dirs_exist_ok=True)
    with closing(sqlite3.connect(folder / LIVE_FILE)) as database:
        database.executescript(script)
    return folder


def forged(held, name, field, change):
    """Return the journal up to the first such event, which lies; the sealing's nonce stays."""
    rows = held.rows
    row = next(one for one in rows if one.name == name)
    if field == "actor":
        lie = row._replace(actor=change(row.actor))
    else:
        lie = saying(row, **{field: change(json.loads(row.body)[field])})
    chain = journal.Chain(journal.Head(row.number - 1, rows[row.number - 2].digest))
    chain.add(journal.Entry(*lie[:6]))
    return [*rows[: row.number - 1], *chain.rows]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "field", "change", "what"),
    [
        ("SealingBegun", "members", lambda it: [*it[1:], PRESENT[40]], "sealing"),
        ("KeyPledged", "actor", lambda _: PRESENT[40], "sealing"),
        ("KeyDealt", "dealing", lambda it: it | {"proof": "00" * 64}, "sealing"),
        ("KeyConfirmed", "fingerprint", lambda _: "0" * 20, "sealing"),
        ("BallotsIssued", "manifest", lambda it: it.replace("Lê Văn An", "Lê An"), "manifest"),
        ("BallotsIssued", "manifest", lambda _: "{}", "manifest"),
        ("BallotsIssued", "voters", lambda it: it[1:], "manifest"),
        ("BallotsIssued", "voters", lambda it: [*it[1:], PRESENT[79]], "manifest"),
        ("BallotSpoiled", "actor", lambda _: PRESENT[4], "not_open"),
        ("BoxClosed", "trackers", lambda it: it[1:], "box_amount"),
        ("BoxClosed", "trackers", lambda it: [it[1], *it[1:]], "box_amount"),
        ("KeyTurned", "share", lambda it: it | {"factors": it["factors"][::-1]}, "share"),
        ("BoxObjected", "member", lambda _: MEMBERS[0], "not_open"),
        ("SheetsCounted", "lines", lambda it: it[::-1], "box"),
        ("VoteCounted", "against", lambda it: it + 1, "box"),
        ("VoteCounted", "proof", lambda _: "00" * 32, "box"),
    ],
)
def test_a_forged_event_is_named_under_a_fresh_chain(held, name, field, change, what):
    rows, fitting = forged(held, name, field, change), []
    with pytest.raises(VerificationError) as found:
        verify_journal(rows, held.boxes, fitting.append)
    assert (found.value.number, found.value.what, len(fitting) + 1) == (len(rows), what, len(rows))


@pytest.mark.parametrize(
    ("script", "what"),
    [
        ("DELETE FROM encrypted_ballot", "box_amount"),
        (f"DELETE FROM encrypted_ballot {FIRST}", "box_amount"),
        (f"UPDATE encrypted_ballot SET tracker = '0' {FIRST}", "encrypted"),
        (f"UPDATE encrypted_ballot SET ballot = x'' {FIRST}", "encrypted"),
        (f"UPDATE encrypted_ballot SET ballot = 'text' {FIRST}", "encrypted"),
        ("INSERT INTO encrypted_ballot VALUES (1, '2', 'A', 1, x'00')", "stray_box"),
    ],
)
def test_an_altered_box_is_not_even_exported(held, tmp_path, script, what):
    said = stopped(asked("export", "--json", "--data", altered(held, tmp_path, script)))
    assert json.loads(said)["what"] == what


def test_only_verify_takes_the_time_for_each_ballots_proof(held, tmp_path):
    altered(held, tmp_path, f"UPDATE encrypted_ballot SET ballot = {FALSE_PROOF} {FIRST}")
    done(asked("export", "--data", tmp_path))
    assert "encrypted ballots are changed" in stopped(asked("verify", "--data", tmp_path))


def test_the_sums_must_be_those_of_the_ballots(held):
    vote = held.meeting.votes[held.rating]
    other = replace(vote, box=replace(vote.box, sums=vote.box.sums[::-1]))
    assert ballot_problem(other, held.boxes[vote.id].encrypted, thorough=True) == "encrypted"


@pytest.mark.slow
def test_an_export_and_the_address_of_a_record_are_witnesses(held, tmp_path):
    kept = tmp_path / "kept"
    kept.write_text(done(asked("export", "--data", held.hub.data)) + held.vote.box.election)
    said = done(asked("verify", "--data", held.hub.data, "--witness", kept))
    assert ("3 declared votes, all fit" in said, "not there" in said) == (True, False)


@pytest.mark.parametrize("public", [(), ("--public",)])
def test_an_export_has_codes_and_trackers_and_no_way_to_the_ballots(held, public):
    said, box = done(asked("export", "--data", held.hub.data, *public)), held.vote.box
    told = json.loads(said)["votes"][-1]["box"]
    assert (told["code"], told["trackers"]) == (held.code.replace(" ", ""), list(box.trackers))
    assert (told["issued"], told["unissued"], told["exchanged"]) == (78, 2, 1)
    assert told["without_ballot"] == ([] if public else list(PRESENT[78:]))
    assert ("SealingRejected" in said) == (not public)
    assert not any(it in said for it in (box.election, *box.sums, *box.shares[MEMBERS[0]].factors))


def test_the_command_line_writes_the_public_record(held):
    export = ("export", "--data", held.hub.data, "--vote")
    assert done(asked(*export, held.vote_id)).encode() == held.record
    assert f"{held.rating} (Lấy phiếu tín nhiệm)" in stopped(asked(*export, "1"))


@pytest.mark.slow
def test_a_missing_libsodium_is_named_and_other_sessions_need_none(held, monkeypatch, tmp_path):
    monkeypatch.setattr(group, "LIBRARIES", ("libnothing.so.0",))
    group.sodium.cache_clear()
    papers = ((name, "1", "--out", tmp_path / name) for name in ("minutes", "archive"))
    for command in (("verify",), ("export",), ("backup", tmp_path), *papers):
        assert "libsodium23" in stopped(asked(*command, "--data", held.hub.data))
    plain = everything()
    assert verify_journal(plain.rows, plain.boxes, thorough=True).declared


@pytest.mark.slow
@pytest.mark.usefixtures("bundled")
def test_an_archive_has_no_ballots_and_its_restored_session_says_so(held, tmp_path):
    out, data = tmp_path / "archive", tmp_path / "data"
    assert asked("archive", "1", "--data", held.hub.data, "--out", out, "--whole").returncode == 0
    said = verify.report(verify.read_journal(out, []), [])
    assert ("results recounted: 1" in said, "not recounted: 2" in said) == (True, True)
    files = b"".join(one.read_bytes() for one in out.rglob("*.json*"))
    assert held.vote.box.trackers[0].encode() in files
    assert not any(it in files for it in (b64encode(held.ballots[0]), hexlify(held.ballots[0])))
    done(asked("restore", out, "--data", data))
    absent = f"vote {held.rating}, {held.vote_id}: the secret ballots are not there"
    assert absent in done(asked("verify", "--data", data))
    assert "not there" in stopped(asked("export", "--data", data, "--vote", held.vote_id))
    with pytest.raises(UserError, match="box_no_record"):
        record_of(held.vote, [b""] * 72)


@pytest.mark.parametrize(
    ("name", "lie"), [("BoxClosed", {"trackers": []}), ("VoteCounted", {"against": 0})]
)
def test_the_archives_checker_sets_a_count_against_the_trackers(held, tmp_path, name, lie):
    rows = written(saying(row, **lie) if row.name == name else row for row in held.rows)
    write_record(tmp_path, JournalWithBoxes(rows, {}, held.meeting))
    with pytest.raises(verify.Misfit, match="differs from the box"):
        verify.read_journal(tmp_path, [])

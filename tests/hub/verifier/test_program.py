"""verify.mjs on real records: as the hub gives them, altered, damaged and saved anew."""

import json
import re
from base64 import b64encode
from contextlib import nullcontext
from functools import reduce
from operator import getitem
from pathlib import Path
from types import SimpleNamespace

import msgspec
import pytest

from hub.catalogue import text
from hub.meeting.verifiable.hashes import box_digest, grouped
from tests.hub.meeting.personnel.ratings import prepared_under_repealed_rule
from tests.hub.served import a_hub
from tests.hub.verifiable.council import MEMBERS, PRESENT, Council
from tests.hub.verifier import votes
from tests.hub.verifier.votes import PROGRAM, SOME, ballot_of, node, reports_on

pytestmark = pytest.mark.no_cover
GENERATOR = "e2f2ae0a6abc4e71a884a961c500515f58e30b6aa582dd8db6a65945e08d2d76"
ORDER = 2**252 + 27742317777372353535851937790883648493
MEMBER = "manifest.committee.members"


@pytest.fixture(scope="module")
def vote(tmp_path_factory):
    with a_hub(tmp_path_factory.mktemp("hub")) as hub:
        council = Council(hub).sealed().enrolled().opened().cast(people=SOME)
        early = {"open": json.loads(council.record), "closed": json.loads(council.closed().record)}
        third = json.loads(msgspec.json.encode(council.turn(MEMBERS[2]).share))
        record = json.loads(council.counted().declared().record)
        yield SimpleNamespace(council=council, record=record, third=third, **early)


@pytest.fixture
def run(tmp_path):
    def ran(record, *options):
        (tmp_path / "hồ sơ.json").write_text(json.dumps(record))
        return node(PROGRAM, tmp_path / "hồ sơ.json", *options)

    return ran


def altered(record, path, change):
    """Return a copy with another value, or a function of the old one, at a dotted path."""
    if path.startswith("manifest."):
        manifest = altered(json.loads(record["manifest"]), path.partition(".")[2], change)
        return record | {"manifest": json.dumps(manifest, ensure_ascii=False, separators=",:")}
    copy = json.loads(json.dumps(record))
    *way, last = (int(key) if key.isdecimal() else key for key in path.split("."))
    holder = reduce(getitem, way, copy)
    holder[last] = change(holder[last]) if callable(change) else change
    return copy


def assert_invalid(record, cases):
    reports = reports_on({name: altered(record, *case[:2]) for name, case in cases.items()})
    found = {name: (report["verdict"], report["why"]) for name, report in reports.items()}
    assert found == {name: ("invalid", case[2]) for name, case in cases.items()}
    assert not any("counts" in report for report in reports.values())


ALTERED = {
    "ballot removed": ("ballots", lambda it: it[1:], "bad_trackers"),
    "ballot doubled": ("ballots", lambda it: [it[0], *it], "doubled"),
    "ballot changed": ("ballots.0", lambda it: it[:520] + "A" * 8 + it[528:], "bad_ballot"),
    "ballot cut": ("ballots.0", lambda it: it[:400], "bad_ballot"),
    "no base64": ("ballots.0", "?", "bad_ballot"),
    "tracker": ("trackers.0", "0" * 20, "bad_trackers"),
    "digest": ("digest", "0" * 64, "bad_digest"),
    "counts": ("counts", [5, 2, 1], "bad_counts"),
    "counts as text": ("counts.0", "6", "bad_field"),
    "counts too early": ("stage", "closed", "bad_field"),
    "stage": ("stage", "constructor", "bad_field"),
    "manifest": ("manifest", "null", "bad_field"),
    "title": ("manifest.title", "Nghị quyết khác", "bad_ballot"),
    "roll longer": ("manifest.roll", lambda it: sorted([*it, GENERATOR]), "bad_ballot"),
    "roll doubled": ("manifest.roll", lambda it: [it[0], *it], "bad_roll"),
    "roll unsorted": ("manifest.roll", lambda it: it[::-1], "bad_roll"),
    "roll with the identity": ("manifest.roll.0", "0" * 64, "bad_roll"),
    "two choices allowed": ("manifest.rows.0.allowed", [1, 2], "bad_rows"),
    "a choice without weight": ("manifest.rows.0.weights.0", 0, "bad_rows"),
    "choices exchanged": ("manifest.columns", lambda it: it[::-1], "bad_rows"),
    "dealing": (f"{MEMBER}.1.dealing.commitments.1", GENERATOR, "bad_dealing"),
    "member renamed": (f"{MEMBER}.0.name", "Người khác", "bad_dealing"),
    "committee of one": (MEMBER, lambda it: it[:1], "bad_committee"),
    "share changed": ("shares.0.factors.0", GENERATOR, "bad_shares"),
    "share doubled": ("shares", lambda it: [it[0], it[0]], "bad_shares"),
    "share of another": ("shares.0.member", 3, "bad_shares"),
    "share of nothing": ("shares.0", None, "bad_shares"),
}


@pytest.mark.slow
def test_an_altered_record_is_invalid_for_its_own_reason(vote):
    assert altered(vote.record, "manifest.title", lambda it: it) == vote.record
    assert_invalid(vote.record, ALTERED)


@pytest.mark.slow
def test_ballots_that_only_a_voter_could_make_are_refused(vote):
    def box(*ballots):
        return "ballots", [b64encode(it).decode() for it in ballots]

    council, (one, other), seed = vote.council, SOME[:2], b"s" * 32
    sound = ballot_of(council, one, "100", seed)
    unreduced = (int.from_bytes(sound[-32:], "little") + ORDER).to_bytes(32, "little")
    cases = {
        "two choices": (*box(ballot_of(council, one, "110")), "bad_ballot"),
        "left over": (*box(sound + bytes(32)), "bad_ballot"),
        "scalar too large": (*box(sound[:-32] + unreduced), "bad_ballot"),
        "votes twice": (*box(sound, ballot_of(council, one, "010")), "doubled"),
        "same ciphertexts": (*box(sound, ballot_of(council, other, "100", seed)), "doubled"),
    }
    assert_invalid(vote.record, cases)


@pytest.mark.slow
def test_a_box_stuffed_with_fitting_codes_does_not_fit_the_shares(vote):
    _, tracker, ballot = votes.spoiled(vote.council, "100")
    trackers = sorted([*vote.record["trackers"], tracker.replace(" ", "")])
    digest = box_digest(bytes.fromhex(vote.council.vote.box.election), trackers).hex()
    record = vote.record | {"trackers": trackers, "digest": digest, "counts": [7, 1, 1]}
    stuffed = "ballots", lambda it: [*it, b64encode(ballot).decode()], "bad_shares"
    assert_invalid(record, {"stuffed": stuffed})


@pytest.mark.slow
def test_one_false_share_among_three_is_ignored(vote):
    three = altered(vote.record, "shares", lambda it: [*it, vote.third])
    reports = reports_on({n: altered(three, f"shares.{n}.factors.0", GENERATOR) for n in range(3)})
    found = [(it["verdict"], it["counts"], it["ignored"]) for it in reports.values()]
    assert found == [("valid", [6, 1, 1], 1)] * 3


@pytest.mark.slow
def test_a_record_saved_by_another_program_is_valid(vote):
    saved = json.dumps(vote.record, indent=4, ensure_ascii=False, sort_keys=True)
    files = {
        mark + encoding: (mark + saved.replace("\n", "\r\n")).encode(encoding)
        for encoding in ("utf-8", "utf-16-le", "utf-16-be")
        for mark in ("", "\ufeff")
    }
    assert [report["verdict"] for report in reports_on(files).values()] == ["valid"] * 6


def test_a_damaged_file_is_not_called_a_forgery(vote):
    whole = vote.council.record
    files = {
        "empty": b"",
        "cut_off": whole[: whole.index("ỏ".encode()) + 1],
        "html": b"\n<!doctype html><title>Wi-Fi</title>",
        "no_text": b"PK\x03\x04\xff\xfe",
        "no_record": {"name": "package"},
        "refusal": {"reason": "box_no_record"},
        "other_format": vote.record | {"format": "ngt2"},
    }
    found = [(report["verdict"], report["why"]) for report in reports_on(files).values()]
    assert found == [("unreadable", why) for why in files]


@pytest.mark.slow
def test_it_prints_the_result_and_the_codes_of_the_wall(vote, run):
    part = vote.council.part
    box, fingerprint = grouped(part["vote"]["code"]), grouped(part["sealing"]["fingerprint"])
    typed = grouped(vote.record["trackers"][0]).lower().replace("0", "o").replace("1", "l")
    ran = run(vote.record, "--tracker", typed, "--box", box, "--fingerprint", fingerprint)
    assert (ran.returncode, ran.stdout.count("có trong hồ sơ")) == (0, 3)
    lines = {line.strip() for line in ran.stdout.splitlines()}
    assert {f"Mã hòm phiếu: {box}", f"Mã niêm phong: {fingerprint}", "6  Tán thành"} <= lines
    assert {"Phiếu phát ra: 80", "Phiếu thu về: 8", text("vi", "words.unreviewed")} <= lines


@pytest.mark.slow
def test_each_verdict_has_its_words_and_its_exit_code(vote, run):
    verdicts = {
        (1, "THE RECORD IS INVALID"): (vote.record | {"counts": None},),
        (2, "THE RECORD CANNOT BE READ"): ([],),
        (3, "NOT YET DECLARED"): (vote.open, "--tracker", "Z" * 20),
        (4, "THE VOTE WAS ANNULLED"): (vote.open | {"stage": "annulled"},),
        (5, "A CODE DOES NOT MATCH"): (vote.closed, "--tracker", "Z" * 20),
    }
    for wanted, given in verdicts.items():
        ran = run(*given, "--lang", "en")
        assert (ran.returncode, ran.stdout.splitlines()[-1].partition(".")[0]) == wanted
        assert text("en", "words.unreviewed") in ran.stdout


@pytest.mark.slow
@pytest.mark.parametrize("options", [("--tracker", "ABCD"), ("--traker", "A"), ("--lang", "fr")])
def test_a_mistyped_command_gives_no_verdict(vote, run, options):
    ran = run(vote.record, *options)
    assert (ran.returncode, ran.stdout, "--tracker" in ran.stderr) == (64, "", True)


@pytest.mark.slow
def test_a_title_cannot_forge_output(vote, run):
    title = 'x"\r\n\x1b[2J\x9b2J\u202e\u2028' + " \u3164" * 80 + "HỒ SƠ HỢP LỆ"
    lines = run(altered(vote.record, "manifest.title", title)).stdout.splitlines()
    assert lines[2] == r'"x\" [2J 2J HỒ SƠ HỢP LỆ"'
    assert lines[-1].startswith("HỒ SƠ KHÔNG HỢP LỆ")


@pytest.mark.slow
def test_a_record_of_the_first_release_stays_valid():
    assert node(PROGRAM, Path(__file__).with_name("record.json")).returncode == 0


def test_it_imports_only_the_standard_library_and_the_curve():
    imported = re.findall(r'(?:from |import\()"(node:|@noble/curves/|[^"]+)', PROGRAM.read_text())
    assert set(imported) == {"node:", "@noble/curves/"}


# Three ballots of the first kind, two of the second, and an invalid one.
SHEETS = {
    ("election", "line"): ("0 100 1100", "0 001 0010", '    2  "5. Lò Văn Sơn"'),
    ("election", "ballot"): ("0 10 110", "0 00 001", "A ballot may choose 1 to 2 of these"),
    ("rating", "line"): ("0 1000 0100", "0 0001 0010", "    2  Not counted"),
    ("rating", "ballot"): ("0 100 010", "0 001 010", "    5  Confidence"),
    ("confidence", "line"): ("0 100 010", "0 010 001", "    3  No confidence"),
    ("confidence", "ballot"): ("0 10 01", "0 01 01", "    5  No confidence"),
}
ALWAYS = {("election", "line"), ("rating", "ballot"), ("rating", "line")}
LOOSENED = {
    "more allowed": ("manifest.rows.0.allowed", lambda it: [*it, it[-1] + 1], "bad_rows"),
    "no weight": ("manifest.rows.1.weights.0", 0, "bad_rows"),
    "row dropped": ("manifest.rows", lambda it: it[:-1], "bad_rows"),
    "no such column": ("manifest.rows.0.columns.0", 99, "bad_rows"),
    "no such mark": ("manifest.columns.1.mark", "valid", "bad_rows"),
    "another's line": ("manifest.columns.1.line", 1, "bad_rows"),
}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "scope"),
    [it if it in ALWAYS else pytest.param(*it, marks=pytest.mark.long) for it in SHEETS],
)
def test_each_kind_of_sheet_is_recounted(hub, run, kind, scope):
    council = Council(hub, sheet_invalid_scope=scope).sealed().enrolled()
    questions = {"rating": votes.RATING, "confidence": votes.CONFIDENCE}
    # Only in stored confidence ballots does a wrong line spoil the whole.
    with prepared_under_repealed_rule() if scope == "ballot" else nullcontext():
        council.opened(questions.get(kind) or votes.an_election(council))
    first, second, line = SHEETS[kind, scope]
    marked = zip(SOME, [first] * 3 + [second] * 2, strict=False)
    council.ask_all((who, votes.drop(council, ballot_of(council, who, it))) for who, it in marked)
    record = json.loads(council.cast(["invalid"], SOME[-1:]).closed().counted().declared().record)
    ran = run(record, "--lang", "en")
    assert ran.returncode == 0, ran.stdout
    assert {line, "    1  Invalid ballots"} <= set(ran.stdout.splitlines())
    assert_invalid(record, LOOSENED)


@pytest.mark.long
def test_a_full_box_opened_by_the_last_eight_of_fifteen(hub):
    council = Council(hub, members=PRESENT[10:25]).sealed().enrolled().opened().cast().closed()
    report = reports_on({"": council.counted(PRESENT[17:25]).declared().record})[""]
    assert (report["verdict"], report["counts"]) == ("valid", [60, 10, 10])

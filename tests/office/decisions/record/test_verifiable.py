"""What papers, minutes and looks back say of verifiable votes, and what they keep to themselves."""

import json

import pytest

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.verifiable import decryption, encrypted_ballots, key_ceremony
from hub.meeting.verifiable.hashes import grouped
from office.decisions.record.account import Part
from office.decisions.record.annexes.files import makers_of
from office.decisions.record.archive.record import record_of, write_record
from office.decisions.record.drafting.minutes import draft
from office.decisions.record.event_names import key_of_event
from office.decisions.record.replay.secrecy import Secrets
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.record.boxed import Boxed
from tests.hub.verifiable.council import MEMBERS, PRESENT
from tests.office.decisions.record.accounts import account_of
from tests.office.decisions.record.replay.looking import Past
from tests.office.secretariat import ONE
from tests.office.sessions.session.paper.views_helpers import PAPER, printed
from tests.office.text.official.papers import pages_of

pytestmark = pytest.mark.usefixtures("bundled")
NOTICE = "Cách bỏ phiếu này chưa được chuyên gia độc lập thẩm định."
IN_THE_MINUTES = (
    "bỏ phiếu kín có kiểm chứng về",
    "niêm phong không thành vì Nguyễn Văn A12 báo mã niêm phong không khớp",
    "6 đại biểu có mặt không tham gia; 2 đại biểu có mặt không nhận được phiếu",
    f"{NOTICE} Phát ra 78 phiếu, thu về 72 phiếu.",
    "Nguyễn Văn A13 (một phiếu đã vào hòm nay không còn)",
    "Nguyễn Văn A11, Nguyễn Văn A12 đã báo không còn giữ khóa",
)
IN_THE_RECORD = (
    "independent expert",
    "Keys needed to open the box: 2/3",
    "got no ballot: 2 (Nguyễn Văn A79, Nguyễn Văn A80)",
    "Keys turned by: Nguyễn Văn A11, Nguyễn Văn A12",
    "Key wiped or lost: Nguyễn Văn A11, Nguyễn Văn A12",
    "issued: 78",
)


def minutes(council, part=Part.OPEN):
    return "\n".join(line.text for line in draft(account_of(council, part)))


def archived(council, folder, part=Part.OPEN):
    write_record(folder, record_of(account_of(council, part), council.rows, council.boxes))
    return (folder / "journal.jsonl").read_text()


@pytest.mark.slow
def test_minutes_and_press_sheets_tell_all_but_the_records_address(hub):
    council = Boxed(hub).eventful()
    said, account = minutes(council), account_of(council)
    assert [one for one in (*IN_THE_MINUTES, council.code) if one not in said] == []
    assert council.vote.box.election not in repr(account)
    for name in ("kiem-phieu-bao-chi.pdf", "bieu-quyet-bao-chi.pdf"):
        (page,) = (" ".join(one.split()) for one in pages_of(makers_of(account, "vi")[name]()))
        assert (NOTICE in page, council.code in page, "A79" in page) == (True, True, False)
    for name in ("kiem-phieu.csv", "ket-qua-bieu-quyet.csv"):
        assert NOTICE in makers_of(account, "vi")[name]().decode()


@pytest.mark.no_cover
def test_the_clerk_prints_the_counting_record_and_reaches_the_public_one(office):
    council = Boxed(office.hub).eventful()
    office.hub.start()
    for vote in (council.rating, council.vote_id):
        said, box = (
            printed(office, CLERK, "minutes", f"?vote={vote}"),
            council.meeting.votes[vote].box,
        )
        wanted = (
            *IN_THE_RECORD,
            council.part["sealing"]["fingerprint"][:4],
            *map(grouped, box.trackers),
        )
        assert [one for one in wanted if one not in said] == []
    results = printed(office, CLERK, "results")
    assert (results.count("independent expert"), council.code in results) == (2, True)
    clerk, record = office.visitor(CLERK), f"/box/1/record/{box.election}"
    for page in (f"{ONE}/counts", f"{PAPER}/minutes?vote={vote}"):
        assert all(it in clerk.open(page).text for it in (record, f"/verify#1.{box.election}"))
    assert clerk.browser.get(record).content == council.record


def test_shares_of_a_vote_annulled_before_its_count_are_withheld(hub, tmp_path):
    council = Boxed(hub).sealed().enrolled().opened().cast(people=PRESENT[:8]).closed()
    council.ask_all((who, council.turn(who)) for who in MEMBERS[:2]).annulled()
    share = council.vote.box.shares[MEMBERS[0]].factors[0]
    assert share not in archived(council, tmp_path)
    assert share in archived(council, tmp_path, Part.WHOLE)
    undeclared = "Khi bị hủy, lần biểu quyết này chưa có kết quả được công bố."
    assert f"Lý do: nhầm.\n{undeclared}\n{NOTICE}" in minutes(council)


@pytest.mark.slow
def test_a_closed_sitting_keeps_its_box_and_its_sealing(hub, tmp_path):
    council = Boxed(hub).ask(CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự"))
    box = council.eventful().vote.box
    assert "niêm phong" not in minutes(council)
    assert council.code in minutes(council, Part.WHOLE)
    told = archived(council, tmp_path) + repr(account_of(council))
    assert not any(it in told for it in (*box.trackers, *box.shares[MEMBERS[0]].factors))


def test_a_look_back_gives_no_address_of_a_state_secrets_record(hub):
    council = Boxed(hub).ask(CHAIR, StartItem(item="2")).sealed().enrolled().opened()
    council.cast(people=PRESENT[:8]).closed().counted().declared()
    past, election = Past(council), council.vote.box.election
    parts = past.parts(past.last)
    secrets = Secrets(frozenset({"2"}), council.meeting, past.reel.contents)
    assert election in json.dumps(parts)
    assert election not in json.dumps(secrets.redact_parts(parts))


def test_each_event_has_a_name_for_people():
    for event in (*key_ceremony.EVENTS, *encrypted_ballots.EVENTS, *decryption.EVENTS):
        assert key_of_event(event.__name__, "replay.of_sitting").startswith("record.event_")

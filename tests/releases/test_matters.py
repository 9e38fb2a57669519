"""What a release tied together stays so: agenda items, relations of acts, and senders."""

import pytest
from sqlalchemy import select

from office.casework.letters.tables import letters
from office.public.citizen_inbox.tables import items
from office.public.submissions.tables import submissions
from office.sessions.session.agenda import agenda_items
from tests.releases.papers_helpers import council_at, manifest

COMING, QUESTIONING = "Kỳ họp thứ 4 HĐND", "Phiên chất vấn của Thường trực HĐND"
LISTED = "Đã có trong chương trình"
# What the subject's page says of its item, if not the item's title.
PLACED = {
    # Its filed draft has the former layout, so the page asks for it to be filed again.
    "supervision/programme": f"sau khi dự thảo nghị quyết được đưa vào {COMING}",
    "legal_review/standing": f"{LISTED}: Cuộc họp Thường trực HĐND",
    "legal_review/council": f"{LISTED}: {COMING}",
    "written_questions/session": f"{LISTED}: {COMING}",
    "written_questions/meeting": f"{LISTED}: {QUESTIONING}",
    "written_questions/objection": f"{LISTED}: {QUESTIONING}",
}
# These pages only stop offering to add the item.
OFFERS = {"minutes": "Đưa vào kỳ họp sau", "supervision/changes": "Đưa báo cáo vào kỳ họp"}
# The form of a new meeting proposed these, and their subjects' pages do not tell of them.
ONLY_PROPOSED = ("draft_board/decision", "legal_review/proposed")
RELATIONS = {
    "n1": "Được thay thế bởi 21/2023/NQ-HĐND",
    "n3": "Khoản 2 Điều 3: Bị bãi bỏ bởi 11/2024/NQ-HĐND",
    "n9": "Bị tạm ngưng bởi 32/2026/NQ-HĐND",
    "n12": "Khoản 2 Điều 1: Được sửa đổi bởi 56/2026/QĐ-UBND",
}


@pytest.fixture(scope="module")
def office(tmp_path_factory, bundled):
    with council_at("draft", tmp_path_factory.mktemp("released")) as office:
        yield office


def test_each_placed_item_is_on_its_agenda_and_found_from_its_subject(office):
    for entry in manifest()["items"]:
        agenda = {item.id: item.title for item in agenda_items(office.meeting(entry["session"]))}
        assert agenda[entry["item"]] == entry["title"]
        if entry["kind"] in OFFERS:
            assert OFFERS[entry["kind"]] not in office.read(entry["path"])
        elif entry["kind"] not in ONLY_PROPOSED:
            page = office.read(entry["path"])
            assert PLACED.get(entry["kind"], entry["title"][:40]) in page, entry["kind"]


def test_the_librarys_confirmed_relations_are_shown(office):
    for act, relation in RELATIONS.items():
        assert relation in office.read(f"/office/library/{act}")


def test_a_submission_and_its_letter_keep_their_one_sender(office):
    pairs = select(submissions.c.sender, letters.c.writer).select_from(submissions)
    pairs = pairs.join(items, items.c.id == submissions.c.id).join(
        letters, letters.c.id == items.c.letter
    )
    with office.office.connect() as connection:
        [(sender, writer)] = connection.execute(pairs).all()
    assert sender == writer

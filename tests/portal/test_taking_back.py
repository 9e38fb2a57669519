"""What the office takes back or corrects is gone or marked at the next request, cached or not."""

import io
from datetime import timedelta

import pytest
from sqlalchemy import select

from hub.auth.audit import ActingUser
from hub.catalogue import text
from office.casework.letters.reception.tables import days
from office.decisions.record.transcripts import storage
from office.decisions.record.transcripts.queries import Word
from office.kit.derived_columns import empty_text_values
from office.kit.files.content import save_file
from office.papers.outgoing import operations as register
from office.papers.outgoing.scans import _replace_scan
from office.papers.outgoing.tables import outgoing
from office.public.news.sittings import prepare_drafts
from office.public.publishing import editions
from office.public.publishing.editions import count_change
from office.public.publishing.meetings.offers import draft_of, planned_meetings
from office.public.publishing.meetings.public import MEETINGS
from office.public.publishing.papers import FiledVersion
from office.public.publishing.sessions.choices import Choice, keep_choice, proposed_choice
from office.public.publishing.sessions.today import behind
from office.public.publishing.tables import annulled_votes
from office.sessions.documents.operations import add_version, address, issue, move
from office.sessions.documents.redaction.tables import public_copies
from office.sessions.documents.rules import State
from office.sessions.documents.tables import renditions
from tests.hub.auth.hall import CLERK
from tests.hub.meeting.sentences import START
from tests.office.casework.tasks.review import sources
from tests.office.casework.tasks.review.helpers import publish_resolutions
from tests.office.decisions.record.archive.sessions import RESOLUTION
from tests.office.public.news.editing import press, value
from tests.office.public.publishing.published import DOCUMENT, published
from tests.office.sessions.documents.papers import Papers
from tests.portal.outcomes import read

pytestmark = pytest.mark.slow
ACT = "/resolutions/119-nq-hdnd-2025"
A, B = [1, [0, 0, 9, 9]], [2, [0, 0, 9, 9]]


@pytest.fixture
def guest(public):
    """A citizen at a portal whose cached pages never expire."""
    public.rebuilt(lambda: 0)
    return public.guest()


@pytest.fixture
def papers(street):
    return Papers(street.house.office, street.house.doors.settings)


def showing(guest, words: str, *paths: str) -> list[bool]:
    return [words in guest.browser.get(path).text for path in paths]


@pytest.mark.both_databases
def test_a_restricted_or_withdrawn_paper_leaves_every_address(guest, street, papers):
    [paper] = published(street.house, sound=False).documents
    pages = "/sessions/1/documents", "/sessions/1/documents?version=1", "/search?q=to+trinh"
    listing = (*pages, "/data/sessions.json", "/data/sessions/1.json")

    def is_public() -> set[bool]:
        file = guest.browser.get(f"{paper.path}?version=1")
        return {file.status_code == 200, *showing(guest, paper.path, *listing)}

    assert is_public() == {True}
    for people, expected in ((["A5"], False), (None, True)):
        with street.change() as tx:
            address(tx, 1, people)
        assert is_public() == {expected}
    papers.withdraw(paper.id)
    assert is_public() == {False}
    assert showing(guest, DOCUMENT, *listing) == [False] * len(listing)


def test_a_sessions_wrong_scan_keeps_its_place_and_the_right_one_is_ticked(guest, street, papers):
    [wrong], reason = (
        published(street.house, sound=False).documents,
        text("vi", "outgoing.scan_replaced"),
    )
    rendition = papers.rendition(["Bản đúng"])
    with street.change() as tx:
        keep_choice(tx.connection, 1, Choice(documents=frozenset({wrong.id})))
        move(tx, wrong.id, State.WITHDRAWN, reason)
        issue(tx, right := add_version(tx, 1, rendition, reason))
        assert right in proposed_choice(tx.connection, 1, of_a_body=False).documents
        assert behind(tx.connection, tx.now) == [1]
    read(guest, wrong.path, 404)
    assert f"{DOCUMENT}: Tệp đã đăng được gỡ để thay" in read(guest, "/sessions/1/documents")


def test_an_annulled_result_stays_on_record_without_its_figures(guest, street):
    house = street.house
    house.now = max(house.now, START)
    vote = published(house, sound=False).votes[-1]
    with street.change() as tx:
        prepare_drafts(tx.connection, int(vote.at.timestamp() + 86400) * 10**6)
    house.clerk.open(path := "/office/news/1")
    press(house.clerk, path, "approve", confirmed=value(house.clerk, "confirmed"))
    article = guest.browser.get("/news/1", follow_redirects=True).url.path
    places = article, "/sessions/1/votes?version=1", "/feeds/sessions.atom", "/data/votes.csv"
    assert showing(guest, "60/85", *places) == [True] * 4
    with street.change() as tx:
        tx.connection.execute(annulled_votes.insert().values(session=1, vote=vote.id))
        count_change(tx.connection)
    assert showing(guest, "60/85", *places) == [False] * 4
    for words in (RESOLUTION, "Kết quả đã bị hủy"):
        assert showing(guest, words, *places, "/data/sessions.json") == [True] * 5


@pytest.mark.both_databases
def test_a_corrected_speech_loses_its_changed_words_at_once(guest, street):
    house = street.house
    speech = next(it for it in published(house, sound=False).speeches if it.text)
    first, second, *rest = speech.text.split()
    places = speech.path, f"{speech.path}?version=1"
    assert showing(guest, speech.text, *places) == [True, True]
    with storage.rewording(house.office, ActingUser(CLERK, ""), house.now) as connection:
        transcript = storage.find_transcript(connection, 1, speech.id)
        passage, words = next(iter(storage.passages_of(connection, transcript).items()))
        storage.rewrite(connection, passage, [words[0], Word("Zebra", 0, 0), *words[2:]])
        storage.touch(connection, transcript.id, confirmed_at=2**61)
        assert behind(connection, house.now) == [1]
    for words in (" ".join([first, "[…]", *rest]), "đã được đính chính"):
        assert showing(guest, words, *places) == [True, True]
    for words in (f"{first} {second}", "Zebra"):
        assert showing(guest, words, *places, f"/search?q={first}") == [False] * 3


def signed_resolution(street, papers) -> tuple[int, int]:
    """Publish a resolution whose scan is filed as a document. Return its paper and version."""
    sources.resolution(street)
    version = papers.add(["Bản quét"], number="119/NQ-HĐND")
    with street.change() as tx:
        paper = tx.connection.scalar(select(outgoing.c.id))
        scan = tx.connection.scalar(select(renditions.c.source))
        tx.update(outgoing, paper, pdf=scan, by_hand=True)
    publish_resolutions(street)
    return paper, version


def kept(street, content: bytes) -> str:
    house = street.house
    return save_file(house.office, house.doors.settings, io.BytesIO(content), house.now)


def test_a_resolutions_text_and_file_follow_its_signed_paper(guest, street, papers):
    _, version = signed_resolution(street, papers)
    places = ACT, f"{ACT}?version=1", "/search?q=sua+19+tram", f"/data{ACT}.json"
    assert showing(guest, "trong quý II", *places) == [True] * 4
    barred = kept(street, b"%PDF-1.4 barred")
    with street.change() as tx:
        tx.connection.execute(public_copies.insert().values(rendition=1, bars=[A], file=barred))
        tx.touch(public_copies, 1)
    assert showing(guest, "trong quý II", *places) == [False] * 4
    assert guest.browser.get(f"{ACT}/pdf?version=1").content == b"%PDF-1.4 barred"
    papers.withdraw(version)
    read(guest, f"{ACT}/pdf", 404)
    assert "Toàn văn không được đăng" in read(guest, ACT)


def test_a_wrong_scan_goes_at_once_and_the_right_one_comes_after_review(guest, street, papers):
    paper, _ = signed_resolution(street, papers)
    [(wrong,)], right = street.house.rows(outgoing, "pdf"), kept(street, b"%PDF-1.4 right")
    assert guest.browser.get(f"{ACT}/pdf").status_code == 200
    with street.change() as tx:
        _replace_scan(tx, paper, "119/NQ-HĐND", wrong, right)
    read(guest, f"{ACT}/pdf?version=1", 404)
    assert all(words in read(guest, ACT) for words in ("được gỡ để thay", "trong quý II"))
    publish_resolutions(street)
    assert showing(guest, "right", f"{ACT}/pdf", f"{ACT}/pdf?version=1") == [True, True]


def test_a_letter_of_correction_is_named_at_once_and_opens_after_review(guest, street, papers):
    paper, _ = signed_resolution(street, papers)
    places, file = (ACT, f"{ACT}?version=1", "/feeds/resolutions.atom"), kept(street, b"%PDF-1.4 x")
    assert showing(guest, "7/HĐND-VP", *places) == [False] * 3
    with street.change() as tx:
        letter = register.enter(tx, {"series": "letter", "title": "Đính chính"}, CLERK)
        register.issue_as_written(tx, letter, "7/HĐND-VP", street.today)
        tx.update(outgoing, letter, subject=f"erratum:{paper}", pdf=file)
    assert showing(guest, "7/HĐND-VP", *places, "/data/resolutions.json") == [True] * 4
    read(guest, f"{ACT}/pdf?correction=1", 404)
    publish_resolutions(street)
    assert guest.browser.get(f"{ACT}/pdf?correction=1&version=1").content == b"%PDF-1.4 x"
    with street.change() as tx:
        register.annul(tx, letter, "Ghi sai")
    assert showing(guest, "7/HĐND-VP", *places) == [False] * 3
    read(guest, f"{ACT}/pdf?correction=1", 404)


@pytest.mark.both_databases
def test_a_moved_or_cancelled_reception_is_marked(guest, street):
    held = {"day": street.today + timedelta(days=3), "starts": "08:00", "place": "Trụ sở"}
    with street.change() as tx:
        values = empty_text_values(days) | {"cancelled": False, "sequence": 0, "changed_at": 0}
        id = tx.insert(days, **values | held)
        [meeting] = planned_meetings(tx.connection, tx.now)
        editions.publish(tx, MEETINGS, meeting.key, draft_of(meeting))
    places = "/meetings", f"{meeting.path}?version=1", "/feeds/meetings.ics"
    assert showing(guest, "Đã đổi thời gian", *places) == [False] * 3
    with street.change() as tx:
        tx.update(days, id, place="Nhà ông Ba")
    assert showing(guest, "Đã đổi thời gian", *places) == [True] * 3
    assert showing(guest, "Nhà ông Ba", *places) == [False] * 3
    with street.change() as tx:
        tx.update(days, id, cancelled=True)
    assert "STATUS:CANCELLED" in guest.browser.get(places[-1]).text


@pytest.mark.parametrize(
    ("published_file", "bars", "file", "served"),
    [
        ("pdf", [A], "new", "new"),
        ("pdf", [A], None, None),
        ("pdf", [], None, "pdf"),
        ("pdf", [], "cleaned", "cleaned"),
        ("pdf", [], "source", "pdf"),
        ("with A", [A, B], "new", "new"),
        ("with A", [], "pdf", "with A"),
        ("with A", [B], "new", None),
        ("with both", [B], "new", "with both"),
        ("of an earlier release", [A], "new", None),
    ],
)
def test_only_a_copy_that_hides_more_replaces_a_published_file(published_file, bars, file, served):
    paper = FiledVersion(
        id=1, document=1, number=1, source="source", pdf="pdf", file=file, bars=bars, size=1,
        former={"with A": [A], "with both": [A, B]}, is_taken_back=False,
    )  # fmt: skip
    assert paper.in_place_of(published_file) == served

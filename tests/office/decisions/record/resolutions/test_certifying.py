"""Closed sittings, annexes in files of their own, and who signs."""

from datetime import timedelta

import pytest
from msgspec.structs import replace

from hub.auth import accounts
from hub.clock import localtime
from hub.meeting.people import Role
from office.council.roster.operations import begin_term, save_list, update_delegate
from office.council.roster.rules import Delegate, with_role
from office.decisions.record.resolutions.tables import resolutions
from office.kit.changes import change
from office.kit.rights.closed_accounts import refresh_closed_accounts
from office.papers.paperwork.signers import capacity_by_post, certifier
from office.sessions.documents.access import select_versions
from office.sessions.documents.pipeline import erase
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import documents
from tests.hub.auth.hall import THE_HUB
from tests.hub.meeting.sentences import CHAIR
from tests.hub.record.records import Recorded
from tests.office.decisions.record.accounts import account_of
from tests.office.decisions.record.resolutions import council
from tests.office.decisions.record.resolutions.certifying_helpers import SIGNING, printed
from tests.office.decisions.record.resolutions.council import (
    LIST,
    act,
    found,
    page_of,
    settled,
    sheet,
    stages,
)
from tests.office.secretariat import read_pdf

pytestmark = pytest.mark.timeout(240)


@pytest.mark.parametrize(
    ("title", "capacity"),
    [
        ("Bí thư Tỉnh ủy, Chủ tịch HĐND tỉnh", "chair"),
        ("Phó Chủ tịch Thường trực Hội đồng nhân dân tỉnh", "deputy"),
        ("Chủ tịch Hội đồng quản trị", "presiding"),
        ("Nguyên Chủ tịch HĐND tỉnh", "presiding"),
    ],
)
def test_the_capacity_follows_the_post(title, capacity):
    assert capacity_by_post(title) == capacity


def test_the_chair_certifies_even_if_a_vice_chair_presides():
    account = account_of(Recorded())
    member = replace(account.export.people[0], roles=(Role.PRESIDIUM,))
    vice = replace(member, id="vice", title="Phó Chủ tịch HĐND xã")
    chair = replace(member, id="chair", title="Chủ tịch HĐND xã")

    def signs(people, chosen=None, capacity=None):
        signer = certifier(replace(account.export, people=people), "vice", chosen, capacity)
        return signer.person, signer.capacity

    assert signs((vice, chair)) == ("chair", "CHỦ TỊCH")
    assert signs((vice,)) == ("vice", "PHÓ CHỦ TỊCH")
    assert signs((vice, chair), "vice", "deputy") == ("vice", "KT. CHỦ TỊCH\nPHÓ CHỦ TỊCH")


@pytest.mark.slow
def test_a_resolution_is_not_ready_with_a_skipped_number_or_a_signer_who_left(
    office, papers, secretary
):
    assert stages(secretary)["roads"] == "Ready to submit"
    accounts.set_closed(office.hub.doors, CHAIR, True, THE_HUB, office.hub.clock.now())
    refresh_closed_accounts(papers.office, papers.settings)
    assert stages(secretary)["roads"] == "Points to settle: 1"
    assert "has a closed account" in settled(secretary, page_of("roads"))
    assert not act(secretary, "roads", "confirm", reason="Ký tay")
    assert stages(secretary)["roads"] == "Ready to submit"

    council.give_text(secretary, "staff", f"{council.SHORT}\nĐiều 3. Giao UBND thực hiện.")
    assert "skips or repeats at “Điều 3”" in settled(secretary, page_of("staff"))
    assert stages(secretary)["staff"] == "Points to settle: 2"


@pytest.mark.slow
def test_a_resolution_is_not_ready_for_a_chair_whose_post_has_ended(office, papers, secretary):
    now = office.hub.clock.now()
    today, member = localtime(now).date(), Delegate(person=CHAIR, name="Nguyễn Văn An")
    chair, elected = with_role(member, "chair", {}), today - timedelta(days=100)
    with change(papers.office, THE_HUB, now) as tx:
        save_list(tx, begin_term(tx, "XIX", "2026-2031", elected), elected, [chair])
    assert stages(secretary)["roads"] == "Ready to submit"
    with change(papers.office, THE_HUB, now) as tx:
        update_delegate(tx, today, chair, member)
    assert stages(secretary)["roads"] == "Points to settle: 1"
    assert "has left the post" in settled(secretary, page_of("roads"))


@pytest.mark.slow
def test_a_communes_normative_resolution_has_no_heading_and_no_past_date(office, papers):
    session = replace(council.SESSION, council="HĐND xã Kim Liên")
    office.opens(replace(council.planned(), session=session), *council.script())
    secretary = office.visitor("S1")
    settled(secretary)
    council.give_text(secretary, "roads", council.SHORT)
    assert not act(secretary, "roads", "details", effective="01/01/2020")
    assert not act(secretary, "roads", "confirm", reason="Theo đề nghị của UBND")
    assert "by0" in sheet(secretary, "roads")

    assert not act(secretary, "roads", "details", series="normative")
    assert "by0" not in sheet(secretary, "roads")
    assert "may not be retroactive" in secretary.text()
    assert 'value="confirm"' not in secretary.page
    assert "Submit for certification" not in secretary.text()
    assert not act(secretary, "roads", "details", effective="01/01/2099")
    preview = secretary.browser.get(f"{page_of('roads')}/preview").content
    assert "KỲ HỌP THỨ" not in read_pdf(preview)

    assert not act(secretary, "roads", "details", heading="1", signer="A2", capacity="deputy")
    assert stages(secretary)["roads"] == "Points to settle: 1"
    assert "in place of the council's chair" in settled(secretary, page_of("roads"))
    assert not act(secretary, "roads", "confirm", reason="Khuyết Chủ tịch")
    assert council.submit(secretary, "roads") == SIGNING
    paper = council.paper_of(papers, "roads")
    assert "KỲ HỌP THỨ 31" in printed(papers, paper)
    assert secretary.follow(secretary.open(f"/office/signing/{paper.id}")) == page_of("roads")
    assert "Article 32(5)" in secretary.page
    assert "Reason: “Khuyết Chủ tịch”" in secretary.text()
    with papers.change() as tx:  # as a release without the choice stored it
        tx.connection.execute(resolutions.update().values(heading=None))
    assert "by0" in sheet(secretary, "roads")


@pytest.mark.long
def test_a_closed_sitting_is_certified_unseen_and_annexes_are_signed(office, papers, secretary):
    _certifies_unseen(office, papers, secretary)
    _attaches_and_lets_a_deputy_sign(papers, secretary)


def _certifies_unseen(office, papers, secretary):
    settled(secretary)
    assert council.give_text(secretary, "closed", "Điều 1. Xây hầm trú ẩn.").status_code == 303
    assert council.submit(secretary, "closed") == SIGNING
    paper, clerk = council.issue(papers, "closed"), office.visitor("C1")
    assert paper.notation == "01/NQ-HĐND"
    assert "hầm trú ẩn" in printed(papers, paper)
    assert stages(secretary)["closed"] == "Issued"
    assert secretary.follow(secretary.open(f"/office/signing/{paper.id}")) == page_of("closed")
    assert clerk.open(f"/office/outgoing/{paper.id}").status_code == 200
    assert office.visitor("admin").open(f"/office/outgoing/{paper.id}").status_code == 404
    assert "closed" not in stages(clerk)
    for end in ("", "/preview", "/difference", "/source"):
        assert clerk.open(page_of("closed") + end).status_code == 400
    register = "/office/outgoing", f"/office/outgoing/{paper.id}", "/office/library"
    for path in (LIST, "/office", "/office/search?q=phong+thu+ham", *register):
        page = clerk.open(path).text
        assert not any(words in page for words in ("phòng thủ", "trú ẩn", "items/closed")), path
    assert not found(papers, select_versions(documents.c.item == "closed"))


def _attaches_and_lets_a_deputy_sign(papers, secretary):
    for words in ("PHỤ LỤC I\nDANH MỤC ĐƯỜNG\nTuyến ven sông dài 2 km.", "Bảng của tờ trình."):
        papers.add([words], item="roads", kind=Kind.ANNEX)
    annex = min(
        found(papers, select_versions(documents.c.kind == Kind.ANNEX)), key=lambda one: one.id
    )
    assert "proposed, please check" in settled(secretary, page_of("roads"))
    assert act(secretary, "roads", "attach", annex="999")
    assert not act(secretary, "roads", "attach", annex=str(annex.id))
    assert "Tuyến ven sông dài 2 km." in sheet(secretary, "roads").values()
    assert not act(secretary, "roads", "confirm")
    assert "presidium" in act(secretary, "roads", "details", signer="C1")
    assert not act(secretary, "roads", "details", signer="A2", capacity="deputy")
    assert not act(secretary, "roads", "confirm", reason="Khuyết Chủ tịch")
    assert council.submit(secretary, "roads") == SIGNING
    paper = council.paper_of(papers, "roads")
    words = printed(papers, paper)
    assert paper.signer.endswith("A2")
    assert all(one in words for one in ("KT. CHỦ TỊCH", "PHÓ CHỦ TỊCH", "Tuyến ven sông"))
    assert "tờ trình" not in words
    erase(papers.office, papers.settings, annex.rendition)
    assert council.paper_of(papers, "roads").pdf is None

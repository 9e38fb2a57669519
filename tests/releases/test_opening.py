"""Today's code opens what each released version wrote. README.md says how the archives are made."""

from contextlib import closing

import pytest
from starlette.testclient import TestClient

from db.engine import write
from hub.auth import sessions
from hub.auth.service import Door
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from nghitruong.app.asgi import ASGIApplication
from tests.hub.forked import ForkedHub
from tests.hub.meeting.sentences import CHAIR
from tests.hub.served import a_hub, at
from tests.office.public.publishing.council import portal_on
from tests.releases.duties import tick_duties
from tests.releases.opening_helpers import (
    NOW,
    WRITTEN,
    assert_rows_survive,
    assert_shown,
    assert_verifies_as_then,
    opened,
    unpack,
)

FOLDERS = {
    "b858770": ("demo", "secret"),
    "80af6fd7": ("demo", "secret", "verifiable"),
    "0e26858e": ("demo", "secret", "verifiable"),
    "f0fb27ca": ("demo", "secret", "verifiable"),
    "6befadfa": ("demo", "secret", "verifiable"),
    "e35f973cc": ("demo", "secret", "verifiable"),
}

SESSION_PAGES = {
    "/office/sessions/1": "Kỳ họp thứ 3 HĐND tỉnh Hương Giang khóa XIX",
    "/office/sessions/1/people": "Tôn Nữ Hoàng Phương Uyên",
    "/office/sessions/1/minutes": "Biểu quyết thông qua Ban kiểm phiếu",
}
OFFICE_PAGES = {
    "/office/sessions/1/documents": "Về chủ trương đầu tư dự án Đường ven biển",
    "/office/petitions": "KN-0033 · Đề nghị công khai danh sách hộ",
    "/office/tasks": "NV-0001 · Bố trí bác sĩ làm việc thường xuyên",
    "/office/feedback": "Tất cả 439",
    "/office/letters/1": "Trương Công Quyền",  # the writer's name is stored encrypted
    "/office/supervision": "Bảo vệ môi trường tại các cụm công nghiệp",
    "/office/ledger": "Thiếu bác sĩ tại trạm y tế xã",
    "/office/incoming/6": "Số đến 4215",
    "/office/outgoing": "488/HĐND-ĐT",
    "/office/opinions/2": "Nên họp Kỳ họp thứ 4 vào tuần nào?",
    "/office/search?q=cau+treo": "thôn 5 mục ván",
}
PAGES_OF_2027 = {"/office/outgoing": "Sổ văn bản đi năm 2027", "/office/outgoing/7": "487/HĐND-VP"}
UNCHECKED_FILES = {"/office/publishing": "tài liệu cũ chờ kiểm tra"}
PORTAL_PAGES = {
    "/sessions/1": "Biểu quyết thông qua Ban kiểm phiếu",
    "/resolutions/11-2024-nq-hdnd": "Sửa đổi chính sách thu hút bác sĩ",
    "/promises/1-271": "Báo cáo danh sách các chủ đầu tư giải ngân dưới",
    "/delegates": "85 đại biểu Hội đồng nhân dân",
}
PORTAL_OF_2027 = {path.replace("1-271", "1-273"): known for path, known in PORTAL_PAGES.items()}


@pytest.mark.parametrize(
    ("release", "folder"), [(release, it) for release in FOLDERS for it in FOLDERS[release]]
)
def test_every_row_survives_and_verifies_as_it_did_then(release, folder, tmp_path, capsys):
    data = unpack(release, folder, tmp_path)
    assert_rows_survive(data, WRITTEN.get(release, NOW))
    assert_verifies_as_then(data, capsys)


@pytest.mark.parametrize(
    ("release", "office_pages", "portal_pages"),
    [
        ("b858770", SESSION_PAGES, {}),
        ("80af6fd7", SESSION_PAGES | OFFICE_PAGES | UNCHECKED_FILES, PORTAL_PAGES),
        ("0e26858e", SESSION_PAGES | OFFICE_PAGES, PORTAL_PAGES),
        ("f0fb27ca", SESSION_PAGES | OFFICE_PAGES | PAGES_OF_2027, PORTAL_OF_2027),
        ("6befadfa", SESSION_PAGES | OFFICE_PAGES | PAGES_OF_2027, PORTAL_OF_2027),
        ("e35f973cc", SESSION_PAGES | OFFICE_PAGES | PAGES_OF_2027, PORTAL_OF_2027),
    ],
    ids=FOLDERS,
)
def test_pages_show_what_was_stored(release, office_pages, portal_pages, tmp_path, bundled):
    now = WRITTEN.get(release, NOW)
    with opened(unpack(release, "demo", tmp_path), now) as house:
        settings = house.settings
        assert house.site.sessions.schedule().doubtful_roles()["VP01"] == {"clerk"}
        tick_duties(house.engine)
        with write(house.engine) as connection:
            clerk = sessions.create_session(
                connection, settings, "VP01", Door.DESK, at("pc", Door.DESK), now
            )
        app, cookies = ASGIApplication(house, stop=lambda: None), {"nt-desk": clerk.token}
        with closing(TestClient(app, settings.public_origins[0], cookies=cookies)) as client:
            assert_shown(client, office_pages)
        with portal_on(house.site.office, settings, now) as citizen:
            assert_shown(citizen, portal_pages)


@pytest.mark.parametrize("release", ["0e26858e", "f0fb27ca", "6befadfa", "e35f973cc"])
def test_a_released_snapshot_leads_to_the_state_that_its_journal_gives(release, tmp_path):
    data = unpack(release, "demo", tmp_path)
    with opened(data) as house:
        with_snapshot = house.meetings[1].processor.meeting
    (data / "snapshots/session-1").unlink()
    with opened(data) as house:
        assert house.meetings[1].processor.meeting == with_snapshot


@pytest.mark.parametrize("release", FOLDERS)
async def test_ballots_sealed_before_an_upgrade_are_counted_after_it(release, tmp_path, bundled):
    with a_hub(unpack(release, "secret", tmp_path), ForkedHub) as hub:
        async with hub.start().screen(CHAIR, "desk") as desk:
            vote = desk.parts["vote"]["id"]
            await desk.ask(CloseVote(vote=vote))
            await desk.until(lambda parts: parts["vote"]["stage"] == "closed")
            await desk.ask(DeclareResult(vote=vote))
            await desk.until(lambda parts: parts["vote"]["stage"] == "declared")
            tally = desk.parts["vote"]["tally"]
    assert [tally[it] for it in ("in_favour", "against", "abstain", "not_voted")] == [4, 2, 1, 78]

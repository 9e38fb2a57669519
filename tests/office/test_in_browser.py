"""The office's pages in a real browser: desktop and phone, light and dark, both languages."""

import pytest
from playwright.sync_api import Browser, BrowserContext

from hub.auth.audit import AuditAction
from hub.meeting.kinds import SeriesKind
from hub.meeting.votes.amendments import ProposeAmendment
from hub.meeting.votes.series import Part, PrepareSeries
from tests.hub.meeting.askings import questioning_plan
from tests.hub.meeting.sentences import CLERK
from tests.office.in_browser_helpers import LOOKS, context, counting, look_at, signed_in
from tests.office.secretariat import ONE, Secretariat
from tests.office.sessions.session.importing.views_helpers import session_file
from tests.office.sessions.session.paper.sheet_counts_helpers import current, enters, rated
from tests.office.sessions.session.questioning.helpers import answered
from tests.support.browsing import looks

__all__ = ["context"]

pytestmark = [pytest.mark.slow, pytest.mark.timeout(180)]
PAGES = {
    "start": "/office/prepare",
    "today": "/office",
    "search": "/office/search?q=nguyen+van",
    "session": ONE,
    "import": "/office/import",
    "settings": f"{ONE}/settings",
    "people": f"{ONE}/people",
    "person": f"{ONE}/people/A5",
    "seats": f"{ONE}/seats?seat=A01",
    "seats_printed": f"{ONE}/seats/print",
    "details": f"{ONE}/details",
    "desks": "/office/devices",
    "rehearsal": "/office/rehearsal",
    "paper": f"{ONE}/paper",
    "roll": f"{ONE}/paper/roll",
    "ballots": f"{ONE}/paper/ballots?item=3&copies=4",
    "minutes": f"{ONE}/paper/minutes",
    "counts": f"{ONE}/counts",
    "groups": f"{ONE}/groups",
    "groups_suggested": f"{ONE}/groups?suggest",
    "questioning": f"{ONE}/questioning",
    "what_if": f"{ONE}/settings?kind=vote&rule=majority_of_total&total=85&present=80"
    "&for=61&against=10&abstain=9",
    "what_if_wrong": "/office/bodies/council?kind=confidence_rating&base=total&total=47&low=48",
}


# Every run of the tests looks at one page after the other, at each in another look.
@pytest.mark.parametrize("step", [len(LOOKS), pytest.param(1, marks=pytest.mark.soak)])
@pytest.mark.parametrize("which", LOOKS)
def test_every_page_is_fit_to_be_seen(
    context: BrowserContext, office: Secretariat, which: tuple[str, str, str], step: int
) -> None:
    counting(office)
    page = signed_in(context, office, CLERK, *which)
    look = "-".join(which)
    for name, path in list(PAGES.items())[LOOKS.index(which) :: step]:
        page.goto(path, wait_until="load")
        look_at(page, f"{name}-{look}")
    page.goto("/office/import")
    bad = session_file(delegates=[{"id": "A1", "name": "Nguyễn Văn Ái"}] * 2)
    for name, content in (("preview", session_file()), ("preview-wrong", bad)):
        page.goto("/office/import")
        page.set_input_files("#file", {"name": "a.json", "mimeType": "", "buffer": content})
        page.locator(".gold").click()
        page.wait_for_url("**/office/import/*")
        look_at(page, f"{name}-{look}")


def test_a_phone_searches_from_its_tab(context: BrowserContext, office: Secretariat) -> None:
    page = signed_in(context, office.opens(), CLERK, *LOOKS[1])
    page.goto("/office")
    page.click('.tabs-foot [href="/office/search"]')
    page.wait_for_url("**/office/search")  # between two style sheets the field is hidden
    page.fill("#everywhere", "be mac")
    page.keyboard.press("Enter")
    page.click(".hits a")
    page.locator("#sought", has_text="Bế mạc").wait_for()


def entered(office: Secretariat, person: str, low: int) -> None:
    """Let somebody enter a count of a rating of three at the page."""
    path = f"{ONE}/counts/{current(office.meeting())}/sheets"
    enters(office, person, path, **{"confidence-1": str(65 - low), "low-1": str(low)})


@pytest.mark.parametrize(("size", "theme", "language"), looks(LOOKS[1], seldom=LOOKS[:1]))
def test_personnel_ballots_are_counted_and_printed_on_pages_fit_to_be_seen(
    context: BrowserContext, office: Secretariat, size: str, theme: str, language: str
) -> None:
    office.opens(None, *rated())
    vote = current(office.meeting())
    entered(office, CLERK, 45)
    entered(office, "S1", 44)
    page = signed_in(context, office, CLERK, size, theme, language)
    for name, path in {
        "counts-sheets": f"{ONE}/counts",
        "sheet-differs": f"{ONE}/counts/{vote}/sheets",
        "sheet-ballots": f"{ONE}/paper/ballots?vote={vote}&copies=3",
        "sheet-record": f"{ONE}/paper/minutes?vote={vote}",
        "paper-sheets": f"{ONE}/paper",
    }.items():
        page.goto(path, wait_until="load")
        look_at(page, f"{name}-{size}-{theme}-{language}")


@pytest.mark.parametrize(("size", "theme", "language"), looks(LOOKS[0], seldom=LOOKS[1:]))
def test_questioning_and_what_was_voted_in_parts_are_fit_to_be_seen(
    context: BrowserContext, office: Secretariat, size: str, theme: str, language: str
) -> None:
    parts = (Part(title="Mức chi hỗ trợ"), Part(title="Thời hạn thực hiện"))
    issues = PrepareSeries(kind=SeriesKind.ISSUES, title="Từng vấn đề", item="3", parts=parts)
    amendment = ProposeAmendment(item="3", text="Bỏ khoản 2", place="Điều 3", person="A5")
    office.opens(questioning_plan(), *answered(), (CLERK, issues), (CLERK, amendment))
    page = signed_in(context, office, CLERK, size, theme, language)
    for name, path in {
        "questioning": f"{ONE}/questioning",
        "questioning-report": f"{ONE}/questioning/report",
        "series": f"{ONE}/paper/series",
        "programme": f"{ONE}/paper/programme",
    }.items():
        page.goto(path, wait_until="load")
        look_at(page, f"{name}-{size}-{theme}-{language}")


def test_a_clerk_brings_a_session_in_with_mouse_and_keyboard(
    context: BrowserContext, office: Secretariat
) -> None:
    office.opens()
    page = signed_in(context, office, CLERK)
    page.goto("/office/prepare")
    page.click(".more-menu > summary")
    page.locator("main").get_by_role("link", name="Nhập kỳ họp", exact=True).click()
    page.set_input_files("#file", {"name": "k.json", "mimeType": "", "buffer": session_file()})
    page.locator(".gold").focus()
    page.keyboard.press("Enter")
    page.get_by_role("button", name="Lưu kỳ họp").click()
    page.wait_for_url("**/office/sessions/2")
    assert page.get_by_role("heading", level=1).inner_text() == "Kỳ họp thứ 32"


def test_cards_are_downloaded_once_and_everybody_is_ticked_by_one_box(
    context: BrowserContext, office: Secretariat
) -> None:
    office.opens()
    page = signed_in(context, office, CLERK)
    page.goto(f"{ONE}/cards")
    everybody = page.get_by_label("Chọn tất cả")
    boxes = page.locator("input[name=person]")
    assert boxes.count() == page.locator("input[name=person]:checked").count()
    assert everybody.is_checked()
    everybody.uncheck()
    assert page.locator("input[name=person]:checked").count() == 0
    boxes.first.check()
    with page.expect_download() as download:
        page.locator(".gold").dblclick()
    assert download.value.suggested_filename.endswith(".pdf")
    assert len(office.audited(AuditAction.PIN_ISSUED)) == 1
    page.locator("tr:has(:checked) .tag").first.wait_for()


def test_a_sheet_prints_itself_when_it_was_opened_to_be_printed(
    context: BrowserContext, office: Secretariat
) -> None:
    office.opens()
    page = signed_in(context, office, CLERK)
    page.add_init_script("""window.print = () => {
        const html = document.documentElement;
        html.dataset.printed = 1 + Number(html.dataset.printed ?? 0);
    }""")
    page.goto(f"{ONE}/paper")
    page.locator("form[action$='/paper/roll'] button", has_text="In").click()
    page.wait_for_selector("html[data-printed='1']")
    page.goto(f"{ONE}/paper/roll")
    page.get_by_role("button", name="In", exact=True).click()
    page.wait_for_selector("html[data-printed='1']")


def test_two_people_enter_and_confirm_a_count(
    chromium: Browser, context: BrowserContext, office: Secretariat
) -> None:
    counting(office)
    page = signed_in(context, office, CLERK)
    page.goto(f"{ONE}/counts")
    for label, number in {
        "Số phiếu phát ra": "60",
        "Số phiếu thu về": "60",
        "Số phiếu không hợp lệ": "0",
        "Tán thành": "55",
        "Không tán thành": "3",
        "Không biểu quyết": "2",
    }.items():
        page.get_by_label(label, exact=True).fill(number)
    page.get_by_role("button", name="Lưu số liệu").click()
    page.wait_for_selector("text=Chờ người thứ hai xác nhận")
    assert page.get_by_role("button", name="Xác nhận số liệu").count() == 0
    other = chromium.new_context(base_url=office.hub.url)
    second = signed_in(other, office, "C2")
    second.goto(f"{ONE}/counts")
    second.get_by_role("button", name="Xác nhận số liệu").click()
    second.wait_for_selector("text=Đã đóng, chưa công bố")
    look_at(second, "counts-confirmed")
    other.close()

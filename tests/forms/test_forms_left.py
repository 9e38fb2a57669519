"""One person types into every form that links lead to, and signs out. The next presses Back."""

from itertools import batched

import httpx
import pytest

from hub.auth.service import Door
from office.kit.registry import pages
from tests.forms.forms_sent_helpers import council, office_forms
from tests.journeys.conftest import user
from tests.journeys.shared_pc_helpers import IN_STORAGE, SECRET
from tests.pictures.council import CHAIR, CLERK, OTHER_CLERK, SECRETARY
from tests.support.form_walk import crawl
from tests.support.pace import PATIENCE

__all__ = ["council", "user"]
pytestmark = pytest.mark.timeout(1800)

HISTORY = 40  # Chromium keeps 50 pages for a tab
# A browser restores only what a user has edited, so a script must not just set the value.
TYPE_EVERYWHERE = """(text) => {
  for (const fold of document.querySelectorAll("main details")) fold.open = true;
  const fields = [...document.querySelectorAll("textarea, input[type=text], input:not([type])")];
  return fields.filter((field) => {
    if (field.form?.getAttribute("method") !== "post" || field.readOnly) return false;
    field.focus();
    return document.activeElement === field && document.execCommand("insertText", false, text);
  }).length;
}"""
PRESS_SIGN_OUT = """document.querySelector("form[action^='/sign-out']").requestSubmit()"""
# Some pages save while one types. What the hub then draws is shared on purpose.
REFILLED = """(text) => [...document.querySelectorAll("input, textarea")]
  .filter((one) => one.value.includes(text) && !one.defaultValue.includes(text))
  .map((one) => one.name)"""


def forms_of_delegate(council, below):
    cookies = council.cookies(CHAIR, Door.SEAT)
    starts = [page.path for page in pages() if page.get and "{" not in page.path]
    with httpx.Client(base_url=council.url, cookies=cookies, timeout=PATIENCE) as client:
        return list(crawl(client, starts, below))


async def sign_in(council, page, person, door):
    cookies = council.cookies(person, door).items()
    await page.context.add_cookies(
        [{"name": name, "value": value, "url": council.url} for name, value in cookies]
    )


async def type_and_sign_out(user, urls):
    """Type on each page, see that signing out warns of it, and then sign out."""
    page, typed = user.page, []
    for url in urls:
        await page.goto(url)
        if await page.evaluate(TYPE_EVERYWHERE, SECRET):
            typed.append(page.url)
            await page.evaluate(PRESS_SIGN_OUT)
            await page.get_by_role("dialog", name="Còn nội dung chưa gửi").wait_for()
    # Signing out takes its page out of the history, so do it on one more.
    await page.goto(typed[0])
    await page.evaluate(TYPE_EVERYWHERE, SECRET)
    await page.evaluate(PRESS_SIGN_OUT)
    await user.follow("Xóa và đăng xuất")
    return typed


@pytest.mark.parametrize(
    ("below", "least"),
    [
        pytest.param("/office/letters", 2, marks=pytest.mark.slow, id="letters"),
        pytest.param("/my", 4, marks=pytest.mark.slow, id="delegate"),
        pytest.param("/office", 80, marks=pytest.mark.long, id="all"),
    ],
)
async def test_signing_out_warns_of_every_form_and_back_refills_none(council, user, below, least):
    if below == "/my":
        forms, door, first, second = forms_of_delegate(council, below), Door.SEAT, CHAIR, SECRETARY
    else:
        forms, door, first, second = office_forms(council, below), Door.DESK, CLERK, OTHER_CLERK
    urls = list(dict.fromkeys(form.url for form in forms if form.texts))
    page, refilled, typed, visited = user.page, {}, set(), set()
    page.on("dialog", lambda dialog: dialog.accept())  # on leaving typed text
    for batch in batched(urls, HISTORY, strict=False):
        await page.goto("about:blank")
        await sign_in(council, page, first, door)
        typed.update(await type_and_sign_out(user, batch))
        assert SECRET not in await page.evaluate(IN_STORAGE)
        await sign_in(council, page, second, door)
        while page.url != "about:blank":
            visited.add(page.url)
            if names := await page.evaluate(REFILLED, SECRET):
                refilled[page.url] = names
            await page.go_back()
    assert refilled == {}
    assert len(typed & visited) >= least

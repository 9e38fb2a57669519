"""Sends the forms that the demonstration shows a clerk or a citizen, found by following links."""

import json
import re
import secrets
import sqlite3
from collections import Counter
from contextlib import closing, contextmanager
from html import unescape
from urllib.parse import urlsplit

import httpx
import pytest
from msgspec.structs import replace
from sqlalchemy import func, select
from starlette.routing import compile_path
from starlette.testclient import TestClient

from db.journal import event
from hub.auth.service import Door
from hub.web.access import precedence
from office.kit.database.migrate import load_metadata
from office.kit.database.tables import changes
from office.kit.registry import pages
from portal.application import application
from portal.application import pages as portal_pages
from portal.kit.portal import Portal
from tests.form_walk import crawl, forms_on
from tests.journeys.conftest import user
from tests.office.consultations.consulting import Consulting
from tests.office.documents.papers import Papers
from tests.pace import PATIENCE
from tests.pictures.council import CLERK, OTHER_CLERK, Council, prepared, serving

__all__ = ["user"]
pytestmark = pytest.mark.timeout(900)

# These end the walker's sign-in, start processes, or reach other machines.
NOT_SENT = re.compile(
    r"/(sign-out|account|preferences|office/(rehearsal|settings|backups|connections))"
)
NOT_THE_CLERKS = "/office/units/acts"  # the list's selection has this action for readers too
NO_JOBS = """
    UPDATE job SET due_at = NULL;
    CREATE TRIGGER no_new AFTER INSERT ON job BEGIN UPDATE job SET due_at = NULL; END;
"""
# These are closed in this council, or need a citizen's own link, or are for programs.
PORTAL_NOT_SENT = {
    "/ask",
    "/broadcast/seat",
    "/contact/delegate",
    "/feedback/{code}",
    "/feedback/{code}/join",
    "/open311/v2/requests",
    "/open311/v2/requests.{format}",
    "/sent/answer",
    "/subscribe",
    "/subscribe/{token}",
    "/zalo/{token}",
}
# Their scripts move the text into an outbox in the browser, which their modules test.
WITH_OUTBOX = re.compile(r"/office/(feedback/counter|voter-meetings/typing)")
TYPE_AND_SEND = """([position, name]) => new Promise((resolve) => {
  const form = document.forms[position];
  const fields = [...form?.elements ?? []];
  for (const fold of document.querySelectorAll("main details")) {
    if (fields.some((one) => fold.contains(one))) fold.open = true;
  }
  const field = fields.find((one) => one.name === name && one.offsetParent);
  if (!field) return resolve("hidden");
  field.value = "12";
  field.dispatchEvent(new Event("input", { bubbles: true }));
  form.noValidate = true;
  navigation.onnavigate = (event) => { event.preventDefault(); resolve("leaves"); };
  new MutationObserver(() => {
    const isTold = /đăng nhập lại|phiên đăng nhập rồi/i.test(document.body.innerText);
    if (isTold) resolve(field.value === "12" ? "kept" : "lost");
  }).observe(document.body, { subtree: true, childList: true, attributes: true });
  setTimeout(() => resolve("says nothing"), 10_000);
  const buttons = fields.filter((one) => one.type === "submit");
  form.requestSubmit(buttons.find((one) => one.matches(".gold")) ?? buttons[0]);
})"""
UNDECLARED_LIMITS = {"textarea": 21_000, "input": 1_200}


@pytest.fixture  # one for each test, since a walk turns switches off
def council(tmp_path_factory, bundled):
    made = Council(tmp_path_factory.mktemp("forms") / "data", lambda *told: prepared(*told)[1])
    with closing(sqlite3.connect(made.house.site.office.url.database)) as database:
        database.executescript(NO_JOBS)  # a worker would take the processor, and change pages
    with serving(made):
        yield made


@contextmanager
def signed_in(council, person):
    cookies = council.cookies(person, Door.DESK) if person else {}
    headers = {"origin": council.url}
    with httpx.Client(
        base_url=council.url, cookies=cookies, headers=headers, timeout=PATIENCE
    ) as client:
        yield client


def office_forms(council, below):
    routes = (page.path.replace("{session}", str(council.number)) for page in pages() if page.get)
    with signed_in(council, CLERK) as clerk:
        found = crawl(clerk, [path for path in routes if "{" not in path], below)
        allowed = (form for form in found if not form.action.endswith(NOT_THE_CLERKS))
        return [form for form in allowed if not NOT_SENT.search(form.action)]


def new_mark():
    return "x" + secrets.token_hex(5)


def reopened(client, form):
    same = (one for one in forms_on(client.get(form.url)) if one.kind == form.kind)
    return next((one for one in same if one.action == form.action), None)


def described(form, values, typed):
    """Add what the office's script adds."""
    opened = form.element.xpath("//script[contains(@src, 'safe-forms')]/@data-opened")
    if not opened:
        return values
    sending = {"id": new_mark(), "opened": int(opened[0]), "typed": typed, "page": "/office"}
    return values | {"_sending": [json.dumps(sending)]}


def typed_into(form, name, text):
    return described(form, form.values("Nội dung") | {name: [text]}, [name])


def markup_faults(form):
    if not form.element.xpath("//script[contains(@src, 'safe-forms')]"):
        yield "has no script"
    if any("maxlength" in one.attrib for one in form.controls):
        yield "cuts text in the browser"


def sign_in_faults(clerk, signed_out, form):
    """Ask what the script asks before it lets a form leave its page."""
    asking = {"x-form-check": "1"}
    if not signed_out.head(form.action, headers=asking).is_redirect:
        yield "would be sent without a sign-in"
    if "x-form-token" not in clerk.head(form.action, headers=asking).headers:
        yield "cannot be sent after signing in again"


def send_long_texts(client, form, accepted):
    """Yield a fault for each refusal that loses the text. Note the texts that were taken."""
    for field in {re.sub(r"\d+", "", one.name): one for one in form.texts}.values():
        first, last = new_mark(), new_mark()
        length = int(field.get("data-chars", UNDECLARED_LIMITS[field.tag]))
        text = " ".join([first, *(f"w{number:04}" for number in range(length // 6)), last])
        answer = client.post(form.action, data=typed_into(form, field.name, text))
        if answer.status_code < 400:
            accepted.append((f"{form.kind}: cuts {field.name}", first, last))
            form = reopened(client, form)
        elif answer.is_server_error or text not in unescape(answer.text):
            yield f"loses a refused {field.name} ({answer.status_code})"
        if form is None:
            return


def cut_texts(council, accepted):
    stored = ""
    for engine in (council.house.engine, council.house.site.office):
        with closing(sqlite3.connect(engine.url.database)) as database:
            tables = database.execute("SELECT name FROM sqlite_master WHERE type = 'table'")
            for (table,) in tables.fetchall():
                stored += str(database.execute(f'SELECT * FROM "{table}"').fetchall())
    return [fault for fault, first, last in accepted if first in stored and last not in stored]


def clerks_writes(council):
    """Count the clerk's logged changes and journal entries."""
    with council.house.site.office.connect() as office, council.house.engine.connect() as journal:
        by_form = (changes.c.actor == CLERK) & (changes.c.address != "")
        return (
            office.scalar(select(func.count()).where(by_form)),
            journal.scalar(select(func.count()).where(event.c.actor == CLERK)),
        )


def send_twice_and_overwrite(council, clerk, colleague, form, counts):
    stale, form = reopened(colleague, form), reopened(clerk, form)
    if form is None:
        return
    name, mine = form.texts[0].name if form.texts else "", new_mark()
    values = typed_into(form, name, mine) if name else described(form, form.values("x"), [])
    before = clerks_writes(council)
    first = clerk.post(form.action, data=values)
    written = clerks_writes(council)
    second = clerk.post(form.action, data=values)
    if first.is_server_error or second.is_server_error:
        yield "fails"
    if clerks_writes(council) != written:
        yield "acts twice"
    if first.is_redirect and second.headers.get("location") != first.headers["location"]:
        yield "answers a repeat differently"
    counts["written"] += written != before

    def shows_mine():
        now = reopened(clerk, form)
        return now is not None and mine in now.values().get(name, ())

    if not (name and stale and shows_mine()):
        return
    counts["edited"] += 1
    theirs = new_mark()
    answer = colleague.post(stale.action, data=typed_into(stale, name, theirs))
    is_told = answer.status_code != 303 and theirs in answer.text and shows_mine()
    if not is_told and "data-edits" not in form.element.attrib:
        yield "overwrites a colleague, or loses the second text: it needs data-edits"


@pytest.mark.no_cover
@pytest.mark.parametrize(
    ("below", "least"),
    [
        pytest.param("/office/sessions/", 10, marks=pytest.mark.slow, id="sessions"),
        pytest.param("/office", 120, marks=pytest.mark.long, id="all"),
    ],
)
def test_office_forms_keep_text_and_act_once(council, below, least):
    faults, accepted, counts = [], [], Counter()
    # Forms without text go last, since they may delete what the others need.
    ordered = office_forms(council, below)[::-1]
    ordered.sort(key=lambda form: not form.texts)
    with (
        signed_in(council, CLERK) as clerk,
        signed_in(council, OTHER_CLERK) as colleague,
        signed_in(council, "") as signed_out,
    ):
        for form in ordered:
            found = list(markup_faults(form))
            if (now := reopened(clerk, form)) is not None:
                found += sign_in_faults(clerk, signed_out, form)
                found += send_long_texts(clerk, now, accepted)
                found += send_twice_and_overwrite(council, clerk, colleague, form, counts)
            faults += [f"{form.kind}: {fault}" for fault in found]
    faults += cut_texts(council, accepted)
    assert not faults, "\n".join(faults)
    assert counts["written"] >= least, counts
    assert counts["edited"] >= least // 3, counts


@pytest.mark.slow
def test_portal_forms_keep_text_and_act_once(council):
    house = council.house
    draft = Consulting(Papers(house.site.office, house.settings), house.clock.now())
    settings = replace(house.settings, portal_reports_hour=1000, portal_plain_reports_hour=1000)
    routes = {page.path for page in portal_pages() if page.post}
    starts = [f"/drafts/{draft.id}/1/comment", "/feedback/new?commune=1"]
    faults, accepted, sent, written = [], [], set(), 0
    with closing(application(Portal(house.site.office, settings))) as portal:
        citizen = TestClient(portal, settings.portal_url, follow_redirects=False)
        for form in list(crawl(citizen, starts + sorted(routes))):
            found = [*markup_faults(form), *send_long_texts(citizen, form, accepted)]
            values = reopened(citizen, form).values(f"Đề nghị sửa cột điện nghiêng {new_mark()}")
            before = row_counts(council)
            citizen.post(form.action, data=values)
            after = row_counts(council)
            citizen.post(form.action, data=values)
            if row_counts(council) != after:
                found.append("acts twice")
            written += after != before
            path = urlsplit(form.action).path
            sent.add(
                min((one for one in routes if compile_path(one)[0].match(path)), key=precedence)
            )
            faults += [f"{form.kind}: {fault}" for fault in found]
    faults += cut_texts(council, accepted)
    assert not faults, "\n".join(faults)
    assert routes - sent == PORTAL_NOT_SENT
    assert written >= 4


def row_counts(council):
    with council.house.site.office.connect() as connection:
        tables = load_metadata().tables.values()
        return [connection.scalar(select(func.count()).select_from(table)) for table in tables]


@pytest.mark.long
async def test_typed_text_stays_on_every_page_without_a_sign_in(council, user):
    found = office_forms(council, "/office")
    forms = [form for form in found if form.texts and not WITH_OUTBOX.search(form.action)]
    cookies = council.cookies(CLERK, Door.DESK).items()
    page, faults, tried = user.page, [], 0
    page.on("dialog", lambda dialog: dialog.accept())  # on leaving typed text
    for form in forms:
        await page.context.add_cookies(
            [{"name": name, "value": value, "url": council.url} for name, value in cookies]
        )
        await page.goto(form.url)
        await page.context.clear_cookies()
        position = form.element.xpath("//form").index(form.element)
        outcome = await page.evaluate(TYPE_AND_SEND, [position, form.texts[0].name])
        tried += outcome == "kept"
        if outcome not in ("kept", "hidden"):
            faults.append(f"{form.kind}: {outcome}")
    assert not faults, "\n".join(faults)
    assert tried >= 100

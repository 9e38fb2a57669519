"""Sends the forms that the demonstration shows a clerk or a citizen, found by following links."""

import re
import secrets
import sqlite3
from collections import Counter
from contextlib import closing
from html import unescape
from urllib.parse import urlsplit

import pytest
from msgspec.structs import replace
from sqlalchemy import func, select
from starlette.routing import compile_path
from starlette.testclient import TestClient

from db.journal import event
from hub.auth.service import Door
from hub.web.access import precedence
from office.kit.database.migrate import load_metadata
from office.kit.database.tables import changed_rows, changes
from portal.application import application
from portal.application import pages as portal_pages
from portal.kit.portal import Portal
from tests.forms.forms_sent_helpers import (
    council,
    office_forms,
    signed_in,
)
from tests.journeys.conftest import user
from tests.office.public.consultations.consulting import Consulting
from tests.office.sessions.documents.papers import Papers
from tests.pictures.council import CLERK, OTHER_CLERK
from tests.support.days import day_ahead
from tests.support.form_walk import crawl, forms_on

__all__ = ["council", "user"]
pytestmark = pytest.mark.timeout(900)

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
HOUR = re.compile("hour|starts|departure")
MAY_REPEAT = re.compile(
    # Several citizens may say the same, and each of them counts.
    r"/(petitions/new|voter-meetings/typing/\d+|voter-questions/new|feedback/counter"
    # Each is a further step, a logged look, a key in place of a lost one, or a call.
    r"|letters/\d+/do|reception/visits/\d+/edit|feedback/\d+/contact|centre/keys|meet-now"
    # These correct the one entry of their subject or person, and add none.
    r"|settings/cite|questioning/act/holder"
    # A fresh form proposes the following session, with another number.
    r"|next-session)\b"
)
# A new row has no colleague's choice yet, and each account has its own settings.
NOT_SHARED = re.compile(r"/(new|next-session|notices/settings)$")


def new_mark():
    return "x" + secrets.token_hex(5)


def reopened(client, form):
    same = (one for one in forms_on(client.get(form.url)) if one.kind == form.kind)
    return next((one for one in same if one.action == form.action), None)


def typed_into(form, name, text):
    return form.described(form.values("Nội dung") | {name: [text]}, [name])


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
    values = typed_into(form, name, mine) if name else form.described(form.values("x"), [])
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
    if not is_told:
        yield "overwrites a colleague, or loses the second text"


def filled_in(form, text):
    """Return the form's values, with what a handler needs beyond the walker's samples."""
    values = form.values(text)
    for name, sent in values.items():
        if sent == [text] and HOUR.fullmatch(name):
            values[name] = ["09:00"]
        elif sent == [text] and name == "id":
            values[name] = [new_mark()]
        elif sent == [] and name == "respondents":
            values[name] = choices_in(form)[name][:1]
        elif sent == [""] and name == "venue":
            values[name] = ["Phòng họp số 9"]
        elif sent == ["01/01/2027"] and re.search("due|last_day|until", name):
            values[name] = [day_ahead(40)]
    return values


def send(client, form, values, typed=()):
    """Send a form as the browser does. One that its own script sends is not described."""
    by_script = form.element.xpath(
        "self::*[@data-checked] | //script[contains(@src, 'meeting-form')]"
    )
    return client.post(form.action, data=values if by_script else form.described(values, typed))


def save(client, form, values, typed=()):
    """Send a form, and add to `values` the acceptance of a meeting's warnings."""
    answer = send(client, form, values, typed)
    for shown in forms_on(answer):
        if warned := shown.values().get("warned"):
            values["warned"] = warned
            return send(client, form, values, typed)
    return answer


def clerks_additions(council):
    """Count the clerk's new rows and journal entries. A row in place of another adds nothing."""
    by_form = (changes.c.actor == CLERK) & (changes.c.address != "")
    with council.house.site.office.connect() as office:
        query = select(func.count()).select_from(changed_rows.join(changes)).where(by_form)
        inserted = office.scalar(query.where(changed_rows.c.before.is_(None)))
        deleted = office.scalar(query.where(changed_rows.c.after.is_(None)))
    return inserted - deleted + clerks_writes(council)[1]


def type_again(council, clerk, form, counts):
    """Type the same into two fresh forms. The second must not add it again without asking."""
    if MAY_REPEAT.search(form.action):
        return
    blank = [
        one
        for one in form.texts
        if not one.value and not HOUR.fullmatch(one.name) and one.name != "id"
    ]
    required = [one for one in blank if {"required", "aria-required"} & set(one.attrib)]
    lists = [one for one in blank if one.tag == "textarea"]
    for name in dict.fromkeys(one.name for one in required[:1] or (*blank[:1], *lists)):
        if (first := reopened(clerk, form)) is None:
            return
        text, before = f"Lê Thị Hòa {new_mark()}", clerks_additions(council)
        values = filled_in(first, text) | {name: [text]}
        save(clerk, first, values, [name])
        between = clerks_additions(council)
        second = reopened(clerk, form) if between > before else None
        if second is None or text in second.values()[name] or row_of(second) != row_of(first):
            continue  # it added nothing, or it edits a text, or it is now about another row
        counts["typed again"] += 1
        retyped = {name: [text.replace("Thị Hòa", "thị  Hoà")]}
        if not NOT_SHARED.search(urlsplit(form.action).path):  # a new meeting clashes with its twin
            retyped["warned"] = values.get("warned", [])
        send(clerk, second, filled_in(second, text) | retyped, [name])
        if clerks_additions(council) - between >= between - before:
            yield f"adds the same {name} again without asking"


def row_of(form):
    """Return the hidden values that say which row a form is about."""
    hidden = (one for one in form.controls if one.get("type") == "hidden" and one.get("name"))
    return {one.name: one.value for one in hidden if not re.match("ask|seen|was", one.name)}


def choices_in(form):
    """Return the values on offer, by name, for one of each kind of tick, radio button and list."""
    offered, kinds, sent = {}, {}, form.values()
    for one in form.controls:
        if one.tag == "select":
            offered[one.name] = [value for value in one.value_options if value]
        elif one.get("name") and one.get("type") in ("checkbox", "radio"):
            offered.setdefault(one.name, []).append(one.get("value", "on"))
        if values := offered.get(one.get("name")):
            # Single fields that carry their first value are merged by the same code.
            is_marked = {f"was:{one.name}", f"was-{one.name}"} & sent.keys()
            is_single = one.tag == "select" or values == ["on"]
            kinds[one.tag if is_marked and is_single else re.sub(r"\d+", "", one.name)] = one.name
    return {name: offered[name] for name in kinds.values()}


def shown_in(form, name):
    """Return what a control shows."""
    return set(form.values().get(name, ())) - {""} if form else None


def choose_in_turn(clerk, colleague, form, counts):
    """Change each choice. A colleague's older page must not take the change back."""
    if NOT_SHARED.search(urlsplit(form.action).path):
        return
    for name, offered in choices_in(form).items():
        stale, fresh = reopened(colleague, form), reopened(clerk, form)
        if stale is None or fresh is None:
            return
        shown = shown_in(fresh, name)
        takes_many = any(
            one.get("name") == name and (one.get("type") == "checkbox" or "multiple" in one.attrib)
            for one in fresh.controls
        )
        mine, *others = sorted(offered, key=shown.__contains__)
        chosen = shown ^ {mine} if takes_many else {mine}
        if chosen == shown:
            continue
        answer = save(clerk, fresh, filled_in(fresh, new_mark()) | {name: sorted(chosen)})
        if answer.status_code != 303 or shown_in(reopened(clerk, form), name) != chosen:
            continue
        counts["chosen"] += 1
        theirs = shown ^ set(others[:1]) if takes_many else shown
        values = filled_in(stale, new_mark()) | {name: sorted(theirs) or [""] * (not takes_many)}
        answer = save(colleague, stale, values)
        if (now := reopened(clerk, form)) is None:
            return
        if (mine in shown_in(now, name)) != (mine in chosen):
            yield f"takes back a colleague's {name}"
        elif answer.status_code == 303 and takes_many and shown_in(now, name) != theirs ^ {mine}:
            yield f"loses the second {name}"
        # The walk goes on with the council as it was.
        save(clerk, now, filled_in(now, new_mark()) | {name: fresh.values()[name]})


@pytest.mark.no_cover
@pytest.mark.parametrize(
    ("below", "least"),
    [
        pytest.param("/office/sessions/", 10, marks=pytest.mark.slow, id="sessions"),
        pytest.param(
            ("/office/calendar", "/office/meetings"), 3, marks=pytest.mark.slow, id="lists"
        ),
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
                found += choose_in_turn(clerk, colleague, form, counts)
                found += type_again(council, clerk, form, counts)
                found += send_long_texts(clerk, reopened(clerk, form) or now, accepted)
                found += send_twice_and_overwrite(council, clerk, colleague, form, counts)
            faults += [f"{form.kind}: {fault}" for fault in found]
    faults += cut_texts(council, accepted)
    assert not faults, "\n".join(faults)
    assert counts["written"] >= least, counts
    assert counts["edited"] >= least // 3, counts
    assert min(counts["typed again"], counts["chosen"]) >= least // 8 + 1, counts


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

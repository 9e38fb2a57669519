"""However a matter moves, its receipt follows, and a denouncer or erased sender shows nowhere."""

import os
import random
import re
from collections import Counter
from datetime import timedelta

import pytest
from sqlalchemy import LargeBinary, select

from db.tables import office as metadata
from hub.clock import localtime
from office.casework.feedback import identity
from office.casework.feedback.tables import cases
from office.casework.letters import identity as letter_identity
from office.casework.letters.tables import letters
from office.casework.petitions.tables import petitions
from office.kit.jobs.tables import jobs
from office.public.submissions import store
from office.public.submissions.tables import submissions
from office.public.voter_questions.operations import open_until
from tests.office.casework.letters.nothing_written_helpers import work_off
from tests.office.casework.letters.searching import readings
from tests.office.forms import filled
from tests.office.public.citizen_inbox.matters import COMMON_WORD, Matters
from tests.office.public.delegate_messages.conftest import council, office
from tests.office.public.delegate_messages.council import submit
from tests.office.sessions.members.council import Postbox

__all__ = ["council", "office"]

SEEDS = range(1, 1 + int(os.environ.get("MATTER_SEEDS", "2")))
# Opening every page takes seconds. CI does it when a step hides something, and at the end.
RUNS = [
    pytest.param(1, False, marks=pytest.mark.slow),
    *(pytest.param(seed, True, marks=pytest.mark.long) for seed in SEEDS),
]
STEPS = 24
MARK = re.compile("zz(?:ten|loi)[a-z]")
REGISTERS = {
    "/office/inbox": submissions,
    "/office/delegate-messages": submissions,
    "/my/messages": submissions,
    "/office/feedback": cases,
    "/office/petitions": petitions,
    "/office/letters": letters,
}
OTHER_PAGES = (f"/office/search?q={COMMON_WORD}", "/office/sessions/1/voter-questions")


def pages(matters, visitors):
    paths = [*OTHER_PAGES, *REGISTERS]
    for path, table in REGISTERS.items():
        paths += [f"{path}/{id + 1}" for id in range(matters.last(table))]
    for role, visitor in visitors.items():
        for path in paths:
            answer = visitor.browser.get(path)
            assert answer.status_code < 500, (role, path)
            yield f"{role} {path}", answer.text


def tables(council):
    """These include the change log, the search index and the notices."""
    with council.office.connect() as connection:
        for table in metadata.tables.values():
            yield table.name, str([*map(tuple, connection.execute(select(table)))])


def stored_names(council):
    """Count the sealed values in which each sender's name stands, except where staff typed it."""
    keys = [module.key_of(council.settings) for module in (store, identity, letter_identity)]
    with council.office.connect() as connection:
        values = [
            value
            for table in metadata.tables.values()
            for column in table.c
            if isinstance(column.type, LargeBinary) and column.name != "originals"
            for value in connection.scalars(select(column))
            if value
        ]
    opened = (key.unseal(value) for value in values for key in keys if key.can_unseal(value))
    return Counter(name for text in opened for name in set(re.findall(rb"zzten\w", text.lower())))


def exports_and_mail(matters, postbox):
    clerk, council, before = matters.clerk, matters.council, matters.last(jobs)
    for path in ("/office/letters", "/office/petitions"):
        tokens = filled(clerk.open("/office/inbox").text, "/office/inbox/find")
        clerk.browser.post(f"{path}/export", data=tokens | {"all": "1", "export": "xlsx"})
    work_off(council.secretariat)
    with council.office.connect() as connection:
        outcomes = connection.scalars(select(jobs.c.outcome).where(jobs.c.id > before)).all()
    for link in (outcome["link"] for outcome in outcomes if outcome and outcome.get("link")):
        yield "export", " ".join(readings(clerk.browser.get(link).content))
    for mail in list(postbox.mails.queue):
        yield "mail", " ".join(readings(bytes(mail)))


def receipts(matters):
    voter = matters.council.voter
    on_phone = re.sub(r"<[^>]+>|\s", "", voter.open("/sent").text)
    for matter, sender in ((it, sender) for it in matters.all for sender in it.senders):
        if sender.key:
            receipt = voter.browser.post(f"/feedback/{sender.code}", data={"key": sender.key}).text
        else:
            receipt = matters.council.status(sender.code)
        assert sender.name_mark not in receipt.lower()
        follows = not sender.erased and not (sender.key and sender is not matter.senders[0])
        if follows and matter.place == "petition":
            assert f"KN-{matter.id:04}" in receipt, matter
        if matter.place == "letter":
            assert re.sub(r"\s", "", sender.code) not in on_phone, matter
            told = (
                "chưa phải là đơn hợp lệ" if sender is matter.senders[0] else "người khác đứng tên"
            )
            assert not follows or told in receipt, matter
        yield f"receipt {sender.letter}", receipt


@pytest.mark.timeout(300)
@pytest.mark.parametrize(("seed", "after_each_step"), RUNS)
def test_no_move_exposes_a_sender_or_loses_a_receipt(council, seed, after_each_step):
    chance, postbox = random.Random(seed), Postbox()
    mail = {f"NGHITRUONG_{name.upper()}": str(value) for name, value in postbox.settings.items()}
    council.secretariat.hub.environment |= mail
    with postbox.listening():
        council.start()
        with council.change() as tx:
            open_until(tx, 1, localtime(council.now).date() + timedelta(days=2))
        matters = Matters(council, chance)
        visitors = {person: council.signed_in(person) for person in ("A1", "S1", "admin")}
        visitors |= {"clerk": matters.clerk, "delegate": matters.delegate}
        assert len(set(MARK.findall(str([*pages(matters, visitors)]).lower()))) >= 10
        assert len(stored_names(council)) == len(matters.all)
        taken, looked_at = [], set()
        for _ in range(STEPS):
            choices = [(it, step) for it in matters.all for step in matters.steps(it)]
            weights = [1 / (1 + taken.count(step.__name__)) for _, step in choices]
            ((matter, step),) = chance.choices(choices, weights)
            before = set(matters.hidden)
            step(matter)
            taken.append(step.__name__)
            print(step.__name__, matter)
            shown = [*receipts(matters), *tables(council)]
            assert [name for name, count in stored_names(council).items() if count > 1] == []
            if after_each_step or matters.hidden != before or len(taken) == STEPS:
                shown += [*pages(matters, visitors), *exports_and_mail(matters, postbox)]
            marks = {(where, mark) for where, text in shown for mark in MARK.findall(text.lower())}
            assert sorted(found for found in marks if found[1] in matters.hidden) == []
            looked_at |= {where for where, _ in shown}
    assert matters.hidden
    assert {"export", "mail"} <= looked_at


@pytest.mark.slow
def test_a_message_is_sealed_when_its_petition_becomes_a_denunciation(council):
    code = council.start().write("Địa chính vòi tiền.", name="Lê Thị Hoa")
    clerk, delegate = council.clerk, council.delegate()
    submit(delegate, "/my/messages/1/petition", text="Địa chính vòi tiền.")
    submit(clerk, "/office/petitions/1/letter", kind="denunciation", neutral="Về một cán bộ.")
    assert delegate.open("/my/messages/1").status_code == 404
    assert clerk.open("/office/delegate-messages/1").status_code == 404
    found = submit(clerk, "/office/inbox", "/office/inbox/find", code=code)
    assert 'href="/office/letters/1"' in clerk.page
    assert not re.search("Thị Hoa|vòi tiền", found)
    assert "chưa phải là đơn hợp lệ" in council.status(code)

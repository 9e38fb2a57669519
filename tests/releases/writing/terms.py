"""Ends the demonstration's term, and parts two namesakes whom the new list took for one."""

import shutil
from datetime import timedelta

from msgspec.structs import replace

from hub.auth import accounts
from hub.auth.audit import ActingUser
from office.council.roster.operations import add_delegate, begin_term, save_list
from office.council.roster.paths import HANDOVER
from office.council.roster.queries import delegates_on, term_on
from office.council.roster.rules import Delegate
from office.oversight.written_questions import operations as questions
from office.oversight.written_questions.rules import Question
from tests.releases.serving import CLERK, served
from tests.releases.writing.matters import today_of

NAMESAKE = "HG050"
# The leaver is on no session's list, so their account can be closed.
LEAVER = Delegate(person="HG100", name="Lê Văn Cựu", sex="male")
NEWCOMER = Delegate(person="HG101", name="Đoàn Mỹ Duyên", sex="female")


def write_term(demo, data):
    """Fill `data`, beginning with a copy of the demonstration's, and return it."""
    shutil.copytree(demo, data)
    with served(data) as office:
        first_day = today_of(office) - timedelta(days=10)
        people = [accounts.NewAccount(person=it.person, name=it.name) for it in (LEAVER, NEWCOMER)]
        accounts.enrol(office.app.doors, people, ActingUser(CLERK, ""), office.now)
        question = _ask(office, first_day - timedelta(days=5))
        _begin_term(office, first_day)
        held = f"held:written_questions.title:{question}@{LEAVER.person}"
        office.send(HANDOVER, close=LEAVER.person, **{held: f"to:{NEWCOMER.person}"})
        office.send(f"/office/people/{NAMESAKE}/part")
    return data


def _ask(office, day):
    """The leaver joins the old term, and asks a question that is not answered yet."""
    asked = {"person": LEAVER.person, "asker": LEAVER.name, "day": day}
    asked |= {"respondent": "Giám đốc Sở Y tế", "body": "Sở Y tế", "topic": "Thiếu thuốc"}
    with office.change() as tx:
        add_delegate(tx, term_on(tx.connection, day), day, LEAVER)
        return questions.submit(tx, Question(**asked, text="Bao giờ có đủ?"))


def _begin_term(office, first_day):
    """One delegate leaves and one joins. A younger namesake gets the id of a third."""
    with office.change() as tx:
        listed = delegates_on(tx.connection, first_day)
        del listed[LEAVER.person]
        listed[NAMESAKE] = replace(listed[NAMESAKE], born="1994-02-01")
        term = begin_term(tx, "XX", f"{first_day.year}-{first_day.year + 5}", first_day)
        save_list(tx, term, first_day, [*listed.values(), NEWCOMER])

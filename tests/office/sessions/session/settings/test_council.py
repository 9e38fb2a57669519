"""The council's rules reach new and planned sessions, which may have exceptions."""

import pytest
from msgspec import json

from hub.meeting.rules.citations import Citation
from hub.meeting.rules.settings import Settings
from hub.meeting.state.vote_state import Rule
from nghitruong.__main__ import main
from office.sessions.session.settings.rule_set import RuleSet
from office.sessions.session.settings.scopes import COUNCIL_PATH
from tests.hub.meeting.sentences import CLERK, plan
from tests.office.secretariat import ONE
from tests.office.sessions.session.importing.views_helpers import handed_in, session_file
from tests.office.sessions.session.settings.helpers import OWN_CITATION, OWN_RULE, PAGE, SAT
from tests.support.servers import wait_until


def save(user, form="settings/change", **fields):
    user.open(COUNCIL_PATH)
    user.follow(user.fill_in(f"{COUNCIL_PATH}/{form}", **fields))


def test_a_merge_keeps_exceptions_and_can_be_repeated():
    dropped, added, own = (Rule(id=key, numerator=1, denominator=2, at_least=True) for key in "abc")
    old = RuleSet(Settings(), (dropped,), {"undo": (Citation("Điều 1"),)})
    new = RuleSet(Settings(first_speech=300, undo=5), (added,))
    session = RuleSet(Settings(first_speech=600), (dropped, own), old.citations)
    merged = session.merge(old, new)
    assert merged == RuleSet(Settings(first_speech=600, undo=5), (added, own))
    assert merged.merge(old, new) == merged


def test_an_installation_keeps_its_rules_and_a_session_its_exception(office):
    clerk = office.opens(plan(settings=Settings(next_speech=90))).visitor(CLERK)
    clerk.open(PAGE)
    assert "Follows the usual rules" in clerk.text()
    clerk.follow(clerk.fill_in(f"{PAGE}/change", first_speech="600"))
    assert "1 difference from the usual rules" in clerk.text()
    save(clerk, first_speech="300", vote_duration="45")
    assert office.meeting().settings == Settings(next_speech=90, first_speech=600, vote_duration=45)
    clerk.open(PAGE)
    clerk.follow(clerk.fill_in(f"{PAGE}/reset"))
    assert office.meeting().settings == Settings(next_speech=90, first_speech=300, vote_duration=45)


@pytest.mark.slow
def test_every_planned_session_follows_and_an_opened_one_does_not(office):
    opened = office.hub.prepare(None, SAT)
    planned = [office.hub.prepare(plan()) for _ in range(4)]
    office.hub.start()
    before = office.meeting(opened).number
    clerk = office.visitor(CLERK)
    save(clerk, "rules", **OWN_RULE)
    save(clerk, quorum_needed=None)
    wait_until(lambda: not any(office.meeting(one).settings.quorum_needed for one in planned), 60)
    wait_until(lambda: all(office.meeting(one).rules for one in planned), 60)
    clerk.open(PAGE)
    assert "2 differences" in clerk.text()
    assert f"{PAGE}/reset" not in clerk.page
    assert office.meeting(opened).number == before


@pytest.mark.slow
@pytest.mark.parametrize("way", ["page", "command"])
def test_a_new_session_has_the_councils_rules_without_the_last_exception(office, tmp_path, way):
    admin = office.opens().visitor("admin")
    save(admin, first_speech="300")
    save(admin, "rules", **OWN_RULE)
    save(admin, "settings/cite", **OWN_CITATION)
    usual = RuleSet.of(office.meeting())
    assert len(usual.differences(RuleSet(plan().settings))) == 3
    admin.open(PAGE)
    admin.follow(admin.fill_in(f"{ONE}/settings/change", vote_duration="45"))
    if way == "page":
        admin.send(f"{handed_in(admin, session_file())}/store")
    else:
        office.hub.stop()
        file = tmp_path / "session.json"
        file.write_bytes(session_file())
        assert (
            main(["import", str(file), "--data", str(office.hub.data), "--separate", "--accept"])
            == 0
        )
    assert RuleSet.of(office.meeting(2)) == usual


@pytest.mark.slow
def test_the_presidium_gets_the_calculator_but_no_settings(office):
    member = office.opens().visitor("A2")
    for path in (COUNCIL_PATH, PAGE):
        member.open(path)
        assert 'id="trial"' in member.page
        assert 'id="settings"' not in member.page
        assert 'id="installation"' not in member.page


def test_a_new_council_voids_only_the_wrongly_marked_post(office):
    office.hub.start()
    admin = office.visitor("admin")
    admin.send(f"{handed_in(admin, session_file())}/store")
    assert office.meeting().settings.sheet_invalid_scope == "line"
    assert json.decode(b"{}", type=Settings).sheet_invalid_scope == "ballot"  # as in old journals

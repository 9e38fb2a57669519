"""Reads and saves the rule sets of the council and its bodies."""

import logging

from msgspec import convert, json
from msgspec.structs import replace
from sqlalchemy import Connection, select
from sqlalchemy.exc import SQLAlchemyError

from hub.auth import first_run
from hub.meeting.rules.settings import USUAL_SETTINGS, Settings
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.state.host_state import Host
from hub.web.requests import PageRequest
from hub.web.users import OPEN_SECONDS, Site
from office.kit.changes import Change, change
from office.sessions.session.settings.rule_set import RuleSet
from office.sessions.session.settings.tables import rule_sets, rule_updates

log = logging.getLogger(__name__)

COUNCIL = "council"
GUIDED_DEFAULTS = replace(USUAL_SETTINGS, check_in_at_sign_in=True, open_with_programme=True)
BODY_DEFAULTS = Settings(
    hands_confirmed_by_second=False,
    committee_needed=False,
    agenda_change="reason",
    record_sittings=False,
)


def body_of(host: Host | None) -> str:
    """Return whose rules a meeting follows. A joint meeting follows its leading body's."""
    return COUNCIL if host is None else next((body.key for body in host.bodies), "")


def saved_rules(connection: Connection, body: str) -> RuleSet | None:
    content = connection.scalar(select(rule_sets.c.content).filter_by(body=body))
    return None if content is None else convert(content, RuleSet)


def body_settings(connection: Connection, body: str) -> Settings:
    saved = saved_rules(connection, body)
    return saved.settings if saved else BODY_DEFAULTS


def council_rules(site: Site) -> RuleSet:
    with site.office.connect() as connection:
        saved = saved_rules(connection, COUNCIL)
    return saved or _inherited_rules(site)


def get_or_create_council_rules(request: PageRequest) -> RuleSet:
    """Return the council's rules, and save the inherited ones if it has none yet.

    Call it before a new session or an exception changes the source that they are inherited from.
    """
    site = request.site
    try:
        with site.office.connect() as connection:
            if saved := saved_rules(connection, COUNCIL):
                return saved
        rules = _inherited_rules(site)
        with change(site.office, request.acting_user, request.now) as tx:
            if saved := saved_rules(tx.connection, COUNCIL):
                return saved
            tx.insert(rule_sets, body=COUNCIL, content=_as_json(rules))
    except SQLAlchemyError:  # a session must be possible without the office's database
        log.warning("the council's rules could not be read")
        return _inherited_rules(site)
    return rules


def _inherited_rules(site: Site) -> RuleSet:
    """Return the rules of the council's current session, or the defaults if it has none."""
    if number := site.sessions.schedule().council:
        return RuleSet.of(site.sessions.meeting(number, OPEN_SECONDS))
    return RuleSet(GUIDED_DEFAULTS if first_run.progress(site.auth).started else USUAL_SETTINGS)


def save_rules(tx: Change, schedule: Schedule, body: str, old: RuleSet, new: RuleSet) -> None:
    """Save a body's rules, and queue the change for each of its unopened meetings."""
    if new == old:
        return
    tx.update_or_insert(rule_sets, {"body": body}, content=_as_json(new))
    update = rule_updates.insert().values(old=_as_json(old), new=_as_json(new))
    for number in schedule.order:
        outline = schedule.outlines[number]
        if not outline.begun and body_of(outline.host) == body:
            tx.connection.execute(update.values(session=number))


def _as_json(rules: RuleSet) -> object:
    return json.decode(json.encode(rules))

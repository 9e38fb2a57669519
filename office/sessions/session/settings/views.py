"""The rules page, for the council or for one meeting."""

from collections.abc import Mapping
from typing import Any

from msgspec.structs import asdict
from starlette.responses import Response

from hub.errors import UserError
from hub.meeting.conditions import has_begun
from hub.meeting.kinds import Base, Stage
from hub.meeting.people import Role
from hub.meeting.rules.citations import Citation
from hub.meeting.rules.rule_book import OF_THE_LAW, ChangeRules
from hub.meeting.rules.rule_table import rule_table
from hub.meeting.rules.setting_table import DEFAULTS, ChangeSettings
from hub.web.requests import PageRequest
from office.council.deadlines.room import compare_days_off
from office.kit.formats import to_iso_date
from office.kit.rendering import render
from office.kit.roles import OFFICE_AND_CHAIR
from office.sessions.session.settings import rules, voting_rules
from office.sessions.session.settings.rule_set import RuleSet
from office.sessions.session.settings.scopes import CouncilScope, MeetingScope, Scope, get_scope
from office.sessions.session.what_if.calculator import Calculator

# What an installation decides outside any session; folders and secrets are nobody's business here.
INSTALLATION = (
    "host",
    "port",
    "tls",
    "behind_proxy",
    "origins",
    "language",
    "totp_required",
    "password_length",
    "pin_length",
    "pin_on_bound_tablets",
    "staff_session_hours",
    "seat_session_hours",
    "offline_hours",
    "display_session_days",
    "set_up_link_hours",
    "free_tries",
    "lock_minutes",
)


def index(request: PageRequest) -> Response:
    return _page(request, get_scope(request))


def change(request: PageRequest) -> Response:
    scope = get_scope(request)
    parsed = rules.parse_settings_form(request.form, request.user.language)
    if parsed.wrong:
        refusal = UserError("office.settings_wrong", count=len(parsed.wrong))
        return _page(request, scope, refusal, wrong=parsed.wrong)
    try:
        if parsed.changes:
            scope.run(ChangeSettings(changes=parsed.changes, reason=request.form.get("reason", "")))
    except UserError as error:
        return _page(request, scope, error)
    return _saved(request, scope)


def reset(request: PageRequest) -> Response:
    scope = MeetingScope(request)
    try:
        scope.reset()
    except UserError as error:
        return _page(request, scope, error)
    return _saved(request, scope)


def add_rule(request: PageRequest) -> Response:
    """Add a rule of the council's own, which comes before the law's."""
    scope = get_scope(request)
    try:
        rule = voting_rules.parse_rule_form(request.form, scope.meeting, scope.rule_prefix)
        wanted = voting_rules.with_rule(scope.meeting.rules, rule)
        scope.run(ChangeRules(rules=wanted, reason=request.form.get("reason", "")))
    except UserError as error:
        return _page(request, scope, error, "rules")
    return _saved(request, scope, "rules")


def drop_rule(request: PageRequest) -> Response:
    scope = get_scope(request)
    name, _, day = request.form.get("rule", "").rpartition("/")
    wanted = voting_rules.without_rule(scope.meeting.rules, name, day)
    try:
        scope.run(ChangeRules(rules=wanted, reason=request.form.get("reason", "")))
    except UserError as error:
        return _page(request, scope, error, "rules")
    return _saved(request, scope, "rules")


def cite(request: PageRequest) -> Response:
    scope = get_scope(request)
    form = request.form
    target = form.get("subject", "")
    try:
        citation = Citation(form.get("text", ""), to_iso_date(form.get("effective_from", "")))
        reason = form.get("reason", "")
        scope.run(ChangeSettings(changes={}, citations={target: citation}, reason=reason))
    except UserError as error:
        return _page(request, scope, error, "citations")
    return _saved(request, scope, "citations")


def _saved(request: PageRequest, scope: Scope, part: str = "") -> Response:
    return request.redirect(f"{scope.page}?saved" + (f"={part}#{part}" if part else ""))


def _page(
    request: PageRequest,
    scope: Scope,
    refusal: UserError | None = None,
    part: str = "",
    wrong: Mapping[str, UserError] | None = None,
) -> Response:
    """Render the rules page. `part` names the folded part whose form was refused."""
    meeting = scope.meeting
    # The rest of the presidium gets only the council's thresholds and the calculator.
    may_read = bool(scope.roles & OFFICE_AND_CHAIR)
    if meeting.host and not may_read:
        raise UserError("doors.not_allowed")
    usual = scope.usual_rules() if isinstance(scope, MeetingScope) else None
    chair_only = has_begun(meeting) and Role.PRESIDING not in scope.roles
    closed = meeting.session.stage is Stage.CLOSED
    calculator = Calculator(meeting, request.query)
    table = rule_table(meeting)
    return render(
        request,
        "settings/front.html",
        scope=scope,
        held=scope.held,
        refusal=refusal,
        part=part or request.query.get("saved", ""),
        saved="saved" in request.query,
        posted=request.form,
        form=calculator,
        may_read=may_read,
        may_change=bool(ChangeSettings.allowed & scope.roles) and not closed,
        begun=has_begun(meeting),
        closed=closed,
        chair_only=chair_only,
        usual=usual,
        differences=usual and RuleSet.of(meeting).differences(usual),
        groups=rules.setting_rows(
            meeting.settings,
            usual.settings if usual else DEFAULTS,
            wrong or {},
            chair_only=chair_only,
        ),
        room=compare_days_off(request, meeting.settings.days_off),
        from_calendar="calendar" in request.query,
        rules=voting_rules.rule_rows(meeting, calculator.total),
        laws=sorted(OF_THE_LAW),
        bases=tuple(Base),
        cited={line.key: line for line in (*table.settings, *table.grounds)},
        **(_council_context(request, scope) if isinstance(scope, CouncilScope) else {}),
    )


def _council_context(request: PageRequest, scope: CouncilScope) -> dict[str, Any]:
    settings = request.site.auth.settings
    installed = asdict(settings) | {"origins": settings.public_origins}
    usual = RuleSet.of(scope.meeting)
    return {
        "sessions": [
            (number, meeting.session, RuleSet.of(meeting).differences(usual))
            for number, meeting in scope.sessions().items()
        ],
        "installed": {key: installed[key] for key in INSTALLATION},
    }

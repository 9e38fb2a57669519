"""Render a feature package's (a slice's) template inside the office's page layout."""

from datetime import date, datetime
from functools import cache, partial
from pathlib import Path
from typing import Any

from jinja2 import ChoiceLoader, Environment, FileSystemLoader, PackageLoader, PrefixLoader
from starlette.responses import HTMLResponse, Response

from hub.catalogue import is_offered, text
from hub.errors import UserError
from hub.meeting.state.meeting import Meeting
from hub.web.rendering import adds_row, create_environment, render_to_string, with_cookies
from hub.web.requests import PageRequest, error_status
from hub.web.static_files import content_hash
from office.kit.council.profile import current_profile, module_on
from office.kit.council.workspace import (
    current_workspace,
)
from office.kit.fingerprints import fingerprint_of, new_form_id
from office.kit.formats import format_days_off, format_duration, format_number
from office.kit.registry import folders, load_dependents, macro_context
from office.kit.shell import build_shell

STATIC = Path(__file__).parents[1] / "static"


def render(
    request: PageRequest,
    /,
    template: str,
    status: Any = None,  # an int; typed loosely so that callers may unpack a dictionary as context
    **context: object,
) -> Response:
    """Render an office page. Template names start with the slice's, as in `seats/plan.html`.

    Unless it is given, the status follows from the context's `refusal` and `form`.
    """
    status = status or _status(request, context)
    session = getattr(context.get("held"), "number", 0)
    html = render_to_string(
        templates(),
        template,
        request.site,
        request.user,
        **{"held": None, "refusal": None, **macro_context(), **context},
        fresh=new_form_id,
        mark_of=fingerprint_of,
        day=format_iso_date,
        hours=hours,
        calendar=format_days_off,
        length=partial(format_duration, request.user.language),
        figure=partial(format_number, request.user.language),
        percent=format_percent,
        office_file=static_url,
        load_dependents=partial(load_dependents, request),
        name_of_session=lambda number: request.site.sessions.schedule().names.get(number, ""),
        now=request.now,
        # A refused form comes back with its old values.
        form_opened=(status >= 400 and request.form_opened) or request.now,
        form_posted=bool(request.form),
        # Pages opened from a mailed link have no account.
        shell=build_shell(request, session) if request.user.session else None,
    )
    return with_cookies(request.site, request.user, HTMLResponse(html, status))


def _status(request: PageRequest, context: dict[str, object]) -> int:
    refusal = context.get("refusal")
    if refusal:
        return error_status(refusal) if isinstance(refusal, UserError) else 400
    errors = getattr(context.get("form"), "errors", None)
    # The browser sends `check` to validate a field that was left, which is no failed submission.
    return 400 if errors and "check" not in request.form else 200


def format_iso_date(text: date | str | None) -> str:
    return f"{datetime.fromisoformat(str(text)):%d/%m/%Y}" if text else ""


def hours(starts: str, ends: str) -> str:
    """Format two ISO datetimes as a time range, omitting any that is only a date."""
    times = [text[11:16] for text in (starts, ends) if len(text) > 10]
    return "–".join(times)


def paper_mark(meeting: Meeting, language: str) -> str:
    """Return the label printed on every paper of a session that is not real, or ""."""
    return text(language, f"office.paper_mark_{meeting.mark}") if meeting.mark else ""


def format_percent(hundredths: int, language: str = "vi") -> str:
    """Format a percentage as official papers do: `71,76 %`, or `71.76 %` in English."""
    separator = "," if language == "vi" else "."
    return f"{hundredths // 100}{separator}{hundredths % 100:02}\u00a0%"


@cache
def static_url(name: str) -> str:
    """Return a static file's URL with a content hash, so that browsers can cache it."""
    return f"/static/office/{name}?{content_hash(STATIC / name)}"


@cache
def templates() -> Environment:
    slices = {name: FileSystemLoader(folder) for name, folder in folders("templates").items()}
    office_loader = PrefixLoader({"office": PackageLoader("office"), **slices})
    environment = create_environment(ChoiceLoader([office_loader, PackageLoader("hub.web")]))
    environment.globals.update(
        is_offered=is_offered,
        module_on=module_on,
        current_profile=current_profile,
        current_workspace=current_workspace,
        adds_row=adds_row,
    )
    return environment

"""The calendar of a week's meetings with voters, by group of delegates or by commune.

The page also lists the communes that have no meeting in the round ("missing"), and the past
meetings whose petitions are not entered yet ("untyped").
"""

from contextlib import suppress
from datetime import date, timedelta
from functools import partial
from typing import Any

from sqlalchemy import select
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.casework.petitions.meetings import store
from office.casework.petitions.meetings.rules import (
    OPEN,
    Stage,
    look_of,
    natural_key,
    short_group,
    short_hour,
    week_of,
)
from office.casework.petitions.meetings.store import MeetingWithGroup
from office.casework.petitions.permissions import KEEP
from office.casework.petitions.tables import meetings
from office.council.places.queries import gazetteer
from office.council.places.rules import Commune, Gazetteer
from office.kit.council.workspace_sql import in_workspace
from office.kit.formats import format_weekday
from office.kit.forms.fields import YEARS
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.kit.tabular.words import normalize_text

VIEWS = ("group", "commune", "missing", "untyped", "round")
WEEK = timedelta(days=7)


def index(request: PageRequest) -> Response:
    today = request.today
    days, view = week_of(_asked_day(request, today)), request.query.get("view", "")
    result = _read(request, days)
    week = result["week"]
    standing = [entry for entry in week if entry.state != Stage.CANCELLED]
    looks = [look_of(entry.state, entry.day, today) for entry in week]
    return render(
        request,
        "meetings/week.html",
        **result,
        view=view if view in VIEWS else VIEWS[0],
        days=days,
        today=today,
        around=(days[0] - WEEK, days[0] + WEEK),
        standing=len(standing),
        unsure=looks.count(Stage.PLANNED) + looks.count(Stage.DECLINED),
        coming=next((entry for entry in week if entry.state in OPEN and entry.day >= today), None),
        by_commune=_group_by(week, "place", []),
        by_group=_group_by(week, "group", result["groups"]),
        keeps=may(actor_of(request), KEEP, {}),
        **template_helpers(request),
    )


def template_helpers(request: PageRequest) -> dict[str, Any]:
    language, today = request.user.language, request.today
    return {
        "look_of": lambda row: look_of(row.state, row.day, today),
        "short_hour": short_hour,
        "short_group": short_group,
        "title_of": partial(store.title_of, language),
        "venue_of": partial(store.venue_of, language),
        "weekday": lambda day: format_weekday(language, day, today.year),
    }


def _asked_day(request: PageRequest, today: date) -> date:
    with suppress(ValueError):
        if (day := date.fromisoformat(request.query.get("week", ""))).year in YEARS:
            return day
    return today


def _read(request: PageRequest, days: list[date]) -> dict[str, Any]:
    today, places = request.today, gazetteer(request.db)
    week = store.list_meetings(request.db, meetings.c.day.between(days[0], days[-1]))
    latest = select(meetings.c.round).where(meetings.c.day <= days[-1], in_workspace(meetings))
    round = request.db.scalar(latest.order_by(meetings.c.day.desc()).limit(1))
    round = round or store.usual_round(request.db, request)
    of_round = store.list_meetings(request.db, meetings.c.round == round)
    return {
        "week": week,
        "round": round,
        "whole": of_round,
        "missing": _without_meeting(places, of_round, days[-1]),
        "untyped": store.list_meetings(
            request.db, meetings.c.state.in_(OPEN), meetings.c.day < today
        ),
        "groups": store.groups(request.db, request),
        "communes": places.by_id,
    }


def _without_meeting(
    places: Gazetteer, of_round: list[MeetingWithGroup], day: date
) -> list[Commune]:
    """Return the communes that have no meeting in a round, ordered by group."""
    communes = (row.commune for row in of_round if row.commune and row.state != Stage.CANCELLED)
    met = {places.on(places.by_id[commune], day) for commune in communes}
    left = (
        commune for commune in places.by_id.values() if commune.exists(day) and commune not in met
    )
    return sorted(
        left, key=lambda commune: (natural_key(commune.group_name), normalize_text(commune.name))
    )


def _group_by(
    week: list[MeetingWithGroup], column: str, always: list[str]
) -> dict[str, list[MeetingWithGroup]]:
    """Return the meetings by the value of a column; those without one come last."""
    names = {*always, *(getattr(row, column) or "" for row in week)}
    ordered = sorted(names, key=lambda name: (not name, natural_key(normalize_text(name))))
    return {
        value: [row for row in week if (getattr(row, column) or "") == value] for value in ordered
    }

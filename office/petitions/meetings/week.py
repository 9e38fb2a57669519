"""The calendar of a week by group or by commune, and what a round still lacks."""

from __future__ import annotations

from contextlib import suppress
from datetime import date, timedelta
from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from office.kit.forms.fields import YEARS
from office.kit.rendering import show
from office.kit.rights import actor_of, may
from office.kit.tables.words import plain
from office.kit.written import weekday
from office.petitions.meetings import records
from office.petitions.meetings.rules import (
    OPEN,
    Stage,
    look_of,
    natural,
    short_group,
    short_hour,
    week_of,
)
from office.petitions.rights import KEEP
from office.petitions.tables import meetings
from office.places.reading import gazetteer

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.places.rules import Commune, Gazetteer

VIEWS = ("group", "commune", "missing", "untyped", "round")
WEEK = timedelta(days=7)


def front(ask: Ask) -> Response:
    today = ask.today
    days, view = week_of(_asked_day(ask, today)), ask.query.get("view", "")
    with ask.site.office.connect() as connection:
        found = _read(connection, ask, days)
    week = found["week"]
    standing = [one for one in week if one.state != Stage.CANCELLED]
    looks = [look_of(one.state, one.day, today) for one in week]
    return show(
        ask,
        "meetings/week.html",
        **found,
        view=view if view in VIEWS else VIEWS[0],
        days=days,
        today=today,
        around=(days[0] - WEEK, days[0] + WEEK),
        standing=len(standing),
        unsure=looks.count(Stage.PLANNED) + looks.count(Stage.DECLINED),
        coming=next((one for one in week if one.state in OPEN and one.day >= today), None),
        by_commune=_rows(week, "place", []),
        by_group=_rows(week, "group", found["groups"]),
        keeps=may(actor_of(ask), KEEP, {}),
        **helpers(ask),
    )


def helpers(ask: Ask) -> dict[str, Any]:
    """Return what `meetings/parts.html` calls."""
    language, today = ask.here.language, ask.today
    return {
        "look_of": lambda row: look_of(row.state, row.day, today),
        "short_hour": short_hour,
        "short_group": short_group,
        "title_of": partial(records.title_of, language),
        "venue_of": partial(records.venue_of, language),
        "weekday": lambda day: weekday(language, day, today.year),
    }


def _asked_day(ask: Ask, today: date) -> date:
    with suppress(ValueError):
        if (day := date.fromisoformat(ask.query.get("week", ""))).year in YEARS:
            return day
    return today


def _read(connection: Connection, ask: Ask, days: list[date]) -> dict[str, Any]:
    today, places = ask.today, gazetteer(connection)
    week = records.where(connection, meetings.c.day.between(days[0], days[-1]))
    latest = select(meetings.c.round).where(meetings.c.day <= days[-1])
    round = connection.scalar(latest.order_by(meetings.c.day.desc()).limit(1))
    round = round or records.usual_round(connection, ask)
    whole = records.where(connection, meetings.c.round == round)
    return {
        "week": week,
        "round": round,
        "whole": whole,
        "missing": _without_meeting(places, whole, days[-1]),
        "untyped": records.where(connection, meetings.c.state.in_(OPEN), meetings.c.day < today),
        "groups": records.groups(connection, ask),
        "communes": places.by_id,
    }


def _without_meeting(places: Gazetteer, whole: list[Row[Any]], day: date) -> list[Commune]:
    standing = (one for one in whole if one.commune and one.state != Stage.CANCELLED)
    met = {places.on(places.by_id[one.commune], day) for one in standing}
    left = (one for one in places.by_id.values() if one.exists(day) and one not in met)
    return sorted(left, key=lambda one: (natural(one.group_name), plain(one.name)))


def _rows(week: list[Row[Any]], column: str, always: list[str]) -> dict[str, list[Row[Any]]]:
    """Return the meetings by the value of a column; those without one come last."""
    names = {*always, *(one._mapping[column] or "" for one in week)}
    ordered = sorted(names, key=lambda name: (not name, natural(plain(name))))
    return {it: [one for one in week if (one._mapping[column] or "") == it] for it in ordered}

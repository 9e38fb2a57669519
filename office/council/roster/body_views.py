"""The list of bodies with their heads, and the bodies and heads that are proposed."""

from collections import defaultdict
from collections.abc import Iterator
from datetime import date
from functools import partial

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.auth import accounts
from hub.auth.first_run import guide_or
from hub.catalogue import text
from hub.web.requests import PageRequest
from office.council.roster.bodies import (
    ProposedHead,
    disputed_heads,
    missing_bodies,
    proposed_heads,
)
from office.council.roster.operations import end_post, get_or_create_unit
from office.council.roster.permissions import KEEPERS
from office.council.roster.queries import seniority
from office.council.units.appointments import NewPost, appoint
from office.council.units.register import UNITS
from office.kit.acts import get_action_summary, run_idempotent
from office.kit.changes import Change
from office.kit.council.profile import current_profile
from office.kit.database.records import fetch_all
from office.kit.holdings.handover import leave_posts
from office.kit.hooks import Slot
from office.kit.jobs.display import recent_jobs
from office.kit.lists import ListPage
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.rights.actors import post_in_force
from office.kit.rights.tables import HeldPost, post, unit
from office.kit.today import Todo


def index(request: PageRequest) -> Response:
    """List the bodies with their posts, and show the proposals to those who keep the roster."""
    keeps = request.user.may(KEEPERS)
    query = select(post).join(unit).where(post_in_force(request.today), UNITS.visible(request))
    posts = defaultdict(list)
    context = {
        "jobs": recent_jobs(request.db, request, UNITS.jobs),
        "list": ListPage(request.db, request, UNITS.listing, UNITS.visible(request)),
        "done": get_action_summary(request.db, request, unit),
        "drafts": UNITS.importer.waiting(request.db, request),
        "missing": keeps and missing_bodies(request.db, current_profile(), request.today),
        "heads": keeps and _heads(request.db, request.today),
    }
    for held in sorted(fetch_all(request.db, HeldPost, query), key=seniority):
        posts[held.unit].append(held)
    return render(
        request,
        "roster/bodies.html",
        200,
        register=UNITS,
        title=text(request.user.language, "units.title"),
        noun=text(request.user.language, "units.noun"),
        posts=posts,
        names=accounts.names(request.site.auth),
        row_sections=load_sections(request, Slot.UNIT_ROWS, ""),
        sections=load_sections(request, Slot.UNITS, ""),
        **context,
    )


def add_bodies(request: PageRequest) -> Response:
    def work(tx: Change) -> bool:
        for body in missing_bodies(tx.connection, current_profile(), request.today):
            if body.name in request.form_lists.get("body", []):
                get_or_create_unit(tx, body.kind, body.name, request.today)
        return True

    run_idempotent(request, work)
    return request.redirect(UNITS.path)


def appoint_heads(request: PageRequest) -> Response:
    def work(tx: Change) -> bool:
        for head in _heads(tx.connection, request.today):
            if f"{head.unit}:{head.person}" in request.form_lists.get("head", []):
                _appoint_head(tx, head, request.today)
        return True

    run_idempotent(request, work)
    return request.redirect(guide_or(request.site.auth, request.user.roles, UNITS.path))


def today(request: PageRequest) -> Iterator[Todo]:
    if not request.user.may(KEEPERS):
        return
    disputed = disputed_heads(request.db, request.today)
    t = partial(text, request.user.language)
    for head in disputed:
        yield Todo(
            title=t("roster.head_disputed", title=head.title, body=head.body),
            detail=t("roster.head_disputed_why", name=head.name),
            path=f"{UNITS.path}#heads",
            act=t("roster.head_check"),
        )


def _heads(connection: Connection, day: date) -> list[ProposedHead]:
    return [*proposed_heads(connection, day), *disputed_heads(connection, day)]


def _appoint_head(tx: Change, head: ProposedHead, day: date) -> None:
    lasting = post.c.last_day.is_(None) | (post.c.last_day >= day)
    query = select(post).filter_by(unit=head.unit, rank="head").where(lasting)
    head_posts = fetch_all(tx.connection, HeldPost, query)
    for held in head_posts:
        if held.person in head.replaces:
            end_post(tx, held, day)
            leave_posts(tx, held.person, day)
    if not any(held.person == head.person and held.title == head.title for held in head_posts):
        appoint(tx, NewPost(head.unit, head.person, head.title, "head", day))

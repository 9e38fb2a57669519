"""The list of bodies with their heads, and the bodies and heads that are proposed."""

from collections import defaultdict

from sqlalchemy import select
from starlette.responses import Response

from hub.auth import accounts
from hub.auth.first_run import guide_or
from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.acts import get_action_summary, run_idempotent
from office.kit.changes import Change
from office.kit.council.profile import current_profile
from office.kit.hooks import Slot
from office.kit.jobs.display import recent_jobs
from office.kit.lists import ListPage
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.rights.actors import post_in_force
from office.kit.rights.tables import post, unit
from office.roster.bodies import missing_bodies, proposed_heads
from office.roster.operations import get_or_create_unit
from office.roster.permissions import KEEPERS
from office.roster.queries import seniority
from office.units.appointments import POST, appoint
from office.units.register import UNITS


def index(request: PageRequest) -> Response:
    keeps = request.user.may(KEEPERS)
    query = select(post).join(unit).where(post_in_force(request.today), UNITS.visible(request))
    posts = defaultdict(list)
    with request.site.office.connect() as connection:
        context = {
            "jobs": recent_jobs(connection, request, UNITS.jobs),
            "list": ListPage(connection, request, UNITS.listing, UNITS.visible(request)),
            "done": get_action_summary(connection, request, unit),
            "drafts": UNITS.importer.waiting(connection, request),
            "missing": keeps and missing_bodies(connection, current_profile(), request.today),
            "heads": keeps and proposed_heads(connection, request.today),
        }
        for row in sorted(connection.execute(query), key=seniority):
            posts[row.unit].append(row)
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
        for head in proposed_heads(tx.connection, request.today):
            if f"{head.unit}:{head.person}" in request.form_lists.get("head", []):
                values = {"unit": head.unit, "person": head.person, "title": head.title}
                appoint(tx, POST, {**values, "rank": "head", "first_day": request.today})
        return True

    run_idempotent(request, work)
    return request.redirect(guide_or(request.site.auth, request.user.roles, UNITS.path))

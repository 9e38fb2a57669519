"""The profile's form, the list of modules, and the page of a module that is off."""

from functools import partial

from sqlalchemy import Connection
from starlette.responses import Response

from hub.auth.first_run import guide_or
from hub.errors import NotFound
from hub.web.requests import PageRequest
from office.administration.profile import rules
from office.administration.profile.forms import ProfileForm
from office.administration.profile.operations import save_profile, switch_modules
from office.administration.profile.queries import count_open_work
from office.kit.changes import change
from office.kit.council.profile import PROFILE_PAGE, module_on
from office.kit.council.store import read_profile
from office.kit.forms.views import render_form, save_form
from office.kit.rendering import render
from office.text.official.texts import place_of


def profile_values(request: PageRequest, connection: Connection) -> dict[str, str]:
    """Return the form's values. Without a profile, propose what the portal or a session says."""
    profile = read_profile(connection)
    if profile.level:
        names = {"level": profile.level.value, "name": profile.short_name}
        return names | {"place": profile.place, "venue": profile.venue}
    session = request.site.council_session().session
    return {"name": profile.name or session.council, "venue": session.venue}


def build_form(request: PageRequest, connection: Connection) -> ProfileForm:
    return ProfileForm(
        request.user.language, request.form or None, profile_values(request, connection)
    )


def profile_page(request: PageRequest) -> Response:
    if save_form(request, partial(build_form, request), save_profile):
        return request.redirect(
            guide_or(request.site.auth, request.user.roles, f"{PROFILE_PAGE}?saved")
        )
    form = build_form(request, request.db)
    open_work = count_open_work(request.db, request.now)
    return render_form(
        request,
        form,
        "profile/form.html",
        place=place_of(request.site.council()),
        saved="saved" in request.query,
        needs=rules.NEEDS,
        open_work=open_work,
        changed=request.query.get("changed"),
    )


def switch(request: PageRequest) -> Response:
    """Switch a module. Ask first if that hides open work or takes other modules with it."""
    module = request.form.get("on") or request.form.get("off", "")
    if module not in rules.NEEDS:
        raise NotFound
    on = rules.with_needs([module]) if request.form.get("on") else set()
    off = [] if on else rules.with_dependents(module)
    affected = list(filter(module_on, off))
    open_work = count_open_work(request.db, request.now)
    if (len(affected) > 1 or open_work.keys() & affected) and "confirmed" not in request.form:
        return render(
            request, "profile/confirm.html", module=module, affected=affected, open_work=open_work
        )
    with change(request.site.office, request.acting_user, request.now) as tx:
        switch_modules(tx, on=on, off=off)
    back = request.form.get("back", "")
    if back.startswith("/office/"):
        return request.redirect(back)
    return request.redirect(f"{PROFILE_PAGE}?changed={module}#modules")

"""The page of the first-run guide, and its to-do on the home page, Today."""

from collections.abc import Iterator

from starlette.responses import Response

from hub.auth import first_run
from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.administration.setup.steps import load_steps, next_step
from office.kit.rendering import render
from office.kit.today import Todo

# In this order each import finds the names that it refers to.
IMPORTS = {
    "delegates": "/office/roster/import",
    "units": "/office/units/import",
    "places": "/office/places/import",
    "acts": "/office/library/import",
    "incoming": "/office/incoming/import",
    "petitions": "/office/petitions/import",
    "letters": "/office/letters/import",
    "tasks": "/office/tasks/import",
    "feedback": "/office/feedback/old-cases/import",
}


def index(request: PageRequest) -> Response:
    progress = first_run.progress(request.site.auth)
    steps = load_steps(request)
    return render(
        request,
        "setup/guide.html",
        steps=steps,
        imports=IMPORTS,
        address=request.origin,
        progress=progress,
        next=next_step(steps, progress.skipped),
    )


def skip(request: PageRequest) -> Response:
    key = request.form.get("step", "")
    if key not in {step.key for step in load_steps(request)}:
        raise UserError("doors.form_expired")
    first_run.skip(request.site.auth, key, request.acting_user, request.now)
    return request.redirect(first_run.GUIDE)


def end(request: PageRequest) -> Response:
    """Take the guide off Today. The search box still finds it."""
    first_run.end(request.site.auth, request.acting_user, request.now)
    return request.redirect("/office")


def today(request: PageRequest) -> Iterator[Todo]:
    if not first_run.is_guided(request.site.auth, request.user.roles):
        return
    language = request.user.language
    if left := [step for step in load_steps(request) if not step.done]:
        yield Todo(
            title=text(language, "setup.todo", count=len(left)),
            detail=" · ".join(text(language, f"setup.step_{step.key}") for step in left),
            path=first_run.GUIDE,
            act=text(language, "setup.resume"),
        )

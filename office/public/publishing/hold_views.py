"""The to-do and the button with which the office opens a portal that waits after a restore."""

from collections.abc import Iterator
from functools import partial

from starlette.responses import Response

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.changes import change
from office.kit.today import Todo
from office.public.publishing.hold import is_held, set_held
from office.public.publishing.panel import PATH


def today(request: PageRequest) -> Iterator[Todo]:
    if request.site.auth.settings.portal == "off":
        return
    held = is_held(request.db)
    if held:
        t = partial(text, request.user.language)
        yield Todo(title=t("publishing.held"), path=PATH, act=t("publishing.title"), urgent=True)


def release(request: PageRequest) -> Response:
    with change(request.site.office, request.acting_user, request.now) as tx:
        set_held(tx, False)
    return request.redirect(PATH)

"""Registers the roster's pages. Importing a list is in `office.session.membership`."""

from office.kit.slice import Area, Entry, Page, Slice
from office.roster import delegate_views, views
from office.roster.permissions import KEEPERS, READERS
from office.roster.views import PATH

_FORMS = {
    "/terms/new": views.edit_term,
    "/terms/{term}": views.edit_term,
    "/new": delegate_views.join,
    "/{id}/edit": delegate_views.edit,
    "/{id}/leave": delegate_views.leave,
    "/{id}/posts/new": delegate_views.add_post,
    "/{id}/posts/{post}": delegate_views.end_post,
}

SLICE = Slice(
    manual="roster",
    pages=[
        Page(PATH, READERS, get=views.index),
        Page(f"{PATH}/bodies", READERS, get=views.bodies),
        Page(f"{PATH}/bodies/add", KEEPERS, post=views.add_bodies),
        Page(f"{PATH}/close", KEEPERS, post=views.close, fields=2000),
        Page(f"{PATH}/undo", KEEPERS, post=views.undo),
        Page(f"{PATH}/{{id}}", READERS, get=delegate_views.detail),
        Page(f"{PATH}/{{id}}/resume", KEEPERS, post=delegate_views.resume),
        *(Page(PATH + path, KEEPERS, get=view, post=view) for path, view in _FORMS.items()),
    ],
    entries=[Entry(Area.SETTINGS, "menu.people", PATH, order=1, tab="roster.title")],
)

"""Registers the pages of people and bodies.

Importing a list is in `office.sessions.session.membership`.
"""

from functools import partial

from office.council.roster import (
    body_views,
    delegate_views,
    person_views,
    search,
    suspension_views,
    term_end,
    term_end_views,
    views,
)
from office.council.roster.paths import HANDOVER, PATH
from office.council.roster.permissions import KEEPERS, READERS
from office.council.units.permissions import KEEP
from office.council.units.register import UNITS
from office.kit.holdings.handover import FIELDS, with_review
from office.kit.lists import update_saved_views
from office.kit.roles import ADMINISTRATOR
from office.kit.search.sources import ListSearch
from office.kit.slice import Area, Entry, Page, Slice

_FORMS = {
    "/terms/new": views.edit_term,
    "/terms/{term}": views.edit_term,
    "/new": delegate_views.join,
    "/{id}/edit": delegate_views.edit,
    "/{id}/move": delegate_views.move,
    "/{id}/leave": delegate_views.leave,
    "/{id}/posts/new": delegate_views.add_post,
    "/{id}/posts/{post}": delegate_views.end_post,
    "/{id}/suspensions/new": suspension_views.edit,
    "/{id}/suspensions/{suspension}": suspension_views.edit,
    "/{id}/suspensions/{suspension}/end": suspension_views.reinstate,
}

SLICE = Slice(
    manual="roster",
    pages=[
        Page(PATH, READERS, get=views.index),
        Page("/office/people", ADMINISTRATOR, post=views.add_staff),
        Page(
            UNITS.path,
            UNITS.read.allowed,
            body_views.index,
            partial(update_saved_views, listing=UNITS.listing),
        ),
        Page("/office/people/{person}", READERS, person_views.detail, person_views.detail),
        Page(f"{PATH}/bodies/heads", KEEP.allowed, post=body_views.appoint_heads),
        Page(f"{PATH}/bodies/add", KEEPERS, post=body_views.add_bodies),
        Page(HANDOVER, KEEPERS, term_end_views.page, term_end_views.save, term_end_views.FIELDS),
        Page(f"{PATH}/undo", KEEPERS, post=views.undo),
        Page(f"{PATH}/terms/{{term}}/delete", KEEPERS, post=views.delete_term),
        Page(f"{PATH}/{{id}}", READERS, get=delegate_views.to_person),
        Page(f"{PATH}/{{id}}/resume", KEEPERS, post=delegate_views.resume),
        Page(
            f"{PATH}/{{id}}/suspensions/{{suspension}}/delete",
            KEEPERS,
            post=suspension_views.delete,
        ),
        *(
            Page(PATH + path, KEEPERS, view, with_review(view), FIELDS)
            for path, view in _FORMS.items()
        ),
    ],
    entries=[
        Entry(
            Area.SETTINGS,
            "roster.title",
            PATH,
            also="/office/people",
            order=1,
            tab="roster.people",
            keywords="roster.keywords",
        ),
        Entry(
            Area.SETTINGS,
            "units.title",
            UNITS.path,
            also="/office/addresses",
            parent=PATH,
            keywords="units.keywords",
        ),
        Entry(
            Area.SETTINGS,
            "doors.new_account",
            f"{PATH}?add=staff",
            shown=lambda request: request.user.may(ADMINISTRATOR),
            action=True,
        ),
        Entry(Area.SETTINGS, "roster.form_join", f"{PATH}/new", action=True),
        Entry(Area.SETTINGS, "roster.form_new_term", f"{PATH}/terms/new", action=True),
        Entry(Area.SETTINGS, "roster.end_title", HANDOVER, action=True),
    ],
    today=lambda request: (*term_end.today(request), *body_views.today(request)),
    search=[ListSearch("accounts.account", search.people)],
)

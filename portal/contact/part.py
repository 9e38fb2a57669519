"""Registers the contact page and its forms."""

from functools import partial

from office.public.citizen_inbox.rules import Kind
from portal.contact import views
from portal.kit.page import Page

FORMS = {
    "/contact/petition": Kind.PETITION,
    "/contact/complaint": Kind.COMPLAINT,
    "/contact/other": Kind.GENERAL,
}

ROUTES = [
    Page("/contact", views.start, cache=10),
    *(
        Page(path, partial(views.form, kind), partial(views.send, kind), photos=True)
        for path, kind in FORMS.items()
    ),
]

"""Registers units as a register with a detail page of its own, and the forms below it."""

from functools import partial

from msgspec.structs import replace

from office.council.units import merger_views
from office.council.units.appointment_views import edit, save, undo
from office.council.units.appointments import DEPUTY, POST, AppointmentKind
from office.council.units.permissions import KEEP
from office.council.units.register import UNITS
from office.council.units.views import detail
from office.kit.holdings.handover import FIELDS, with_review
from office.kit.register import register_slice
from office.kit.slice import Area, Entry, Page


def _form_page(path: str, kind: AppointmentKind) -> Page:
    return Page(
        path, kind.policy.allowed, partial(edit, kind), with_review(partial(save, kind)), FIELDS
    )


_REGISTER = register_slice(UNITS, Area.SETTINGS)
_DETAIL = Page("/office/units/{id}", UNITS.read.allowed, get=detail)
# The list is in `office.council.roster`, which knows the usual bodies and their heads.
_LEFT_OUT = {UNITS.path, _DETAIL.path, *(page.path for page in UNITS.attachments.pages())}

SLICE = replace(
    _REGISTER,
    pages=[
        *(page for page in _REGISTER.pages if page.path not in _LEFT_OUT),
        _DETAIL,
        _form_page("/office/units/{unit}/posts/new", POST),
        _form_page("/office/units/posts/{row}", POST),
        _form_page("/office/units/posts/{post}/deputies/new", DEPUTY),
        _form_page("/office/units/deputies/{row}", DEPUTY),
        Page("/office/units/undo", DEPUTY.policy.allowed, post=undo),
        Page("/office/units/{id}/merge", KEEP.allowed, merger_views.page, merger_views.save),
    ],
    entries=[Entry(Area.SETTINGS, "units.add", f"{UNITS.path}/new", action=True)],
    manual="roster",
)

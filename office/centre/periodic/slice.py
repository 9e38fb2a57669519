"""Registers the reports of the centre."""

from office.centre.links import NEW_REPORT, REPORTS
from office.centre.periodic import draft, views
from office.centre.periodic.failed_mail import FAILED_MAIL
from office.centre.periodic.mail import SEND, WATCH
from office.centre.periodic.today import today
from office.centre.permissions import READ
from office.kit.notices.failures import MAIL_KINDS
from office.kit.rights.groups import OFFICE
from office.kit.shortcuts import redirect_to
from office.kit.slice import Area, Entry, Page, Slice

SLICE = Slice(
    pages=[
        Page(REPORTS, READ.allowed, views.list_page),
        Page(NEW_REPORT, READ.allowed, views.freeze, views.freeze),
        # A form that could not be sent offers to open its own address.
        Page(f"{REPORTS}/plan", OFFICE, redirect_to(f"{REPORTS}#form"), views.set_plan),
        Page(f"{REPORTS}/{{id}}", READ.allowed, views.report_page),
        Page(f"{REPORTS}/{{id}}/file", READ.allowed, views.as_file),
    ],
    entries=[Entry(Area.REPORTS, "periodic.title", REPORTS, order=2, keywords="periodic.keywords")],
    hooks=[MAIL_KINDS.implement(lambda: [FAILED_MAIL])],
    jobs=[WATCH, SEND],
    today=today,
    manual="centre",
    papers={draft.KIND: draft.load_report},
)

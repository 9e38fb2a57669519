"""Registers the reports of the centre, and last month's in the demonstration."""

from hub.clock import hall_time
from hub.web.visit import Site
from office.centre.links import NEW_REPORT, REPORTS
from office.centre.periodic import freezing, pages, submitting
from office.centre.periodic.sending import SEND, WATCH
from office.centre.periodic.today import today
from office.centre.periods import PROVINCE, Period
from office.centre.rights import READ
from office.kit.changes import change
from office.kit.slice import Area, Entry, Page, Slice
from office.petitions.rights import OFFICE
from office.registers.demo import CLERK

PROPOSAL = "Đề nghị Thường trực yêu cầu các cơ quan còn việc quá hạn báo cáo tại phiên họp tới."


def add_demo_report(site: Site) -> None:
    now, head = site.now(), pages.letterhead(site)
    month = Period.around(hall_time(now).date()).before
    with change(site.office, CLERK, now) as c:
        freezing.keep(c, freezing.take(c.connection, month, PROVINCE, now, head, PROPOSAL))


SLICE = Slice(
    pages=[
        Page(REPORTS, READ.allowed, pages.every),
        Page(NEW_REPORT, READ.allowed, pages.freeze, pages.freeze),
        Page(f"{REPORTS}/plan", OFFICE, pages.set_plan, pages.set_plan),
        Page(f"{REPORTS}/{{id}}", READ.allowed, pages.one),
        Page(f"{REPORTS}/{{id}}/file", READ.allowed, pages.as_file),
        Page(f"{REPORTS}/{{id}}/submit", OFFICE, post=submitting.hand_in),
    ],
    entries=[Entry(Area.CENTRE, "periodic.title", REPORTS)],
    jobs=[WATCH, SEND],
    today=today,
    demo=add_demo_report,
    manual="centre-reports",
)

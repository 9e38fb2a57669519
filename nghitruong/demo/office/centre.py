"""The command centre's figures, API keys and last month's report."""

from hub.auth.audit import ActingUser
from hub.clock import localtime
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.kit.changes import change
from office.oversight.centre.api_keys import keys
from office.oversight.centre.milestones import remember
from office.oversight.centre.periodic import snapshot, views
from office.oversight.centre.periods import PROVINCE, Period

PROPOSAL = "Đề nghị Thường trực yêu cầu các cơ quan còn việc quá hạn báo cáo tại phiên họp tới."


def remember_figures(site: Site) -> None:
    remember(site.office, site.auth.engine)


def add_demo_keys(site: Site) -> None:
    """Nobody knows these keys: a demonstration may be reachable from outside."""
    with change(site.office, ActingUser("QT01", ""), site.now()) as tx:
        keys.add(tx, keys.new_secret(), "Nền tảng báo cáo số của tỉnh", keys.Purpose.DATA)
        keys.add(tx, keys.new_secret(), "Ứng dụng Công dân số", keys.Purpose.OPEN311)


def add_demo_report(site: Site) -> None:
    now, head = site.now(), views.letterhead(site)
    month = Period.around(localtime(now).date()).before
    with change(site.office, CLERK, now) as tx:
        snapshot.keep(tx, snapshot.take(tx.connection, month, PROVINCE, now, head, PROPOSAL))

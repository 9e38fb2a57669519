"""Registers accounts, devices, desks and displays."""

from datetime import timedelta

from office.council.accounts import account_views, device_views, holding_views, holdings, today
from office.council.accounts.paths import DEVICES
from office.kit.holdings import HOLDINGS
from office.kit.holdings.handover import FIELDS, with_review
from office.kit.jobs import JobKind
from office.kit.notices.hooks import NOTICE_OUTDATED
from office.kit.rights.closed_accounts import refresh_closed_accounts
from office.kit.roles import ADMINISTRATOR, CARD_ISSUERS, OFFICE, OPERATORS, TECHNICAL
from office.kit.slice import Area, Entry, Page, Slice

SLICE = Slice(
    pages=[
        Page("/office/people/{person}/{act}", ADMINISTRATOR, post=account_views.act, fields=FIELDS),
        Page(
            "/office/people/{person}/holdings",
            CARD_ISSUERS,
            holding_views.page,
            with_review(holding_views.save),
            FIELDS,
        ),
        Page(DEVICES, OFFICE, get=device_views.index),
        Page("/office/devices/unlock", OPERATORS, post=device_views.unlock),
        Page("/office/devices/bind", OPERATORS, post=device_views.bind),
        Page("/office/devices/enrol", OPERATORS, post=device_views.enrol),
        # not for clerks: whoever prints the chair's PIN must not also say where it opens the desk
        Page("/office/desks/make", TECHNICAL, post=device_views.make_desk),
        Page("/office/desks/end", TECHNICAL, post=device_views.end_desk),
        Page("/office/displays", OPERATORS, post=device_views.pair_display),
        Page("/office/displays/sign-out", OPERATORS, post=device_views.sign_out_display),
    ],
    entries=[
        Entry(
            Area.SETTINGS,
            "accounts.devices",
            DEVICES,
            order=6,
            tab="doors.devices",
            keywords="accounts.device_keywords",
        ),
        Entry(
            Area.SETTINGS,
            "doors.new_display",
            f"{DEVICES}#displays",
            shown=lambda request: request.user.may(OPERATORS),
            parent=DEVICES,
            action=True,
        ),
        Entry(Area.SETTINGS, "doors.watch", "/watch", parent=DEVICES),
    ],
    jobs=[
        JobKind(
            "accounts.copying_closed",
            lambda job: refresh_closed_accounts(job.office, job.settings),
            every=timedelta(minutes=15),
        )
    ],
    today=today.today,
    manual="roster",
    hooks=[
        NOTICE_OUTDATED.implement(holdings.notice_outdated),
        HOLDINGS.implement(holdings.HOLDINGS),
    ],
)

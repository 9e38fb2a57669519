"""Made-up messages to the demonstration's first delegate: answered, overdue and new."""

from hub.auth.audit import ActingUser
from hub.auth.service import DAY
from hub.web.users import Site
from office.casework.feedback.intake import CITIZEN
from office.kit.changes import change
from office.kit.shortcuts import or_404
from office.public.delegate_messages import operations, queries
from office.public.delegate_messages.rules import TRACK
from office.public.publishing.sessions.public import delegate_key
from office.public.submissions import store
from office.sessions.members.rules import Delegate, roster_of

ANSWER = "Tôi đã làm việc với Điện lực. Trạm biến áp mới sẽ đóng điện trước Tết."
# Days ago, the sender, the text and the answer.
MESSAGES = (
    (24, "Lê Văn Tám", "Điện cuối xóm rất yếu, buổi tối không bơm được nước.", ANSWER),
    (18, "Hoàng Thị Mùi", "Trạm y tế xã thiếu thuốc huyết áp đã hai tháng nay.", ""),
    (
        2,
        "Trần Đình Sáu",
        "Cầu tràn qua suối ngập mỗi khi mưa lớn, các cháu phải nghỉ học cả tuần. "
        "Mong đại biểu có ý kiến để sớm làm cầu mới.",
        "",
    ),
)


def add_demo_data(site: Site) -> None:
    with change(site.office, ActingUser("VP01", ""), site.now()) as tx:
        operations.save_switches(tx, queries.Switches(takes_messages=True))
    for delegate in roster_of(site.at_hand()):
        if delegate.id == "HG002":  # visitors sign in as this delegate
            _write_to(site, delegate)


def _write_to(site: Site, delegate: Delegate) -> None:
    settings = site.auth.settings
    for days, name, text, answer in MESSAGES:
        at, content = site.now() - days * DAY, store.Content(text=text, name=name)
        new = store.NewSubmission(
            track=TRACK, key=f"demo message {days}", content=content, language="vi", at=at
        )
        # The session is not published yet, so `deliver` would know no delegate.
        with change(site.office, CITIZEN, at) as tx:
            message = store.add(tx.connection, store.key_of(settings), new)
            operations.assign(tx, message, delegate_key(delegate.id), delegate.name)
        if answer:
            with change(site.office, ActingUser(delegate.id, ""), at + 5 * DAY) as tx:
                operations.answer(
                    tx, settings, or_404(queries.find(tx.connection, message)), answer
                )

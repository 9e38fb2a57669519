"""The demonstration's session takes voters' questions, and a few have come."""

from datetime import timedelta

from hub.auth.audit import ActingUser
from hub.clock import localtime
from hub.web.users import Site
from office.kit.changes import change
from office.public.submissions import store
from office.public.voter_questions import operations, queries
from office.public.voter_questions.rules import TRACK, Decision, State

QUESTIONS = (
    "Trụ sở xã cũ bỏ trống từ khi sáp nhập. Bao giờ tỉnh có phương án sử dụng?",
    "Vì sao trạm y tế xã vẫn thiếu thuốc bảo hiểm y tế?",
    "Người bệnh phải tự mua thuốc vì trạm y tế không có. Ai chịu trách nhiệm?",
    "Xe chở đất quá tải làm hỏng đường liên xã. Tỉnh sẽ xử lý thế nào?",
)


def add_demo_data(site: Site) -> None:
    session, settings = site.sessions.current() or 1, site.auth.settings
    seal = store.key_of(settings)
    with change(site.office, ActingUser("VP01", ""), site.now()) as tx:
        operations.open_until(tx, session, localtime(tx.now).date() + timedelta(days=30))
        for number, text in enumerate(QUESTIONS, 1):
            new = store.NewSubmission(
                track=TRACK,
                key=f"demo question {number}",
                content=store.Content(text=text),
                language="vi",
                at=tx.now,
            )
            submission = store.add(tx.connection, seal, new)
            operations.add(tx, submission, session, "", by_hotline=number == len(QUESTIONS))
        first = queries.groups(tx.connection, seal, session)[0]
        operations.decide(tx, settings, first, Decision(State.CHAIR))

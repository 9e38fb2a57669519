"""The made-up Standing Committee votes in writing. Only its chair's ballot is missing."""

from io import BytesIO

from msgspec import to_builtins

from hub.auth import accounts
from hub.auth.audit import ActingUser
from hub.auth.service import DAY
from hub.clock import localtime
from hub.meeting.kinds import Choice
from hub.web.users import Site
from office.decisions.opinions.decisions import operations, queries
from office.decisions.opinions.decisions.tables import decisions
from office.decisions.opinions.forms import deadline_of
from office.kit.changes import change
from office.kit.files.content import save_file

CLERK = ActingUser("VP01", "")
QUESTION = "Phê chuẩn kết quả bầu Phó Chủ tịch Hội đồng nhân dân xã Tân Phú"
WORDING = (
    "Điều 1. Phê chuẩn kết quả bầu chức vụ Phó Chủ tịch Hội đồng nhân dân xã Tân Phú"
    " đối với bà Lâm Thị Thu Cúc.\n"
    "Điều 2. Nghị quyết này có hiệu lực kể từ ngày ký."
)
SUBMISSION = (
    "TỜ TRÌNH\n\nHội đồng nhân dân xã Tân Phú đã bầu bà Lâm Thị Thu Cúc làm Phó Chủ tịch"
    " với 24/25 phiếu. Kính đề nghị Thường trực Hội đồng nhân dân tỉnh phê chuẩn.\n"
)


def add_demo_decision(site: Site) -> None:
    now = site.now()
    names = accounts.names(site.auth)
    digest = save_file(site.office, site.auth.settings, BytesIO(SUBMISSION.encode()), now)
    with change(site.office, CLERK, now) as tx:
        body, *_ = queries.deciding_bodies(tx.connection, localtime(now).date()).values()
        id = tx.insert(
            decisions,
            body=to_builtins(body),
            question=QUESTION,
            about="",
            submission="Tờ trình số 05/TTr-HĐND của Thường trực HĐND xã Tân Phú",
            wording=WORDING,
            deadline=deadline_of(localtime(now + 10 * DAY).date(), "17:00"),
        )
        queries.FILES.amend(tx, id, [(digest, "Tờ trình của xã Tân Phú.txt")], "")
        operations.send(tx, queries.get_decision(tx.connection, id), body, names)
        decision = queries.get_decision(tx.connection, id)
    for member in body.members[1:]:
        with change(site.office, ActingUser(member, ""), now) as tx:
            operations.cast(tx, decision, member, Choice.FOR, "", seen=0)

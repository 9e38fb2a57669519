"""Made-up submissions that wait in the citizens' inbox."""

import secrets

from msgspec.structs import replace

from hub.auth.service import MINUTE
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.casework.feedback.intake import CITIZEN
from office.council.places.queries import commune_names
from office.kit.changes import change
from office.public.citizen_inbox import operations
from office.public.citizen_inbox.rules import TRACK_OF, Kind
from office.public.submissions import store

SENT = {
    Kind.PETITION: store.Content(
        text="Tôi là Lê Thị Hoa. Cầu dân sinh qua suối đã yếu, mùa mưa học sinh phải đi vòng 4 km. "
        "Đề nghị bố trí vốn làm cầu mới. Cần hỏi thêm xin gặp trưởng thôn, ông Trần Văn Bảy.",
        name="Lê Thị Hoa",
        phone="0900000101",
    ),
    Kind.COMPLAINT: store.Content(
        text="Quyết định bồi thường đất của gia đình tôi tính thiếu 42 m² đất ở. Đề nghị đo lại.",
        name="Phạm Văn Tư",
        address="Số 12 đường Bến Đò",
    ),
    Kind.GENERAL: store.Content(text="Đèn đường trước cổng chợ tắt đã hai tuần, tối rất khó đi."),
    Kind.DENUNCIATION: store.Content(
        text="Có người thu thêm tiền ngoài quy định khi nhận hồ sơ cấp giấy chứng nhận.",
        name="Đỗ Minh Khang",
        address="Số 5 ngõ Giếng",
    ),
}


def add_demo_data(site: Site) -> None:
    settings = site.auth.settings
    with change(site.office, CLERK, site.now()) as tx:
        operations.set_switch(tx, on=True)
    with change(site.office, CITIZEN, site.now()) as tx:
        details = {"place": next(iter(commune_names(tx.connection).values()), "")}
        for number, (kind, content) in enumerate(SENT.items()):
            new = store.NewSubmission(
                track=TRACK_OF[kind],
                key=secrets.token_hex(16),
                content=replace(content, details=details),
                language="vi",
                at=tx.now - (len(SENT) - number) * 47 * MINUTE,
            )
            submission = store.add(tx.connection, store.key_of(settings), new)
            operations.receive(tx, settings, submission, kind)

"""A few comments of the made-up delegates on the draft resolutions."""

from db.engine import write
from hub.auth.service import DAY
from hub.meeting.kinds import ItemKind
from hub.web.users import Site
from office.planning.convening.comments.tables import comments

WRITTEN = {
    "HG017": "Đề nghị ghi rõ nguồn kinh phí và cơ quan chịu trách nhiệm cho từng nhiệm vụ.",
    "HG042": "Thời hạn thực hiện quá gấp đối với các xã miền núi. Đề nghị lùi thêm một quý.",
    "HG066": "Cần bổ sung số liệu của năm trước để đại biểu so sánh.",
}


def add_demo_comments(site: Site) -> None:
    items = site.at_hand().items.values()
    drafts = [
        item.id for item in items if item.kind in (ItemKind.DRAFT_RESOLUTION, ItemKind.REPORT)
    ]
    rows = [
        {"item": item, "person": person, "text": text}
        for item, (person, text) in zip([drafts[-1], *drafts[-2:]], WRITTEN.items(), strict=True)
    ]
    alike = {"session": site.sessions.current(), "version": 0, "at": site.now() - 6 * DAY}
    with write(site.office) as connection:
        connection.execute(comments.insert().values(**alike), rows)

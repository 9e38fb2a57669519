"""The portal's name, contact details and meetings with voters."""

from hub.auth.audit import ActingUser
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.kit.changes import change
from office.kit.council import store
from office.public.publishing import editions
from office.public.publishing.meetings.offers import draft_of, planned_meetings
from office.public.publishing.meetings.public import MEETINGS

LOOK = {
    "level": "province",
    "name": "Hội đồng nhân dân tỉnh Hương Giang",
    "title": "Đại biểu nhân dân tỉnh Hương Giang",
    "name_en": "People's Council of Hương Giang province",
    "title_en": "People's Delegates of Hương Giang",
    "address": "Văn phòng Đoàn ĐBQH và HĐND tỉnh Hương Giang, số 1 đường Bến Sông",
    "phone": "1022",
    "email": "vanphong@huonggiang.example",
    "responsible": "Bà Trần Thị Minh Thu, Chánh Văn phòng",
    "data_protection": "Phòng Hành chính, Tổ chức, Quản trị; dulieu@huonggiang.example",
    "lacks": "Phụ đề trực tiếp sai nhiều với tiếng địa phương. Bản đã sửa có sau phiên họp.",
    "help": "Gọi 1022 hoặc đến quầy một cửa của xã, phường. Trả lời trong 5 ngày làm việc.",
}


def set_demo_look(site: Site) -> None:
    with change(site.office, ActingUser("hub", ""), site.now()) as tx:
        store.save(tx, **LOOK)


def publish_demo_meetings(site: Site) -> None:
    with change(site.office, CLERK, site.now()) as tx:
        for meeting in planned_meetings(tx.connection, tx.now):
            editions.publish(tx, MEETINGS, meeting.key, draft_of(meeting))

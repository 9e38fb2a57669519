"""The data folders that a simulation starts from."""

from contextlib import closing
from pathlib import Path

from sqlalchemy import select

from hub.auth import accounts
from hub.auth.audit import ActingUser
from hub.auth.service import MINUTE, Door
from hub.meeting.people import Role
from nghitruong.cli.demo import open_demonstration
from office.kit.changes import change
from office.kit.notices.tables import mailbox
from tests.office.council.roster.lists import import_list
from tests.office.secretariat import Visitor
from tests.simulation.people import People
from tests.simulation.server import FIRST_DAY, Clock, Server, local_settings, seed_secrets

STARTS = ("demo", "empty")
FULL_DEMO = "full-demo"  # whose jobs have also made its documents and published its session
DEMO_JOBS_TAKE = 10 * MINUTE
STAFF = {"admin": Role.ADMINISTRATOR, "lan": Role.CLERK, "minh": Role.CLERK}
ROSTER = """DANH SÁCH ĐẠI BIỂU HĐND TỈNH MẪU BÌNH KHÓA X, NHIỆM KỲ 2026-2031;;;;
STT;Họ và tên;Chức vụ;Tổ đại biểu;Email;Ngày sinh
1;Tôn Thất Khiêm;Chủ tịch HĐND tỉnh;1;khiem@example.test;01/03/1971
2;Lương Bích Ngà;Phó Chủ tịch HĐND tỉnh;1;nga@example.test;02/03/1972
3;Kiều Đình Toại;Trưởng Ban Pháp chế HĐND tỉnh;1;toai@example.test;03/03/1973
4;Đoàn Mỹ Duyên;Ủy viên Ban Pháp chế HĐND tỉnh;1;duyen@example.test;04/03/1974
5;Khúc Thụy Miên;Thư ký kỳ họp;2;mien@example.test;05/03/1975
6;Âu Dương Phát;Trưởng Ban Kinh tế - Ngân sách HĐND tỉnh;2;phat@example.test;06/03/1976
7;Lò Thị Sim;Ủy viên Ban Kinh tế - Ngân sách HĐND tỉnh;2;sim@example.test;07/03/1977
8;Giàng A Páo;Tổ trưởng;2;;08/03/1978
9;Từ Hải Yến;Đại biểu;2;yen@example.test;09/03/1979
"""


def install(start: str, data: Path) -> None:
    """Make the demonstration, or an installation with staff and a roster and nothing else."""
    seed_secrets(start)
    clock = Clock()
    data.mkdir()
    if start == FULL_DEMO:
        clock.now -= DEMO_JOBS_TAKE
    if start != "empty":
        open_demonstration(local_settings(data)).close()
    with closing(Server(data, clock)) as server:
        if start == "empty":
            _add_people(server)
        _add_mailboxes(server)
        server.settle()
        while clock.now < FIRST_DAY:
            clock.now += MINUTE // 12
            server.settle()


def _add_people(server: Server) -> None:
    for login, role in STAFF.items():
        account = accounts.NewAccount(person=login, name=login.title(), standing=(role,))
        accounts.add(server.app.doors, account, ActingUser("admin", ""), server.clock.now)
    clerk = Visitor(server.origin)
    clerk.browser.close()
    people = People(server)
    clerk.browser = people.present["lan"].browser
    clerk.browser.cookies.update(people.sign_in("lan", Door.DESK))
    import_list(clerk, ROSTER)


def _add_mailboxes(server: Server) -> None:
    """Give a mail address to everybody who has more to do than to attend."""
    people = People(server).present.values()
    with change(server.office, ActingUser("admin", ""), server.clock.now) as tx:
        known = set(tx.connection.scalars(select(mailbox.c.person)))
        for person in people:
            if person.doors and person.role not in ("delegate", "guest") and person.id not in known:
                address = f"{person.id.lower()}@example.test"
                tx.insert(mailbox, person=person.id, address=address, language="vi", muted="")

"""An invented commune's resolution on a replaced basis, and a committee's finding on it."""

from hub.clock import localtime
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from nghitruong.demo.office.units import COMMITTEES
from office.decisions.library.adding import add_act
from office.decisions.library.reading.acts import read_act
from office.decisions.library.review import confirm_acts, confirm_relations
from office.decisions.record.life.tables import links
from office.kit.changes import change
from office.oversight.legal_review.acts import act_id
from office.oversight.legal_review.operations import FindingText, save_finding
from office.oversight.legal_review.rules import Verdict
from office.papers.outgoing.series import issuing_units

FILE = "uu-loc-quy-thien-tai.txt"
PASSAGE = "Điều 2. Mỗi hộ gia đình nộp 200.000 đồng mỗi năm vào quỹ khắc phục thiên tai của xã."
RESOLUTION = f"""HỘI ĐỒNG NHÂN DÂN XÃ ƯU LỘC
Số: 04/{{year}}/NQ-HĐND
Ưu Lộc, ngày 22 tháng 12 năm {{year}}
NGHỊ QUYẾT
Quy định việc lập quỹ khắc phục thiên tai của xã
Căn cứ Nghị quyết số 09/2021/NQ-HĐND ngày 13 tháng 8 năm 2021 của HĐND tỉnh Hương Giang;
QUYẾT NGHỊ:
Điều 1. Lập quỹ khắc phục thiên tai của xã Ưu Lộc.
{PASSAGE}
Điều 3. Ủy ban nhân dân xã quản lý quỹ và hằng năm báo cáo Ủy ban nhân dân huyện./."""


def add_demo_finding(site: Site) -> None:
    paragraphs = RESOLUTION.format(year=localtime(site.now()).year - 1).splitlines()
    with change(site.office, CLERK, site.now()) as tx:
        key, _ = add_act(tx, read_act(paragraphs, FILE), FILE, None)
        confirm_acts(tx, [act_id(key)])
        proposed = links.select().with_only_columns(links.c.id).filter_by(resolution=key)
        confirm_relations(tx, tx.connection.scalars(proposed).all())
        units = issuing_units(tx.connection)
        finding = FindingText(
            reviewer=next(name for name, row in units.items() if row.name == COMMITTEES[0]),
            verdict=Verdict.UNLAWFUL,
            passage=PASSAGE,
            grounds="Đặt ra khoản thu bắt buộc mà không có văn bản nào giao. "
            "Nghị quyết số 09/2021/NQ-HĐND dùng làm căn cứ đã bị thay thế.",
            request="Dừng thu và bãi bỏ Điều 2 tại kỳ họp gần nhất.",
        )
        save_finding(tx, act_id(key), finding)

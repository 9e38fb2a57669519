"""What the leak test plants and allows for imported acts."""

from sqlalchemy import select

from hub.clock import localtime
from office.decisions.library.adding import add_act
from office.decisions.library.reading.acts import read_act
from office.decisions.library.review import confirm_acts, confirm_relations, remove_act
from office.decisions.record.life.tables import entered, links
from office.kit.changes import change
from office.public.publishing import editions
from office.public.publishing.resolutions.drafts import drafts
from office.public.publishing.resolutions.offers import draft_of
from office.public.publishing.resolutions.shapes import RESOLUTIONS
from tests.hub.auth.hall import THE_HUB
from tests.office.public.publishing.council import soon

MARKED = {
    "library_date_provisions": "act",
    "library_passage": "act article text",
    "library_passage_terms": "terms",
    "resolution_stage": "resolution stage",
}
NOT_CRAWLED = {}


def import_act(tx, number, title, body, *, checked=True):
    lines = [
        "HỘI ĐỒNG NHÂN DÂN TỈNH SÔNG THANH",
        f"Số: {number:02}/2024/NQ-HĐND",
        "Sông Thanh, ngày 10 tháng 7 năm 2024",
        "NGHỊ QUYẾT",
        title,
        *f"{body}/.\nCHỦ TỊCH\nNguyễn Văn Bình".splitlines(),
    ]
    key, _ = add_act(tx, read_act(lines, "zztentep.txt"), "zztentep.txt", None)
    id = int(key[1:])
    confirm_acts(tx, [id] if checked else [])
    return id


def plant(council):
    now, paths = council.office.hub.clock.now(), []
    with change(council.papers.office, THE_HUB, now) as tx:

        def add(word, shows_at=None, *, checked=True):
            number = 81 + len(paths)
            body = f"Điều 1. Hỗ trợ hỏa táng {word}."
            if paths:
                body += "\nĐiều 2. Bãi bỏ Điều 1 của Nghị quyết số 81/2024/NQ-HĐND."
            id = import_act(tx, number, f"Về hỏa táng {word}", body, checked=checked)
            own = select(links.c.id).filter_by(resolution=f"n{id}")
            confirm_relations(tx, tx.connection.scalars(own).all())
            key = f"{number}-2024-nq-hdnd-n{id}"
            paths.append(f"/resolutions/{key}")
            if shows_at is not None:
                [draft] = drafts(tx.connection, localtime(now).date(), [key])
                editions.publish(tx, RESOLUTIONS, key, draft_of(draft), shows_at)
            return id, key

        add("cho hộ nghèo", now)
        add("zzchuakiemtra", checked=False)
        add("zzhengio", soon(3))
        tx.update(entered, add("zzchuadang")[0], notation="84/zzsohieu")
        editions.withdraw(tx, RESOLUTIONS, add("zzdago", now)[1])
        remove_act(tx, add("zzdaxoa", now)[0])
    grounds = [f"{paths[0]}?grounds={place}" for place in ("0", "0-1")]
    return [*paths, *grounds, "/search?q=hoa+tang+the+nao", "/resolutions?q=hoa+tang+the+nao"]

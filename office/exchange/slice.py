"""The exchange of documents over the axis."""

from office.exchange import bodies, in_pages, out_pages, overview, sending
from office.exchange.demo import DEMO_POST, add_demo_post
from office.exchange.rounds import ROUND
from office.exchange.tables import PATH
from office.kit.files.attachments import MOST
from office.kit.slice import Area, Entry, Page, Slice
from office.registers.rights import KEEP

KEEPERS, IN, OUT = KEEP.allowed, f"{PATH}/in/{{id}}", f"{PATH}/out/{{id}}"

SLICE = Slice(
    pages=[
        Page(PATH, KEEPERS, overview.page, overview.poll_now),
        Page(f"{PATH}/bodies", KEEPERS, bodies.page, bodies.act, fields=overview.SHOWN + 10),
        Page(IN, KEEPERS, in_pages.page, in_pages.act),
        Page(f"{IN}/refuse", KEEPERS, in_pages.refuse, in_pages.refuse),
        Page(f"{IN}/keep", KEEPERS, in_pages.keep, in_pages.keep),
        Page(f"{IN}/secret", KEEPERS, in_pages.erase, in_pages.erase),
        Page(f"{IN}/raw", KEEPERS, in_pages.raw),
        Page(f"{IN}/files/{{file}}", KEEPERS, in_pages.file),
        Page(OUT, KEEPERS, out_pages.page, out_pages.send, fields=MOST + 10),
        Page(f"{OUT}/files/{{file}}", KEEPERS, out_pages.file),
        Page(f"{OUT}/update", KEEPERS, out_pages.update_page, out_pages.update, fields=MOST + 10),
        Page(f"{OUT}/recall", KEEPERS, out_pages.recall, out_pages.recall),
    ],
    entries=[Entry(Area.REGISTERS, "exchange.title", PATH, overview.waiting)],
    jobs=[ROUND, bodies.FETCH, DEMO_POST],
    today=overview.today,
    manual="exchange",
    for_macros={"exchange_moment": overview.moment},
    demo=add_demo_post,
    annulled=sending.recall,
)

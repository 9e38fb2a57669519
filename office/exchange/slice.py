"""Registers the exchange of documents over the axis, the government's service that carries them."""

from office.exchange import axis_list, bodies, inbox_views, operations, outbox_views, overview
from office.exchange.ends.connection import CONNECTION
from office.exchange.erasure import erase_papers
from office.exchange.history import exchange_events
from office.exchange.rechecks import RECHECK
from office.exchange.rounds import ROUND
from office.exchange.status import statuses_of
from office.exchange.tables import PATH, WITHDRAWN
from office.kit.files.attachments import MAX_ATTACHMENTS
from office.kit.hooks import DeliveryChannel, Section, Slot
from office.kit.slice import Area, Entry, Page, Slice
from office.kit.text import format_timestamp
from office.registers.permissions import KEEP

KEEPERS, IN, OUT = KEEP.allowed, f"{PATH}/in/{{id}}", f"{PATH}/out/{{id}}"

SLICE = Slice(
    pages=[
        Page(PATH, KEEPERS, overview.page, overview.act),
        Page(f"{PATH}/bodies", KEEPERS, bodies.page, bodies.act, fields=overview.SHOWN + 10),
        Page(IN, KEEPERS, inbox_views.page, inbox_views.act),
        Page(f"{IN}/refuse", KEEPERS, inbox_views.refuse, inbox_views.refuse),
        Page(f"{IN}/keep", KEEPERS, inbox_views.decline_recall, inbox_views.decline_recall),
        Page(f"{IN}/secret", KEEPERS, inbox_views.erase, inbox_views.erase),
        Page(f"{IN}/raw", KEEPERS, inbox_views.download_package),
        Page(f"{IN}/files/{{file}}", KEEPERS, inbox_views.file),
        Page(OUT, KEEPERS, outbox_views.page, outbox_views.send, fields=MAX_ATTACHMENTS + 10),
        Page(f"{OUT}/files/{{file}}", KEEPERS, outbox_views.file),
        Page(
            f"{OUT}/update",
            KEEPERS,
            outbox_views.update_page,
            outbox_views.update,
            fields=MAX_ATTACHMENTS + 10,
        ),
        Page(f"{OUT}/recall", KEEPERS, outbox_views.recall, outbox_views.recall),
    ],
    entries=[Entry(Area.DOCUMENTS, "exchange.title", PATH, overview.waiting, order=5)],
    jobs=[ROUND, RECHECK, axis_list.FETCH, axis_list.REFRESH],
    today=overview.today,
    connections=[CONNECTION],
    manual="exchange",
    for_macros={"exchange_moment": format_timestamp},
    annulled=operations.on_annulled,
    subjects_erased=erase_papers,
    sections=[
        Section(
            Slot.INCOMING_ARRIVAL,
            "exchange/parts.html",
            "came_by_axis",
            inbox_views.package_of_entry,
        )
    ],
    delivery_channel=DeliveryChannel(
        template="exchange/parts.html",
        load=outbox_views.offer,
        history=exchange_events,
        statuses=statuses_of,
        withdrawn=WITHDRAWN,
        reaches=operations.reached_lines,
        send=operations.send_at_issue,
    ),
)

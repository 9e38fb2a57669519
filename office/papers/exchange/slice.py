"""Registers the exchange of documents over the axis, the government's service that carries them."""

from office.kit.connections import SERVICE_CONNECTIONS
from office.kit.files.attachments import MAX_ATTACHMENTS
from office.kit.hooks import MACRO_VALUES, SECTIONS, SUBJECTS_ERASED, Section, Slot
from office.kit.slice import Area, Entry, Page, Slice
from office.kit.text import format_timestamp
from office.papers.exchange import (
    axis_list,
    bodies,
    inbox_views,
    operations,
    outbox_views,
    overview,
)
from office.papers.exchange.edxml.statuses import StatusCode
from office.papers.exchange.ends.connection import CONNECTION
from office.papers.exchange.erasure import erase_papers
from office.papers.exchange.history import exchange_events
from office.papers.exchange.rechecks import RECHECK
from office.papers.exchange.rounds import ROUND
from office.papers.exchange.status import statuses_of
from office.papers.exchange.tables import PATH, WITHDRAWN
from office.papers.outgoing.hooks import DELIVERY_CHANNEL, PAPER_ANNULLED, DeliveryChannel
from office.papers.registers.permissions import KEEP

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
    manual="exchange",
    hooks=[
        SERVICE_CONNECTIONS.implement([CONNECTION]),
        MACRO_VALUES.implement({"exchange_moment": format_timestamp, "StatusCode": StatusCode}),
        PAPER_ANNULLED.implement(operations.on_annulled),
        SUBJECTS_ERASED.implement(erase_papers),
        SECTIONS.implement(
            [
                Section(
                    Slot.INCOMING_ARRIVAL,
                    "exchange/parts.html",
                    "came_by_axis",
                    inbox_views.package_of_entry,
                )
            ]
        ),
        DELIVERY_CHANNEL.implement(
            DeliveryChannel(
                template="exchange/parts.html",
                load=outbox_views.offer,
                history=exchange_events,
                statuses=statuses_of,
                withdrawn=WITHDRAWN,
                reaches=operations.reached_lines,
                send=operations.send_at_issue,
            )
        ),
    ],
)

"""The hub's figures for a scraper, in Prometheus' words: how much and how long, never who or what.

The library is loaded when somebody first asks; counting itself is `hub/figures.py`.
"""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING, Any, NamedTuple

from starlette.responses import Response
from starlette.routing import Route

from db.trouble import Trouble
from hub.app.watching import outboxes

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping

    from prometheus_client import CollectorRegistry
    from prometheus_client.metrics_core import Metric
    from starlette.requests import Request

    from hub.app.house import House
    from hub.figures import Buckets

    Values = Mapping[Any, float]  # by the values of the labels

PREFIX = "nghitruong_"


class Measure(NamedTuple):
    """What one metric is called, of which kind it is, and what exactly it measures."""

    name: str
    kind: str
    help: str
    labels: tuple[str, ...] = ()


MEASURES = {
    measure.name: measure
    for measure in (
        Measure("hub_info", "gauge", "The hub's name. Always 1.", ("hub",)),
        Measure(
            "ready",
            "gauge",
            "1 while this hub can record commands, else 0. The same test as /readyz.",
        ),
        Measure("disk_full", "gauge", "1 while the record's disk is full, else 0."),
        Measure(
            "disk_unwritable", "gauge", "1 while the record's disk is read-only or failing, else 0."
        ),
        Measure(
            "screens",
            "gauge",
            "Connected screens. The link slow marks those that fall behind.",
            ("kind", "link"),
        ),
        Measure(
            "commands_total",
            "counter",
            "Answered commands, retries included. The command unreadable counts malformed ones.",
            ("command", "outcome"),
        ),
        Measure(
            "commit_seconds",
            "histogram",
            "One journal transaction: lock wait, decision, write and commit.",
        ),
        Measure("batch_commands", "histogram", "Commands per journal transaction."),
        Measure(
            "fanout_seconds",
            "histogram",
            "From commit until an event's last frame is handed to the kernel; network and "
            "rendering are extra. Updates by the way picture are batched for up to 50 ms on "
            "purpose.",
            ("way",),
        ),
        Measure(
            "loop_lag_seconds",
            "histogram",
            "Event loop lag, sampled four times a second.",
        ),
        Measure(
            "hub_lag_seconds",
            "histogram",
            "From a command at another hub until this hub shows its result. Includes that hub's "
            "commit and any clock skew.",
        ),
        Measure("outbox_bytes", "gauge", "Bytes queued for all screens, without kernel buffers."),
        Measure("outbox_largest_bytes", "gauge", "The longest queue of a single screen."),
        Measure(
            "screens_dropped_total", "counter", "Connections that the hub closed.", ("reason",)
        ),
        Measure(
            "sockets_refused_total",
            "counter",
            "Refused connections: not_signed_in, not_allowed, record_unreachable (the sign-in "
            "could not be checked), too_many (from one address).",
            ("reason",),
        ),
        Measure("commits_unknown_total", "counter", "Commits whose acknowledgement was lost."),
        Measure("sessions", "gauge", "Sessions in the record."),
        Measure(
            "sessions_open",
            "gauge",
            "Sessions in this hub's memory: in progress, or viewed in the last ten minutes.",
        ),
        Measure("journal_head", "gauge", "The number of a session's last event.", ("session",)),
    )
}


class HouseFigures:
    """Collects the figures of one house when a scraper asks; must be asked on the house's loop."""

    def __init__(self, house: House) -> None:
        self._house = house

    def describe(self) -> list[Metric]:
        """Promise nothing beforehand, so that registering counts nothing."""
        return []

    def collect(self) -> Iterator[Metric]:
        """Return every metric as it is now."""
        figures = self._house.figures
        for name, values in self._simple():
            yield simple(MEASURES[name], values)
        yield histogram(MEASURES["commit_seconds"], {(): figures.commit})
        yield histogram(MEASURES["batch_commands"], {(): figures.batch})
        ways = {(way,): buckets for way, buckets in figures.fanout.items()}
        yield histogram(MEASURES["fanout_seconds"], ways)
        yield histogram(MEASURES["loop_lag_seconds"], {(): figures.loop})
        yield histogram(MEASURES["hub_lag_seconds"], {(): figures.lag})

    def _simple(self) -> Iterable[tuple[str, Values]]:
        house, figures = self._house, self._house.figures
        screens = house.watch.screens()
        waiting = outboxes(screens)
        links = Counter((one.kind, "live" if one.live else "slow") for one in screens)
        known = {n: glance.head for n, glance in house.listing.glances.items()}
        now = {n: live.keeper.head.number for n, live in house.meetings.items()}
        return (
            ("hub_info", {(house.watch.hub,): 1}),
            ("ready", {(): int(house.is_ready())}),
            ("disk_full", {(): int(house.hindrance.disk is Trouble.FULL)}),
            ("disk_unwritable", {(): int(house.hindrance.disk is Trouble.UNWRITABLE)}),
            ("screens", links),
            ("commands_total", figures.commands),
            ("outbox_bytes", {(): waiting["outbox"]}),
            ("outbox_largest_bytes", {(): waiting["outbox_most"]}),
            ("screens_dropped_total", _by(figures.dropped)),
            ("sockets_refused_total", _by(figures.refused)),
            ("commits_unknown_total", {(): figures.unknown}),
            ("sessions", {(): len(known)}),
            ("sessions_open", {(): len(now)}),
            ("journal_head", {(str(n),): head for n, head in (known | now).items()}),
        )


def _by(counts: Mapping[str, int]) -> Values:
    return {(reason,): count for reason, count in counts.items()}


def simple(measure: Measure, values: Values) -> Metric:
    """Return a counter or a gauge."""
    from prometheus_client.metrics_core import CounterMetricFamily, GaugeMetricFamily

    family = CounterMetricFamily if measure.kind == "counter" else GaugeMetricFamily
    made = family(PREFIX + measure.name, measure.help, labels=measure.labels)
    for labels, value in values.items():
        made.add_metric(labels, value)
    return made


def histogram(measure: Measure, by: Mapping[Any, Buckets]) -> Metric:
    """Return a histogram; its buckets count upwards, as a scraper wants them."""
    from prometheus_client.metrics_core import HistogramMetricFamily

    made = HistogramMetricFamily(PREFIX + measure.name, measure.help, labels=measure.labels)
    for labels, buckets in by.items():
        upwards, count = [], 0
        for bound, counted in zip((*buckets.bounds, "+Inf"), buckets.counts, strict=True):
            count += counted
            upwards.append((str(bound), count))
        made.add_metric(labels, upwards, buckets.total)
    return made


class Metrics:
    """The page `/metrics` of one house, with a registry of its own."""

    def __init__(self, house: House) -> None:
        self._house = house
        self._registry: CollectorRegistry | None = None

    async def page(self, _: Request) -> Response:
        """Answer a scraper; on the loop, where the figures stand still meanwhile."""
        from prometheus_client.exposition import CONTENT_TYPE_LATEST, generate_latest

        if self._registry is None:
            self._registry = _registry(self._house)
        text = generate_latest(self._registry)
        return Response(text, headers={"content-type": CONTENT_TYPE_LATEST})

    def routes(self) -> list[Route]:
        """Return the page's route."""
        return [Route("/metrics", self.page, methods=["GET"])]


def _registry(house: House) -> CollectorRegistry:
    from prometheus_client import CollectorRegistry, ProcessCollector

    made = CollectorRegistry(auto_describe=False)
    made.register(HouseFigures(house))
    ProcessCollector(registry=made)
    return made

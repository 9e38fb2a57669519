"""Export Prometheus metrics: counts and durations, never people or content.

The client library is imported on the first request. `hub/metrics.py` does the counting.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from typing import TYPE_CHECKING, Any, NamedTuple

from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from db.faults import StorageFault
from hub.metrics import Histogram
from nghitruong.app.monitor import outbox_sizes

if TYPE_CHECKING:
    from prometheus_client import CollectorRegistry
    from prometheus_client.metrics_core import Metric

    from nghitruong.app.application import Application


type Values = Mapping[Any, float]  # by the values of the labels

PREFIX = "nghitruong_"


class Measure(NamedTuple):
    """A metric's definition."""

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
        Measure("file_store_up", "gauge", "1 while the office's file store is usable, else 0."),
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
            "rendering are extra. Updates by the way picture are batched on purpose: for 50 ms, "
            "or up to 300 ms while many screens reconnect.",
            ("way",),
        ),
        Measure("loop_lag_seconds", "histogram", "Event loop lag, sampled four times a second."),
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


class HubCollector:
    """The Prometheus collector. Must be called on the event loop."""

    def __init__(self, app: Application) -> None:
        self._app = app

    def describe(self) -> list[Metric]:
        """Return nothing, so that registration does not trigger a collection."""
        return []

    def collect(self) -> Iterator[Metric]:
        figures = self._app.figures
        for name, values in self._simple():
            yield scalar_metric(MEASURES[name], values)
        yield histogram(MEASURES["commit_seconds"], {(): figures.commit})
        yield histogram(MEASURES["batch_commands"], {(): figures.batch})
        ways = {(way,): buckets for way, buckets in figures.fanout.items()}
        yield histogram(MEASURES["fanout_seconds"], ways)
        yield histogram(MEASURES["loop_lag_seconds"], {(): figures.loop})
        yield histogram(MEASURES["hub_lag_seconds"], {(): figures.lag})

    def _simple(self) -> Iterable[tuple[str, Values]]:
        app = self._app
        figures = self._app.figures
        screens = app.watch.screens()
        waiting = outbox_sizes(screens)
        links = Counter((screen.kind, "live" if screen.live else "slow") for screen in screens)
        stored_heads = {n: glance.head for n, glance in app.listing.glances.items()}
        live_heads = {n: live.processor.head.number for n, live in app.meetings.items()}
        return (
            ("hub_info", {(app.watch.hub,): 1}),
            ("ready", {(): int(app.is_ready())}),
            ("file_store_up", {(): int(app.file_store.available)}),
            ("disk_full", {(): int(app.storage_monitor.disk is StorageFault.FULL)}),
            ("disk_unwritable", {(): int(app.storage_monitor.disk is StorageFault.UNWRITABLE)}),
            ("screens", links),
            ("commands_total", figures.commands),
            ("outbox_bytes", {(): waiting["outbox"]}),
            ("outbox_largest_bytes", {(): waiting["outbox_most"]}),
            ("screens_dropped_total", _by_reason(figures.dropped)),
            ("sockets_refused_total", _by_reason(figures.refused)),
            ("commits_unknown_total", {(): figures.unknown}),
            ("sessions", {(): len(stored_heads)}),
            ("sessions_open", {(): len(live_heads)}),
            ("journal_head", {(str(n),): head for n, head in (stored_heads | live_heads).items()}),
        )


def _by_reason(counts: Mapping[str, int]) -> Values:
    return {(reason,): count for reason, count in counts.items()}


def scalar_metric(measure: Measure, values: Values) -> Metric:
    """Return a counter or a gauge."""
    from prometheus_client.metrics_core import CounterMetricFamily, GaugeMetricFamily

    family = CounterMetricFamily if measure.kind == "counter" else GaugeMetricFamily
    metric = family(PREFIX + measure.name, measure.help, labels=measure.labels)
    for labels, value in values.items():
        metric.add_metric(labels, value)
    return metric


def histogram(measure: Measure, by_labels: Mapping[Any, Histogram]) -> Metric:
    """Return a histogram with cumulative buckets."""
    from prometheus_client.metrics_core import HistogramMetricFamily

    metric = HistogramMetricFamily(PREFIX + measure.name, measure.help, labels=measure.labels)
    for labels, buckets in by_labels.items():
        cumulative = []
        count = 0
        for bound, counted in zip((*buckets.bounds, "+Inf"), buckets.counts, strict=True):
            count += counted
            cumulative.append((str(bound), count))
        metric.add_metric(labels, cumulative, buckets.total)
    return metric


class MetricsEndpoint:
    """Serves `/metrics` from its own registry."""

    def __init__(self, app: Application) -> None:
        self._app = app
        self._registry: CollectorRegistry | None = None

    async def page(self, _: Request) -> Response:
        """Runs on the event loop, so that the values cannot change during collection."""
        from prometheus_client.exposition import CONTENT_TYPE_LATEST, generate_latest

        if self._registry is None:
            self._registry = _registry(self._app)
        text = generate_latest(self._registry)
        return Response(text, headers={"content-type": CONTENT_TYPE_LATEST})

    def routes(self) -> list[Route]:
        return [Route("/metrics", self.page, methods=["GET"])]


def _registry(app: Application) -> CollectorRegistry:
    from prometheus_client import CollectorRegistry, ProcessCollector

    registry = CollectorRegistry(auto_describe=False)
    registry.register(HubCollector(app))
    ProcessCollector(registry=registry)
    return registry

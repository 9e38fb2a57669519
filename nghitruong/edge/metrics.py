"""An edge's figures for a scraper, which brings the token of the settings."""

from collections import Counter
from collections.abc import Iterator
from typing import TYPE_CHECKING

from starlette.requests import Request
from starlette.responses import PlainTextResponse, Response
from starlette.routing import Route

from hub.web.guard import token_matches
from nghitruong.app.metrics import MEASURES, Measure, histogram, scalar_metric
from nghitruong.app.monitor import outbox_sizes

if TYPE_CHECKING:
    from prometheus_client import CollectorRegistry
    from prometheus_client.metrics_core import Metric

    from nghitruong.edge.application import EdgeApplication

FEEDER = Measure("edge_info", "gauge", "The hub that feeds this edge; always 1.", ("feeder",))
AGE = Measure("feed_age_seconds", "gauge", "How long ago the feeding hub was heard.")
FRESH = Measure("feed_fresh", "gauge", "1 while what is shown is known to be the last truth.")
REREAD = Measure("feed_reread_total", "counter", "How often something was lost and read anew.")


class EdgeCollector:
    """Collects the figures of one edge when a scraper asks; must be asked on its loop."""

    def __init__(self, edge: EdgeApplication) -> None:
        self._edge = edge

    def describe(self) -> list[Metric]:
        """Promise nothing beforehand, so that registering counts nothing."""
        return []

    def collect(self) -> Iterator[Metric]:
        """Return every metric as it is now."""
        edge, figures, screens = self._edge, self._edge.metrics, self._edge.screens()
        waiting = outbox_sizes(screens)
        links = Counter((screen.kind, "live" if screen.live else "slow") for screen in screens)
        yield scalar_metric(MEASURES["hub_info"], {(edge.settings.hub,): 1})
        yield scalar_metric(MEASURES["screens"], links)
        yield scalar_metric(MEASURES["outbox_bytes"], {(): waiting["outbox"]})
        yield scalar_metric(MEASURES["outbox_largest_bytes"], {(): waiting["outbox_most"]})
        for name, counted in (
            ("screens_dropped_total", figures.dropped),
            ("sockets_refused_total", figures.refused),
        ):
            yield scalar_metric(MEASURES[name], {(why,): count for why, count in counted.items()})
        yield scalar_metric(FEEDER, {(edge.feeder,): 1} if edge.feeder else {})
        yield scalar_metric(AGE, {(): edge.age()})
        yield scalar_metric(FRESH, {(): edge.fresh})
        yield scalar_metric(REREAD, {(): edge.reread})
        ways = {(way,): buckets for way, buckets in figures.fanout.items()}
        yield histogram(MEASURES["fanout_seconds"], ways)
        yield histogram(MEASURES["loop_lag_seconds"], {(): figures.loop})


class EdgeMetrics:
    """The page `/metrics` of one edge: nobody signs in here, so it opens by token alone."""

    def __init__(self, edge: EdgeApplication) -> None:
        self._edge = edge
        self._registry: CollectorRegistry | None = None

    async def page(self, request: Request) -> Response:
        """Answer a scraper."""
        from prometheus_client.exposition import CONTENT_TYPE_LATEST, generate_latest

        scheme, _, token = request.headers.get("authorization", "").partition(" ")
        known = token_matches(token, self._edge.settings.metrics_token)
        if scheme.lower() != "bearer" or not known:
            return PlainTextResponse("unknown token", 401, {"www-authenticate": "Bearer"})
        if self._registry is None:
            self._registry = _registry(self._edge)
        text = generate_latest(self._registry)
        return Response(text, headers={"content-type": CONTENT_TYPE_LATEST})

    def routes(self) -> list[Route]:
        """Return the page's route."""
        return [Route("/metrics", self.page, methods=["GET"])]


def _registry(edge: EdgeApplication) -> CollectorRegistry:
    from prometheus_client import CollectorRegistry, ProcessCollector

    result = CollectorRegistry(auto_describe=False)
    result.register(EdgeCollector(edge))
    ProcessCollector(registry=result)
    return result

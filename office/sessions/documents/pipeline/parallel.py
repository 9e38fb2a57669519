"""Renders the pages of a scan in several child processes, and gives them back in order."""

import os
from collections import deque
from collections.abc import Generator, Iterator, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack
from queue import SimpleQueue

from office.sessions.documents.pipeline.children import SECONDS, DocumentParser, start_parser
from office.sessions.documents.pipeline.converter import Workspace
from office.sessions.documents.rendering.messages import RenderedPage, Survey

MAX_PROCESSES = 4  # each needs up to 300 MB with its tesseract
MIN_PAGES = 2  # left after the first scanned one; fewer do not repay the start of a process


def render_pages(
    bench: Workspace,
    is_source: bool,
    numbers: Sequence[int],
    with_ocr: bool,
    *,
    one_core: bool = False,
) -> Generator[RenderedPage]:
    """Yield the pages with these numbers from the PDF that the workspace `bench` has open.

    `is_source` says that the PDF is the uploaded file itself. After the first page that needs OCR,
    the rest are rendered in parallel. Closing the generator ends the work on later pages.
    """
    processes = 1 if one_core else min(len(os.sched_getaffinity(0)), MAX_PROCESSES)
    for index, number in enumerate(numbers):
        page = bench.child.ask(RenderedPage, "page", number, with_ocr)
        yield page
        rest = numbers[index + 1 :]
        if page.scanned and with_ocr and processes > 1 and len(rest) >= MIN_PAGES:
            pdf = bench.source if is_source else bench.made
            yield from _in_parallel(pdf.fileno(), rest, min(processes, len(rest)))
            return


def _in_parallel(pdf: int, numbers: Sequence[int], processes: int) -> Iterator[RenderedPage]:
    idle = SimpleQueue[DocumentParser]()
    opened = set[DocumentParser]()

    def render(number: int) -> RenderedPage:
        parser = idle.get(timeout=SECONDS)
        try:
            if parser not in opened:
                parser.ask(Survey, "open", True)
                opened.add(parser)
            return parser.ask(RenderedPage, "page", number, True)
        finally:
            idle.put(parser)

    with ExitStack() as stack:
        parsers = []
        for _ in range(processes):
            # Opened anew, because duplicated descriptors share their position in the file.
            file = stack.enter_context(open(f"/proc/self/fd/{pdf}", "rb", 0))
            parsers.append(stack.enter_context(start_parser(file, file)))
            idle.put(parsers[-1])
        threads = stack.enter_context(ThreadPoolExecutor(processes, "page"))
        # On leaving, in reverse order: drop the waiting pages, end the running ones, then join.
        for parser in parsers:
            stack.callback(parser.kill)
        stack.callback(threads.shutdown, wait=False, cancel_futures=True)
        pending = deque[Future[RenderedPage]]()
        for number in numbers:
            pending.append(threads.submit(render, number))
            if len(pending) >= 2 * processes:
                yield pending.popleft().result()
        while pending:
            yield pending.popleft().result()

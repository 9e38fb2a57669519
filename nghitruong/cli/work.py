"""Runs the office's jobs, at a lower priority than any hub."""

import gc
import os
import pickle
import signal
import sys
from argparse import SUPPRESS, Namespace
from collections.abc import Callable
from threading import Thread

from hub import logs
from hub.memory import GrowthCollector, freeze_loaded, share_one_heap
from hub.settings import Settings
from nghitruong.cli import CommandError, Subparsers, command_parser, has_record, load_settings
from nghitruong.demo.office import install_demo_hooks
from office.kit.priority import lower_priority


def add_parser(subparsers: Subparsers) -> None:
    parser = command_parser(subparsers, "work", run)
    parser.add_argument("--watched", action="store_true", help=SUPPRESS)  # started by a hub


def run(arguments: Namespace) -> int:
    """Work until told to stop; 1 when a job was stuck."""
    settings = pickle.load(sys.stdin.buffer) if arguments.watched else load_settings(arguments.data)
    return run_worker(settings, watched=arguments.watched)


def run_worker(settings: Settings, *, until_idle: bool = False, watched: bool = False) -> int:
    """Run jobs until told to stop, or `until_idle`. Return the exit status."""
    share_one_heap()
    lower_priority()
    if not has_record(settings):
        raise CommandError("cli.no_record", data=settings.data_dir)
    with logs.configure_logging(settings.logs, settings.log_level):
        return _serve(settings, until_idle, watched)


def _serve(settings: Settings, until_idle: bool, watched: bool) -> int:
    gc.disable()  # what is loaded stays, and to look for garbage in it takes a sixth of the start
    from office.kit.database.engine import open_office
    from office.kit.jobs.worker import Worker
    from office.kit.registry import job_kinds
    from office.kit.rights.closed_accounts import refresh_closed_accounts
    from office.kit.stored_settings.store import current_settings
    from office.papers.exchange import outbox

    install_demo_hooks()
    kinds = job_kinds().values()
    freeze_loaded()
    gc.enable()
    office = open_office(settings.data_dir, settings.database_url)
    refresh_closed_accounts(office, settings)  # also reports at once a database that can't be used
    worker = Worker(office, settings, kinds, GrowthCollector().collect_if_grown)
    for stop in (signal.SIGTERM, signal.SIGINT):
        signal.signal(stop, lambda *_: worker.stopping.set())
    if watched:
        stop_with_the_hub(worker.stopping.set)
    try:
        if not until_idle:
            healthy = worker.serve()
        elif current_settings(office, settings).exchanges:
            healthy = worker.serve_until_idle(outbox.wake)  # however recent the last round was
        else:
            healthy = worker.serve_until_idle()
        return 0 if healthy else 1
    finally:
        office.dispose()


def stop_with_the_hub(stop: Callable[[], None]) -> None:
    """Call `stop` when the hub's end of our standard input closes."""

    def wait() -> None:
        try:
            os.read(sys.stdin.fileno(), 1)
        finally:
            stop()

    Thread(target=wait, daemon=True).start()

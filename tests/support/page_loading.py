"""Make every click and keystroke of a test wait until its page has run its scripts.

Playwright acts as soon as a control is drawn. On a busy machine that is before the deferred
scripts have added their handlers, and the test then takes the path meant for browsers without
scripts. The private `Frame` is the one class behind pages and locators, both sync and async.
"""

from functools import wraps
from urllib.parse import urlsplit

from playwright._impl.frame import Frame
from playwright._impl.locator import Locator

ACTIONS = (
    *("click", "dblclick", "tap", "check", "uncheck", "select_option"),
    *("focus", "fill", "type", "press", "set_input_files"),
)
MAY_SUBMIT = ("click", "dblclick", "tap", "press", "set_input_files")
SCREENS = ("/desk", "/tablet", "/display", "/call/")
READY = "domcontentloaded"


def pytest_configure():
    for name in ACTIONS:
        setattr(Frame, name, after_scripts(getattr(Frame, name)))


def after_scripts(action):
    @wraps(action)
    async def act(frame, selector, *args, **options):
        timeout = options.get("timeout")
        # The control first: it may be on a page that the browser has yet to reach.
        await Locator(frame, selector).first.wait_for(timeout, "attached")
        await scripts_have_run(frame, timeout)
        result = await action(frame, selector, *args, **options)
        if not options.get("no_wait_after"):
            if action.__name__ in MAY_SUBMIT:
                await form_has_left(frame, timeout)
            await scripts_have_run(frame, timeout)  # of the page that the action has opened
        return result

    return act


async def form_has_left(frame, timeout_ms):
    """Playwright waits for the page that a click opens, but not for the kit's check before it."""
    if not urlsplit(frame.url).path.startswith(SCREENS):
        await Locator(frame, "form[aria-busy]").first.wait_for(timeout_ms, "detached")


async def scripts_have_run(frame, timeout_ms):
    if READY not in frame._load_states:
        await frame.wait_for_load_state(READY, timeout_ms)

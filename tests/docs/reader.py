"""A reader who types our pages, command by command, and notes what went wrong."""

import os
import re
import shlex
import signal
import tempfile
from contextlib import suppress
from pathlib import Path
from subprocess import Popen

from tests.docs import debian, table
from tests.docs.debian import Machine
from tests.docs.pages import Typed, Written, commands, steps
from tests.support.servers import wait_until

LAST = 1500  # characters of what a command said that went wrong
READY_SECONDS, SERVICE_SECONDS, END_SECONDS = 300.0, 90.0, 60.0
ADDRESS = re.compile(r"https?://[^\s)]+")
# Every address that was printed is opened, by whatever certificate.
OPEN = """python3 -c 'import ssl, sys, urllib.request
trust = ssl._create_unverified_context()
for address in sys.argv[1:]: urllib.request.urlopen(address, timeout=10, context=trust)' {}"""


class Reader:
    """Has a clean Debian for every page, or one on which another page was typed before."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._clean = debian.bootstrap(folder / "debian")
        self._left: dict[tuple[str, str], tuple[Path, ...]] = {}

    def read(self, page: str, section: str = "") -> list[str]:
        """Type what a page, or a section of it, says; return what did not go as it says."""
        begins = table.SECTIONS.get((page, section)) or table.BEGINS[page]
        below = self._after(*begins.after) if begins.after else (self._clean,)
        todo = steps(page, section)
        if begins.after and begins.after[0] == page:  # it goes on where that section ends
            todo = [one for one in todo if one.line > steps(*begins.after)[-1].line]
        with self._machine(f"{page} {section}", below) as machine:
            if page in table.ADDRESSES:
                machine.plug_in(table.ADDRESSES[page])
            if begins.after == table.SERVICE:  # a reader comes to a hub that has long started
                wait_until(lambda: not machine.type(table.ONE_READY, "root").status, READY_SECONDS)
            desk = Desk(machine, begins.user, page)
            faults = [f"{page}:{one.line}: {fault}" for one in todo if (fault := desk.do(one))]
        if not faults:
            self._left[page, section] = machine.layers
        return faults

    def disk_for(self, page: str) -> tuple[Path, ...]:
        """Return the disk of a PC without Internet, the page's packages fetched beforehand."""
        with self._machine(page, self._after(*table.INSTALL)) as machine:
            for fetch in filter(None, (_brought(one.command) for one in commands(page))):
                done = machine.type(fetch, "root", online=True)
                assert done.status == 0, done.told
        return machine.layers

    def _machine(self, name: str, below: tuple[Path, ...]) -> Machine:
        folder = tempfile.mkdtemp(prefix=re.sub(r"\W+", "-", name), dir=self._folder)
        return Machine(Path(folder), *below)

    def _after(self, page: str, section: str) -> tuple[Path, ...]:
        if (page, section) not in self._left:
            faults = self.read(page, section)
            assert faults == [], "\n".join(faults)
        return self._left[page, section]


class Desk:
    """Somebody at the terminal of a machine."""

    def __init__(self, machine: Machine, user: str, page: str) -> None:
        self._page = page
        self._machine = machine
        self._user = user

    def do(self, step: Typed | Written) -> str:
        """Do one thing that the page says; return what was wrong with it, or nothing."""
        if isinstance(step, Written):
            file = Path(table.DATA, step.name)
            write = f"mkdir -p {file.parent} && printf %s {shlex.quote(step.text)} >{file}"
            return self._end(f"sudo sh -c {shlex.quote(write)}", online=False)
        if step.command in table.LEFT_OUT.get(self._page, {}):
            return ""
        return self.type(step) or self._follows(step.command)

    def _follows(self, command: str) -> str:
        """Wait for what a command is good for: systemctl is content before anything serves."""
        proof = table.THEN.get(command)
        try:
            wait_until(lambda: not proof or not self._end(proof, online=False), SERVICE_SECONDS)
        except TimeoutError:
            told = self._machine.told()[-LAST:]
            log = self._machine.type("journalctl -o cat -u 'ng*' -u coturn", "root").told
            return f"{command}\n  is not followed by {proof}:\n{told}\n{log[-LAST:]}"
        return ""

    def type(self, typed: Typed) -> str:
        """Type a command as it is written; return what was wrong with it, or nothing."""
        command = typed.command
        for placeholder, value in table.FILLED_IN.items():
            command = command.replace(placeholder, value)
        for first in (table.BEFORE.get(typed.command), _brought(command)):
            if first and (fault := self._end(first, online=True)):
                return fault
        if re.search(table.SERVE, command):
            return self._serve(command)
        online = re.match(table.BRING, command) is not None
        return self._end(command, online=online, answer=typed.answer)

    def _end(self, command: str, *, online: bool, answer: str = "") -> str:
        statuses, words = table.ENDS.get(command, ((0,), ""))
        done = self._machine.type(command, self._user, online=online)
        right = done.status in statuses and words in done.told and answer in ("", done.told)
        return "" if right else f"{command}\n  ended with {done.status}:\n{done.told[-LAST:]}"

    def _serve(self, command: str) -> str:
        """Wait until it serves, open every address it has printed, and press Ctrl-C."""
        serving = self._machine.start(command, self._user)
        fault = ""
        try:
            wait_until(lambda: serving.poll() is not None or self._opens(), READY_SECONDS)
        except TimeoutError:
            fault = "nothing is served"
        if serving.poll() is None:
            _interrupt(serving)
            serving.wait(END_SECONDS)
        else:
            fault = f"ended by itself with {serving.returncode}"
        told = self._machine.told()
        fault = fault or ("an error was printed" if "Traceback" in told else "")
        return fault and f"{command}\n  {fault}:\n{told[-LAST:]}"

    def _opens(self) -> bool:
        found = ADDRESS.findall(self._machine.told())
        replaced = [one for one in found if "/set-up/" in one][:-1]  # each hub's ends the last
        found = [one for one in found if one not in replaced]
        opened = OPEN.format(" ".join(f"'{address}'" for address in found))
        return bool(found) and self._machine.type(opened, self._user, log="opened").status == 0


def _brought(command: str) -> str | None:
    """Return what brings the packages of a command that serves as well."""
    if "apt-get install" in command:
        return f"{command} --download-only"
    first = (bring for start, bring in table.BROUGHT.items() if command.startswith(start))
    return next(first, None)


def _interrupt(typed: Popen[bytes]) -> None:
    """Press Ctrl-C: all that the terminal runs is told, and nothing of what leads to it."""
    for process in (int(found.name) for found in Path("/proc").glob("[0-9]*")):
        with suppress(ProcessLookupError):  # it may end while we look
            if process != typed.pid and os.getpgid(process) == typed.pid:
                os.kill(process, signal.SIGINT)

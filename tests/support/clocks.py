"""Clocks that can be set while a process runs, as a machine's (libfaketime), and its sleep."""

import os
import shutil
import subprocess
from pathlib import Path

import hub.clock
from tests.support.machine import require

LIBRARIES = sorted(Path("/usr/lib").glob("*/faketime/libfaketime.so.1"))
# libfaketime takes the place of what scripts/on-day has loaded, so it is told of that day.
ON_DAY = int(os.environ.get("ON_DAY_AHEAD") or 0)


def stop_clock(clock: hub.clock.Clock, now: int) -> None:
    """Hold a hub's clock in this process at `now`. Only `clock.set_to` moves it afterwards."""
    steady = clock.steady()
    clock.steady = lambda: steady
    clock.set_to(now)


class Clock:
    """The wall clock of the processes that are started with its environment.

    The monotonic clock goes on, as it does on any machine whose clock is set.
    """

    def __init__(self, file: Path) -> None:
        self._file = file
        self.set(0)

    def set(self, ahead: int) -> None:
        """Set it so many seconds ahead of the test's own time, or behind."""
        fresh = self._file.with_suffix(".new")
        fresh.write_text(f"{ON_DAY + ahead:+d}\n")
        fresh.chmod(0o644)
        fresh.replace(self._file)

    def environment(self) -> dict[str, str]:
        """Return what a process must be started with to have this clock."""
        require("libfaketime")
        return {
            "LD_PRELOAD": str(LIBRARIES[0]),
            "FAKETIME_TIMESTAMP_FILE": str(self._file),
            "FAKETIME_DONT_FAKE_MONOTONIC": "1",
            "FAKETIME_NO_CACHE": "1",
        }


COMPILER = shutil.which("cc")
ASLEEP = r"""
#define _GNU_SOURCE
#include <dlfcn.h>
#include <semaphore.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
static long slept(void) {
  FILE *file = fopen(getenv("SLEPT"), "r");
  long seconds = 0;
  if (file && fscanf(file, "%ld", &seconds) != 1) seconds = 0;
  if (file) fclose(file);
  return seconds;
}
int clock_gettime(clockid_t clock, struct timespec *time) {
  static int (*real)(clockid_t, struct timespec *);
  if (!real) real = dlsym(RTLD_NEXT, "clock_gettime");
  int told = real(clock, time);
  if (clock == CLOCK_REALTIME || clock == CLOCK_BOOTTIME) time->tv_sec += slept();
  return told;
}
/* Some builds of Python wait until a time of day, and the kernel's clock has not slept. */
int sem_timedwait(sem_t *semaphore, const struct timespec *until) {
  static int (*real)(sem_t *, const struct timespec *);
  if (!real) real = dlsym(RTLD_NEXT, "sem_timedwait");
  struct timespec awake = {until->tv_sec - slept(), until->tv_nsec};
  return real(semaphore, &awake);
}
"""


class Sleeper:
    """A machine that can sleep: on waking, its clocks have gone on but for the monotonic one."""

    def __init__(self, folder: Path) -> None:
        require("cc")
        self._slept, self._library = folder / "slept", folder / "asleep.so"
        self._slept.write_text("0")
        command = [COMPILER or "", "-shared", "-fPIC", "-x", "c", "-o", str(self._library), "-"]
        subprocess.run([*command, "-ldl"], input=ASLEEP, text=True, check=True)

    def sleep(self, seconds: int) -> None:
        """Wake up after having slept so long altogether."""
        fresh = self._slept.with_suffix(".new")
        fresh.write_text(str(seconds))
        fresh.replace(self._slept)

    def environment(self) -> dict[str, str]:
        """Return what a process must be started with to live on this machine."""
        libraries = f"{self._library} {os.environ.get('LD_PRELOAD', '')}"
        return {"LD_PRELOAD": libraries, "SLEPT": str(self._slept)}

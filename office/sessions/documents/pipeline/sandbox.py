"""The jail that LibreOffice runs in: no network, no data folder, and all it writes is in memory."""

import shutil
import subprocess

MEMORY = 2048 << 20  # of addresses; LibreOffice maps several times what it uses
DISK = 1024 << 20
PROBE_SECONDS = 20
_SEEN = (
    *("/usr", "/bin", "/lib", "/lib64", "/etc/alternatives", "/etc/ld.so.cache"),
    *("/etc/fonts", "/var/cache/fontconfig", "/etc/libreoffice", "/var/lib/libreoffice"),
)


def sandbox_command(*command: str, given: tuple[str, ...] = ()) -> list[str]:
    """Return the command line that runs a program in a jail; `given` are further mounts."""
    return [
        *("bwrap", "--unshare-all", "--unshare-user", "--die-with-parent", "--new-session"),
        *("--uid", "65534", "--gid", "65534", "--cap-drop", "ALL", "--clearenv"),
        *(part for path in _SEEN for part in ("--ro-bind-try", path, path)),
        *("--proc", "/proc", "--dev", "/dev", "--remount-ro", "/dev"),
        *("--size", str(DISK), "--tmpfs", "/tmp", *given, "--remount-ro", "/", "--chdir", "/tmp"),
        *("--setenv", "HOME", "/tmp", "--setenv", "PATH", "/usr/bin:/bin"),
        *("--setenv", "LANG", "C.UTF-8", "--setenv", "MALLOC_ARENA_MAX", "2"),
        *("prlimit", f"--as={MEMORY}", "--core=0", *command),
    ]


def jail_starts() -> bool:
    if not shutil.which("bwrap"):
        return False
    try:
        tried = subprocess.run(sandbox_command("true"), capture_output=True, timeout=PROBE_SECONDS)
    except OSError, subprocess.TimeoutExpired:
        return False
    return tried.returncode == 0

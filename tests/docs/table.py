"""Who types which page, what they have of their own, and what must come of it.

`LEFT_OUT` names every command that is not run, and why. It only ever gets shorter.
"""

from typing import NamedTuple

from tests.docs import containers
from tests.docs.debian import PERSON, SOURCES
from tests.docs.pages import MAKEFILE, commands


class Begins(NamedTuple):
    """Who types a page, on a machine on which what has been typed before."""

    user: str
    after: tuple[str, str] | None = None  # a page, and a section of it or "" for all


DATA = "/var/lib/nghitruong"
INSTALL = "docs/operate/install.md", "Install from source"
FIRST_SESSION = "docs/operate/install.md", "Start it for the first time"
SERVICE = "docs/operate/install.md", "Run it as a service"
TRY = "README.md", "Try it"
INSTALLED, SERVING = Begins("root", FIRST_SESSION), Begins("root", SERVICE)
CLONED = Begins(PERSON, TRY)
# Sections on which other pages build.
SECTIONS = {
    TRY: Begins(PERSON),
    INSTALL: Begins("root"),
    FIRST_SESSION: Begins("root", INSTALL),
    SERVICE: INSTALLED,
}
ON_TWO_PCS = "docs/operate/standby.md"
BEGINS = {
    "README.md": CLONED,
    MAKEFILE: CLONED,
    "docs/operate/backup.md": SERVING,
    "docs/operate/restore.md": Begins("root", ("docs/operate/backup.md", "")),
    "docs/operate/cluster.md": INSTALLED,
    "docs/operate/containers.md": Begins("root"),
    "docs/operate/edges.md": Begins("root", ("docs/operate/cluster.md", "")),
    "docs/operate/install.md": SERVING,
    "docs/operate/health.md": SERVING,
    "docs/operate/https.md": SERVING,
    "docs/operate/upgrading.md": SERVING,
    "docs/operate/trouble.md": SERVING,
    "docs/operate/watching.md": SERVING,
    "docs/operate/media.md": CLONED,
    "docs/integrate/document-exchange.md": CLONED,
    "docs/integrate/export.md": INSTALLED,
    "docs/integrate/session-file.md": INSTALLED,
    "docs/performance.md": CLONED,
    "docs/operate/recordings.md": INSTALLED,
    "docs/operate/rehearsal.md": SERVING,
    "docs/contribute/reliability.md": CLONED,
    "docs/run-a-meeting/rules.md": INSTALLED,
    "docs/integrate/verifier.md": CLONED,
}

# Other pages are typed without a network; coturn does not start so.
ADDRESSES = {"docs/operate/media.md": "192.168.10.2"}

# What stands on a page for something that every reader has of their own.
FILLED_IN = {
    "<this repository>": SOURCES,
    "--data DIR": f"--data {DATA}",
    "session.xlsx": "nghitruong/demo/council.json",
    "programme.docx delegates.xlsx": "nghitruong/demo/council.json",
}

UPGRADE = "git pull --ff-only && deploy/install"
ROLL_BACK = (
    "test -d /opt/nghitruong.previous && rm -r /opt/nghitruong"
    " && mv /opt/nghitruong.previous /opt/nghitruong"
)
NEWER = "99.0.0"
PODMAN = commands("docs/operate/containers.md")[0].command
COMPOSE = "podman-compose --file deploy/compose.yaml"

# Typed before a command: what its page says that the reader has, or what has happened to them.
BEFORE = {
    UPGRADE: f"""(
        git clone --quiet {SOURCES} /tmp/newer && cd /tmp/newer &&
        sed -i 's/^version = .*/version = "{NEWER}"/' pyproject.toml &&
        git -c user.name=Release -c user.email=release@hoidong.example commit -qam Release &&
        git push --quiet
    )""",
    "systemctl reload nginx": """
        [ -e /etc/ssl/hoidong.pem ] || openssl req -x509 -newkey rsa:2048 -nodes \\
            -subj /CN=hoidong.example -keyout /etc/ssl/hoidong.key -out /etc/ssl/hoidong.pem
    """,
    "/opt/nghitruong/deploy/restore /media/usb": f"rm -r {DATA}",
    # As an upgraded council without a sheet, since nobody is here to type a code.
    "/opt/nghitruong/deploy/backup /media/usb": f"rm -f {DATA}/keys/encrypt-backups.required",
    # The Makefile names the servers; docs/operate/cluster.md has the command.
    'make cluster ARGS="--port 8000"': commands("docs/operate/cluster.md")[0].command,
    PODMAN: containers.PREPARE,
    f"{COMPOSE} build": containers.STAND_INS,
}


def answer(*addresses: str, host: str = "hoidong.example") -> str:
    """Return a command that goes well when all these addresses answer with 200."""
    return f"""python3 -c 'import ssl, sys, urllib.request as web
for address in sys.argv[1:]:
    asked = web.Request(address, headers=dict(Host="{host}"))
    web.urlopen(asked, timeout=10, context=ssl._create_unverified_context())
' {" ".join(addresses)}"""


HUBS = "nghitruong@8101 nghitruong@8102 nghitruong@8103"
ONE_READY = answer("https://localhost:8000/readyz", host="localhost:8000")
ALL_READY = answer("http://127.0.0.1:810{1,2,3}/readyz")
CONVERTERS = commands("docs/operate/install.md", "Install the document converters")[0].command
NO_PART_MISSING = """cd / && runuser -u nghitruong -- /opt/nghitruong/bin/python -c '
import sys
from office.sessions.documents.pipeline.parts import command_for, missing_parts
sys.exit(command_for(missing_parts()) or 0)'"""
# What must go well soon after a command.
THEN = {
    CONVERTERS: NO_PART_MISSING,
    "systemctl enable --now nghitruong": ONE_READY,
    "systemctl start nghitruong": ONE_READY,
    "systemctl restart nghitruong": (
        f"if grep -q behind_proxy {DATA}/settings.toml; "
        f"then {answer('http://127.0.0.1:8000/readyz')}; else {ONE_READY}; fi"
    ),
    UPGRADE: f"nghitruong --version | grep -F {NEWER}",
    ROLL_BACK: f"nghitruong --version | grep -vF {NEWER}",
    "systemctl reload nginx": "nginx -t && " + answer("https://localhost/readyz"),
    "systemctl enable --now nftables": "nft list table inet nghitruong",
    "systemctl enable --now nghitruong-backup.timer": "systemctl start nghitruong-backup",
    f"systemctl enable --now nghitruong-media {HUBS}": (
        f"test -S /run/nghitruong-media/media.sock && {ALL_READY}"
    ),
    "systemctl enable --now nghitruong-edge@8201 nghitruong-edge@8202": answer(
        "http://127.0.0.1:820{1,2}/readyz", host="truc-tiep.hoidong.example"
    ),
    f"systemctl start {HUBS}": ALL_READY,
    "sudo systemctl restart coturn": "(: </dev/tcp/127.0.0.1/443)",
    # podman-compose ends with 0 whatever Podman has answered.
    f"{COMPOSE} build": "podman image exists deploy_hub1 && podman image exists deploy_hub2",
    f"{COMPOSE} up --detach": (
        answer("http://127.0.0.1:810{1,2}/readyz") + " && podman healthcheck run deploy_postgres_1"
    ),
    f"{COMPOSE} down --timeout 30": (
        'left=$(podman ps --all --quiet) && [ -z "$left" ] && podman volume exists deploy_record'
    ),
}

# These bring packages and do nothing else, so they see the registries; whatever is served does not.
BRING = (
    r"^((deploy|scripts)/install|scripts/debian-packages|make (check|docs|fix|package)|git pull"
    rf"|{COMPOSE} build)\b"
)
BROUGHT = {
    "make demo": "scripts/install",
    "make province": "scripts/install",
    "make cluster": "scripts/install",
    "make pictures": "scripts/debian-packages && scripts/install dev",
}

# These serve until Ctrl-C.
SERVE = r"^make (demo|province|cluster)\b|\bserve\b"

# Where other statuses than 0 are a right answer, and what must be said with them.
ENDS: dict[str, tuple[tuple[int, ...], str]] = {
    # Nothing has been recorded there, and it says where it has looked.
    "nghitruong recordings make --data /var/lib/nghitruong": ((2,), "nghitruong/recordings/1"),
    ".venv/bin/python -m bench cold --quick": ((0, 3), '"cold_start_s"'),  # 3: too busy a machine
}

LEFT_OUT = {
    MAKEFILE: {
        "make test": "what every change is tried with",
        "make test-all": "what every change is tried with",
        "make soak": "is what runs this",
        "make audit": "asks databases on the Internet; tests/scripts/test_audit.py plays them",
        "make lock": "resolves all dependencies anew: what comes of it depends on the day",
    },
    "docs/contribute/reliability.md": {
        "make test-all": "what every change is tried with",
        "make soak": "is what runs this",
        ".venv/bin/python -m tests.faults --faults 216 --seed 8": (
            "`make soak` plays these very faults in tests/faults, for up to an hour"
        ),
    },
}

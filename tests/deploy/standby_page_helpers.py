"""What `test_standby_page.py` shares with other tests."""

import re
from collections.abc import Iterator

from tests.docs.pages import commands
from tests.docs.table import ON_TWO_PCS, answer
from tests.support.pcs import PC, typed_in
from tests.support.servers import wait_until

PLACE = re.compile(r"\*(On both PCs|At A|At B)\b")
READY_SECONDS = 60.0


def blocks(part: str) -> Iterator[tuple[str, str]]:
    """Yield what a part of the page has typed, and where: the last place named before it."""
    for typed, before in typed_in("standby.md", part):
        yield PLACE.findall(before)[-1], typed


def ready(pc: PC) -> bool:
    """Say whether a PC's hub can record."""
    return pc.run(answer("http://127.0.0.1:8101/readyz")).returncode == 0


def type_the_page(pcs: dict[str, PC]) -> None:
    """Set both up, lose the one and then the other, and leave out no command."""
    a, b = pcs.values()
    set_up(pcs)
    prepare_again(a, b)
    lose_the_standby(a, b)
    lose_the_primary(a, b)
    assert [one for one in commands(ON_TWO_PCS) if one.command not in a.typed + b.typed] == []


def set_up(pcs: dict[str, PC]) -> None:
    a, b = pcs.values()
    said = ""
    for where, typed in blocks("Set up the PCs"):
        for pc in pcs.values() if where == "On both PCs" else [pcs[where]]:
            said = pc.done(typed, 400)
    assert "here: standby, streaming\nthere: primary, reign 1, two copies" in said
    for pc in (a, b):
        wait_until(lambda pc=pc: ready(pc), READY_SECONDS)  # type: ignore[misc]
    said = a.done("deploy/upgrade")
    assert said == "the hub on port 8101 is back\nthe hub on port 8102 is back\n"


def prepare_again(a: PC, b: PC) -> None:
    """Follow the steps by which an older pair gets new passwords and TLS for Redis."""
    before = a.done("grep DATABASE_URL /etc/nghitruong/cluster.env")
    a.done("sed -i /^HUBS_PASSWORD/d /etc/nghitruong/standby.env")
    a.done("deploy/standby/prepare 192.168.10.2 192.168.10.3; cp /etc/nghitruong/*.env /media/usb/")
    b.done("install -m 600 /media/usb/*.env /etc/nghitruong/; rm /media/usb/*.env")
    assert b.done("grep DATABASE_URL /etc/nghitruong/cluster.env") != before
    for pc in (a, b):
        pc.done("systemctl restart nghitruong@8101 nghitruong@8102")
    for pc in (a, b):
        wait_until(lambda pc=pc: ready(pc), READY_SECONDS)  # type: ignore[misc]
    cli = "redis-cli --tls --cacert /etc/redis/nghitruong.crt -h 192.168.10.2"
    clients = f". /etc/nghitruong/standby.env; {cli} -a $REDIS_PASSWORD client list type pubsub"
    wait_until(lambda: " addr=192.168.10.3:" in a.done(clients), READY_SECONDS)


def lose_the_standby(a: PC, b: PC) -> None:
    ((alone, _),) = typed_in("standby.md", "Continue with one copy")
    ((back, _),) = typed_in("standby.md", "Return to two copies")
    server = "postgresql@$(pg_lsclusters --no-header | awk '{ print $1 }')-main"
    b.done(f"systemctl stop {server}")
    a.done(alone)
    wait_until(lambda: ready(a), READY_SECONDS)
    wait_until(lambda: know_of_one_copy(b) == 2, READY_SECONDS)
    b.done(f"systemctl start {server}")
    b.done(back)
    wait_until(lambda: know_of_one_copy(b) == 0, READY_SECONDS)


def know_of_one_copy(pc: PC) -> int:
    """Return how many hubs of a PC have noted that the primary goes on alone."""
    return pc.done("cat /var/lib/nghitruong/*/reign.json").count('"alone":true')


def lose_the_primary(a: PC, b: PC) -> None:
    ((lost, _),) = typed_in("standby.md", "Fail over to the standby")
    ((repaired, _),) = typed_in("standby.md", "Bring the old primary back")
    assert "primary answers" in b.run(lost).stderr
    a.cut()
    b.done(lost)
    wait_until(lambda: ready(b), READY_SECONDS)
    a.start()
    a.done("pg_ctlcluster $(pg_lsclusters --no-header | awk '{ print $1, $2 }') start || true")
    a.done(repaired)
    state = a.done("/opt/nghitruong/deploy/standby/state")
    assert "here: standby, streaming\nthere: primary, reign 2, two copies" in state
    assert b.run(repaired).returncode == 1  # it has the record, and keeps it
    assert "here: primary, reign 2, two copies" in b.done("/opt/nghitruong/deploy/standby/state")

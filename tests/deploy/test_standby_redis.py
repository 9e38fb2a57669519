"""The standby's Redis, set up by its script over what release 0.3 left, and used by real buses."""

import asyncio
import os
import subprocess
from pathlib import Path

import pytest
from redis import Redis, RedisError

from hub.bus import Topic
from hub.redis_bus import RedisBus
from hub.redis_client import async_redis_client, redis_client
from tests.support.machine import needs
from tests.support.pace import PATIENCE
from tests.support.ports import free_port
from tests.support.servers import wait_until

pytestmark = [pytest.mark.slow, needs("redis-server", "openssl")]
SCRIPT = Path(__file__).parents[2] / "deploy/standby/share-redis"
OLD_PASSWORD = "also-the-databases"


def share(folder: Path) -> str:
    """Run the script, and return the address as a shell reads it from `cluster.env`."""
    own = {"SETTINGS": str(folder), "REDIS_CONF": f"{folder}/redis.conf", "PGDATA": "unused"}
    own |= {"REDIS_RESTART": "true", "REDIS_BIND": "127.0.0.1", "PATH": os.environ["PATH"]}
    script = f'{SCRIPT} 127.0.0.1 && . "$SETTINGS/cluster.env" && printf %s "$REDIS_URL"'
    return subprocess.check_output(["sh", "-c", script], env=own, text=True, timeout=PATIENCE)


def answers(address: str) -> bool:
    try:
        with Redis.from_url(address, socket_timeout=PATIENCE, retry=None) as client:
            return client.ping()
    except RedisError:
        return False


@pytest.fixture
def old_address(tmp_path):
    port = free_port()
    address = f"redis://:{OLD_PASSWORD}@127.0.0.1:{port}"
    (tmp_path / "redis.conf").write_text(f"port {port}\ninclude {tmp_path}/nghitruong.conf\n")
    (tmp_path / "nghitruong.conf").write_text(f"requirepass {OLD_PASSWORD}\n")
    (tmp_path / "standby.env").write_text(f"HUBS_PASSWORD={OLD_PASSWORD}\n")
    (tmp_path / "cluster.env").write_text(f"REDIS_URL={address}\n")
    return address


@pytest.fixture
def address(tmp_path, old_address):
    new = share(tmp_path)
    command = ["redis-server", tmp_path / "redis.conf"]
    with subprocess.Popen(command, cwd=tmp_path, stdout=subprocess.DEVNULL) as server:
        try:
            wait_until(lambda: answers(new), PATIENCE)
            yield new
        finally:
            server.kill()


def test_it_takes_only_tls_and_its_own_password(tmp_path, address, old_address):
    password = address.partition("://:")[2].partition("@")[0]
    assert not answers(address.replace(password, OLD_PASSWORD))
    assert not answers(old_address.replace(OLD_PASSWORD, password))
    assert not answers(address.partition("?")[0])  # the certificate is checked
    assert (tmp_path / "nghitruong.key").stat().st_mode & 0o077 == 0
    assert share(tmp_path) == address  # so the other PC's copy stays right


async def test_no_other_authority_of_the_machine_is_trusted(tmp_path, address, monkeypatch):
    (other := tmp_path / "other").mkdir()
    (other / "redis.conf").write_text("")
    (other / "standby.env").write_text("")
    (other / "cluster.env").write_text("")
    expecting_another = f"{address.partition('?')[0]}?{share(other).partition('?')[2]}"
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "nghitruong.crt"))
    assert answers(expecting_another)  # redis-py by itself
    for trusting in (address, address.partition("?")[0]):
        with redis_client(trusting) as client:
            assert client.ping()
    with (
        redis_client(expecting_another, retry=None) as client,
        pytest.raises(RedisError, match="CERT"),
    ):
        client.ping()
    async with async_redis_client(expecting_another, retry=None) as client:
        with pytest.raises(RedisError, match="CERT"):
            await client.ping()


async def test_hubs_hear_each_other(address):
    one, other = (RedisBus(name, address, "test") for name in "ab")
    heard = asyncio.Queue()
    other.listen(Topic.ROWS, lambda hub, _: heard.put_nowait(hub))
    running = [asyncio.create_task(bus.run()) for bus in (one, other)]
    try:
        await asyncio.to_thread(wait_until, lambda: one.connected and other.connected, PATIENCE)
        await asyncio.to_thread(one.publish, 1, [])
        assert await asyncio.wait_for(heard.get(), PATIENCE) == "a"
    finally:
        for task in running:
            task.cancel()
        await asyncio.gather(*running, return_exceptions=True)

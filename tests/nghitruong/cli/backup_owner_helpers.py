"""What `test_backup_owner.py` shares with other tests."""

import json
from pathlib import Path

from db.engine import live_engine
from db.migrate import upgrade
from hub.auth import keys, recovery
from hub.auth.key_history import register_key
from hub.auth.service import AuthService
from hub.clock import Clock
from hub.settings import Settings
from tests.hub.served import a_hub
from tests.nghitruong.cli.typed import asked, done


def serve(data: Path) -> None:
    """Do to a record what a starting hub does."""
    settings = Settings(data_dir=data)
    engine = live_engine(data)
    upgrade(engine)
    register_key(AuthService(engine, keys.load_key(settings.keys_dir), settings), Clock().now())
    engine.dispose()


def install(data: Path, *, in_use: bool = True) -> Path:
    with a_hub(data) as hub:
        serve(data)
        if in_use:
            hub.prepare()
    recovery.create_code(data / "keys")
    return data


def back_up(data: Path, folder: Path, *options: str) -> Path:
    told = done(asked("backup", "--data", data, "--json", folder, *options))
    return Path(json.loads(told)["copy"])

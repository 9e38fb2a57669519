"""Root comes to a database as the hubs' user only where that user can reach it."""

from pathlib import Path

import pytest

from db.peer_auth import peer_user
from tests.support.machine import needs

pytestmark = pytest.mark.slow


@needs("root")
@pytest.mark.parametrize(("mode", "peer"), [(0o755, "nobody"), (0o700, None)])
def test_root_stays_root_before_a_shut_folder(tmp_path: Path, mode: int, peer: str | None) -> None:
    tmp_path.chmod(mode)
    assert peer_user(f"postgresql://nobody@/postgres?host={tmp_path}") == peer

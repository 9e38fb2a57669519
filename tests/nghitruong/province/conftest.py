"""A served province for each test that asks for one."""

import pytest

from tests.nghitruong.province.served import a_province
from tests.support.machine import require


@pytest.fixture
def provinces(tmp_path, bundled):
    require("nginx")
    return lambda **values: a_province(tmp_path / "province", **values)

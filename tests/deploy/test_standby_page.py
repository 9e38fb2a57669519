"""docs/operate/standby.md, typed word by word on two PCs as Debian sets them up."""

from collections.abc import Iterator

import pytest

from tests.deploy.standby_page_helpers import (
    type_the_page,
)
from tests.support.pcs import PC, some_pcs

pytestmark = [pytest.mark.no_cover, pytest.mark.timeout(600)]

# What stands on both PCs before the page begins: docs/operate/install.md and Debian's packages.
BEFORE = """
    id nghitruong 2>/dev/null || useradd --system --home-dir /var/lib/nghitruong nghitruong
    for old in $(pg_lsclusters --no-header | awk '{ print $1 "/" $2 }'); do
        pg_dropcluster --stop "${old%/*}" "${old#*/}"
    done
    rm -rf /etc/postgresql-common/createcluster.conf
    pg_createcluster --start "$(ls /usr/lib/postgresql | sort -V | tail -n 1)" main
    systemctl start redis-server
    rm -rf /var/lib/apt/lists/*  # there is nothing newer where there is no Internet
"""


@pytest.fixture
def pcs() -> Iterator[dict[str, PC]]:
    with some_pcs("192.168.10.2", "192.168.10.3") as (first, second):
        for pc in (first, second):
            pc.done(BEFORE)
        yield {"At A": first, "At B": second}


@pytest.mark.long
def test_two_pcs_follow_each_other_and_take_over(pcs: dict[str, PC]) -> None:
    type_the_page(pcs)

"""An office in which the council and the delegation both have work."""

import pytest
from msgspec.structs import replace

from hub.auth.audit import ActingUser
from hub.clock import localtime
from nghitruong.demo.office.delegation import add_demo_delegation
from office.casework.petitions import store
from office.kit.changes import change


@pytest.fixture
def house(backoffice):
    """Petitions 1 and 2 are the delegation's, and 3 is the council's. QH01 is the head."""
    site = replace(backoffice.site, council=lambda: "Hội đồng nhân dân tỉnh Nghệ An")
    backoffice.app.state.site = site
    add_demo_delegation(site)
    with change(backoffice.office, ActingUser("VP01", ""), backoffice.now) as tx:
        store.add(
            tx,
            text="Sửa cống Khe Sến",
            received=localtime(tx.now).date(),
            source="counter",
            state="classified",
            level="central",
            body="Bộ Y tế",
        )
    return backoffice

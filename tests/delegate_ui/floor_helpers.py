"""What `test_floor.py` shares with other tests."""

from hub.meeting.speaking.registration import OpenRegistration
from tests.delegate_ui.conftest import DISCUSSED, OPENED, OTHERS, present
from tests.delegate_ui.sitting import CHAIR, HA

TALKING = (OPENED, present(*OTHERS, HA), DISCUSSED, (CHAIR, OpenRegistration()))

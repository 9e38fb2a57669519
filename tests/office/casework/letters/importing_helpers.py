"""What `test_importing.py` shares with other tests."""

from tests.office.casework.letters.searching import Somebody

DENOUNCER = Somebody("Lý Thị Quyễnhoắc", "17 đường Ngoạchướm, xã An", "0917364528", "046173829105")

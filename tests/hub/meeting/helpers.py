"""What `test_outside.py` shares with other tests."""

from hub.meeting.sitting.closed import DecidePrivacy
from tests.hub.meeting.sentences import CHAIR

SECRET, WHY = "Xem xét kỷ luật cán bộ", "Có đơn tố cáo"
SHUT = CHAIR, DecidePrivacy(sitting="B1", closed=True, reason=WHY)
OPEN = CHAIR, DecidePrivacy(sitting="B1", closed=False, reason=WHY)

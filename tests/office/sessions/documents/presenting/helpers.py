"""What `test_presenting.py` shares with other tests."""

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import AttendanceKind
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES

UNDER_WAY = (
    (CLERK, RecordAttendance(sitting="B1", people=DELEGATES[:70], kind=AttendanceKind.PRESENT)),
    (CHAIR, OpenSitting(sitting="B1")),
    (CHAIR, StartItem(item="2")),
)

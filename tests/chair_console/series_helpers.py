"""What `test_series.py` shares with other tests."""

from hub.meeting.kinds import SeriesKind
from hub.meeting.votes.series import Part, PrepareSeries

LIST = PrepareSeries(
    kind=SeriesKind.CONSENT,
    title="Các dự thảo nghị quyết không còn ý kiến khác nhau",
    parts=tuple(Part(title=f"Nghị quyết về nội dung thứ {n}", item=str(n)) for n in range(47, 53)),
)

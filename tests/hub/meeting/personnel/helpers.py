"""What `test_lay_judges.py` shares with other tests."""

from hub.meeting.state.election_state import Post

COURT = Post(id="court", name="Hội thẩm Tòa án nhân dân khu vực 1", seats=500)
NAMES = [f"Trần Thị Ngọc Bích {number}" for number in range(1, 502)]

"""What `test_amendments.py` shares with other tests."""

from hub.meeting.votes.amendments import ProposeAmendment
from tests.delegate_ui.sitting import RESOLUTION, YEN

TEXT = (
    "Sửa thành: “Hỗ trợ một lần bằng tiền cho hộ gia đình bị thiệt hại do thiên tai, mức hỗ trợ "
    "theo quy định của Trung ương và cân đối ngân sách tỉnh”."
)
LONG = TEXT + (
    "\nLý do: mức hỗ trợ hiện hành thấp hơn giá vật liệu tại các xã miền núi; nhiều hộ đã phải "
    "vay vốn để làm lại nhà, trong khi dự phòng ngân sách tỉnh năm 2026 còn cân đối được."
)
BY_YEN = ProposeAmendment(item=RESOLUTION, text=LONG, place="Điều 3", person=YEN)

"""Ordinary questions find the section of the manual that answers them."""

import pytest

from hub.web.manual_search import manual_index
from tests.hub.web.long_questions import LONG_QUESTIONS

pytestmark = [pytest.mark.slow, pytest.mark.no_cover]

# Each answer is a page and the start of a section's anchor.
ANSWERS = {
    # Delegates
    "Tôi quên mật khẩu thì làm sao": "delegate#quên-mã-pin",
    "làm sao để đăng ký phát biểu": "delegate#đăng-ký-phát-biểu",
    "bam nham bieu quyet co sua duoc khong": "delegate#bấm-nhầm",
    "xem tài liệu khi không có mạng": "reading#đọc-tài-liệu-khi-không",
    "xin vắng mặt kỳ họp": "delegate#về-sớm",
    "chữ nhỏ quá, phóng to thế nào": "reading#phóng-to",
    "mọi người không nghe thấy tôi nói": "from-home#không-có-tiếng",
    "ghi chu vao tai lieu": "reading#đánh-dấu",
    "gửi câu hỏi chất vấn": "delegate#đăng-ký-chất-vấn",
    "ai biết tôi bỏ phiếu gì không": "delegate#ai-biết",
    "is my vote anonymous": "delegate#ai-biết",
    "bị ốm không đi họp được": "delegate#về-sớm",
    # Chairs
    "bãi nhiệm trưởng ban": "elections#miễn-nhiệm",
    # Clerks
    "tạo kỳ họp mới": "preparing#tạo-kỳ-họp",
    "gửi giấy mời cho đại biểu": "convening#gửi-giấy",
    "xuat bien ban ra word": "minutes#xuất-biên-bản-ra-word",
    "nhập danh sách đại biểu từ Excel": "roster#nhập-danh-sách",
    "thay tài liệu đã tải lên nhầm": "documents#thay-thế",
    "điểm danh hộ đại biểu": "clerk#điểm-danh",
    "in kết quả biểu quyết": "clerk#in-kết-quả",
    "doi gio hop": "invitations#hoãn",
    "theo dõi trả lời kiến nghị cử tri": "petition-report#theo-dõi",
    "chia tổ thảo luận": "groups#chia-tổ",
    # Technicians
    "cài đặt cần máy chủ cấu hình thế nào": "install#cấu-hình",
    "sao luu du lieu hang ngay": "backup#sao-lưu-ra-ổ",
    "cần mở cổng nào trên tường lửa": "install#mở-cổng",
    "chứng chỉ https hết hạn": "https#gia-hạn",
    "nâng cấp lên phiên bản mới": "upgrading#",
    "khôi phục khi máy chủ hỏng": "restore#khôi-phục-trên-máy-mới",
    "o cung day": "trouble#ổ-đĩa-đầy",
    "không gửi được email": "trouble#không-gửi-được-email",
    "xem log lỗi ở đâu": "trouble#xem-nhật-ký",
    "kết nối màn hình lớn hội trường": "wall#ghép",
    "cúp điện": "trouble#mất-điện",
    "yeu cau phan cung": "install#cấu-hình",
    # Contributors
    "how do I run the tests": "testing#run-the-tests",
    "add a database migration": "store-data#add-a-database",
    "how to add a translation": "CONTRIBUTING#add-or-translate",
    "where is the architecture described": "ARCHITECTURE#",
    "how do I make a release": "CONTRIBUTING#make-a-release",
    "set up a development environment": "CONTRIBUTING#set-up",
    "what code style and linter do you use": "CONTRIBUTING#code-style",
    "how to add an API endpoint": "portal-kit#add-a-public",
    "update the screenshots in the manual": "writing-docs#add-or-update-a-screenshot",
    "report a security vulnerability": "security#tự-rà-soát",
}


@pytest.mark.parametrize(("question", "answer"), ANSWERS.items())
def test_the_answer_is_among_the_first_three_results(question, answer):
    results = manual_index().search(question, "vi")[:3]
    links = [f"{result.page}#{result.anchor}" for result in results]
    assert any(link.startswith(answer) for link in links), links


@pytest.mark.parametrize(("question", "page"), LONG_QUESTIONS.items())
def test_a_long_polite_question_finds_its_page(question, page):
    assert page in [result.page for result in manual_index().search(question, "vi")[:3]]

"""What `test_acts.py` shares with other tests."""

LETTERHEAD = """| **HỘI ĐỒNG NHÂN DÂN<br>TỈNH SƠN LA** | CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM |
|---|---|
| Số: 7 /2021/NQ-HĐND | *Sơn La, ngày 09 tháng 7 năm 2021* |
"""
BODY = """# NGHỊ QUYẾT
QUY ĐỊNH MỨC HỖ TRỢ TẠI HUYỆN MỘC
CHÂU GIAI ĐOẠN 2021 - 2025
HỘI ĐỒNG NHÂN DÂN TỈNH SƠN LA
KHÓA XV, KỲ HỌP THỨ HAI
Căn cứ Nghị quyết số 12/2015/NQ-HĐND;
**Điều
1.** Hỗ trợ các hộ ở huyện Mộc Châu như quy định
Điều 3 của Luật Đất đai và tại
Điều 9.
Điều 2: Nghị quyết này có hiệu
lực từ ngày 19/7/2021 đến hết ngày 30/6/2026./.
<jsontable name="bang_1"> </jsontable>
QUY ĐỊNH
Điều 1. Đối tư\xadợng
| Hộ | 5*2 |
"""

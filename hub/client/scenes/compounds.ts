/** Words of two syllables that a council's titles and offices are made of. No browser knows where a Vietnamese word ends. */

export const COMPOUNDS: ReadonlySet<string> = new Set(`
  an ninh, an sinh, an toàn, ban hành, bãi nhiệm, báo cáo, bảo đảm, bảo hiểm, bảo tồn, bảo trợ, bảo vệ, bầu cử, bế mạc,
  bệnh viện, biên bản, biên chế, biên giới, biện pháp, biểu quyết, bổ sung, bồi dưỡng, bồi thường, bỏ phiếu, bí thư,
  bác sĩ, cải cách, cải tạo, cải thiện, cán bộ, chánh án, chăn nuôi, chất lượng, chất thải, chất vấn, chế độ, chỉ đạo,
  chỉ tiêu, chi phí, chính phủ, chính quyền, chính sách, chính trị, chủ tịch, chủ tọa, chủ trương, chuyên đề,
  chuyên trách, chuyển đổi, chức danh, chức vụ, chương trình, công an, công bố, công chức, công dân, công lập,
  công nghệ, công nghiệp, công tác, công thương, công trình, cơ bản, cơ cấu, cơ chế, cơ quan, cơ sở, cử tri, danh mục,
  danh sách, dân cư, dân số, dân tộc, di sản, di tích, dịch vụ, doanh nghiệp, du lịch, dự án, dự thảo, dự toán,
  đại biểu, đánh giá, đào tạo, đăng ký, đặc khu, đặc thù, đất đai, đầu tư, đề án, đề nghị, địa bàn, địa phương,
  điểm cầu, điều chỉnh, điều hành, định mức, đô thị, đối tượng, đối với, đơn vị, gia đình, giai đoạn, giải lao, giơ tay,
  giải pháp, giải quyết, giải trình, giám đốc, giám sát, giao thông, giáo dục, giáo viên, hạ tầng, hành chính, hệ thống,
  hiệu quả, hoàn thiện, hoạt động, học phí, học sinh, hỗ trợ, hội đồng, hội trường, hợp tác, kế hoạch, kết luận,
  kết quả, khai mạc, khai thác, khiếu nại, khoa học, khoáng sản, khó khăn, khu vực, khuyến khích, kiểm sát, kiểm toán,
  kiểm tra, kiến nghị, kinh doanh, kinh phí, kinh tế, kỳ họp, kỹ thuật, lãng phí, lao động, lâm nghiệp, lệ phí,
  lĩnh vực, mạng lưới, mặt bằng, mặt trận, mầm non, miễn nhiệm, miền núi, môi trường, mua sắm, mục đích, mục tiêu,
  nâng cao, nâng cấp, ngân sách, nghị định, nghị quyết, ngoại vụ, nguyên tắc, nhà nước, nhân dân, nhân lực, nhân sự,
  nhiệm kỳ, nhiệm vụ, nội dung, nội vụ, nông nghiệp, nông thôn, ô nhiễm, phạm vi, pháp chế, pháp luật, phát biểu,
  phát triển, phân bổ, phân cấp, phê chuẩn, phê duyệt, phiên họp, phổ thông, phụ cấp, phương án, phương hướng, quản lý,
  quân sự, quốc gia, quốc hội, quốc phòng, quy chế, quy định, quy hoạch, quy phạm, quyết định, quyết toán, rà soát,
  sản phẩm, sản xuất, sắp xếp, sinh viên, sử dụng, sự nghiệp, sửa chữa, sửa đổi, sức khỏe, tài chính, tài nguyên,
  tài sản, tán thành, tham nhũng, thanh tra, thành lập, thành phố, thảo luận, thẩm quyền, thẩm tra, thể thao, thi hành,
  thiên tai, thiết bị, thiểu số, thông báo, thông qua, thông tin, thu hồi, thu hút, thủ tục, thủy lợi, thủy sản, thư ký,
  thực hiện, thực phẩm, thương mại, thường trực, thường xuyên, tiếp thu, tiếp tục, tiết kiệm, tiêu chí, tín nhiệm,
  tình hình, tòa án, tố cáo, tổ chức, tổ quốc, tội phạm, tôn giáo, tổng hợp, tờ trình, trả lời, trách nhiệm, trật tự,
  triển khai, trình bày, trung hạn, trung tâm, trung ương, tư pháp, tỷ lệ, ủy ban, ủy viên, ứng cử, văn bản, văn hóa,
  văn phòng, vận tải, vấn đề, vi phạm, việc làm, viên chức, viện trưởng, xã hội, xây dựng, xử lý, y tế, ý kiến
`.trim().split(/,\s+/u));

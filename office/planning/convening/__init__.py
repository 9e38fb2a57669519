"""The convening notice (giấy triệu tập): worded, sent with a calendar file, and answered."""

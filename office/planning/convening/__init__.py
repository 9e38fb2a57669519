"""The convening notice (giấy triệu tập): worded, sent with a calendar file, and answered.

`Summons` is the notice's content, and an issue (`SentNotice`) is the notice as it was last sent.
One paper is signed for all, while each delegate gets a copy with their name. A masked agenda item
shows only its number and sitting.
"""

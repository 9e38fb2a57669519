"""The made-up bodies on the simulated axis."""

from office.papers.exchange.edxml.messages import Organ

DEMO_COUNCIL = Organ("H99.01", "Hội đồng nhân dân tỉnh Hương Giang")
SECOND_COUNCIL = Organ("H98.01", "Hội đồng nhân dân tỉnh Lam Sơn")
# The simulator plays these: all answer with statuses, and the second council with a reply too.
PLAYED = (
    SECOND_COUNCIL,
    Organ("H99.02", "Ủy ban nhân dân tỉnh Hương Giang"),
    Organ("H99.03", "Ủy ban Mặt trận Tổ quốc Việt Nam tỉnh Hương Giang"),
    Organ("H99.11", "Sở Tài chính"),
    Organ("H99.12", "Sở Tư pháp"),
    Organ("H99.13", "Sở Y tế"),
    Organ("H99.14", "Sở Xây dựng"),
    # The demonstration's directory has the first under an old identifier, and lacks the others.
    Organ("H99.21", "Ban Quản lý Khu kinh tế tỉnh"),
    Organ("H99.22", "Thanh tra tỉnh Hương Giang"),
    Organ("H99.31", "Ủy ban nhân dân xã Ưu Lộc"),
)

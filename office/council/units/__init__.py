"""Units, who holds which post in them, and who stands in for whom."""

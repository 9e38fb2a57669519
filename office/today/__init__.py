"""The first page of the office, "Việc hôm nay": what all slices have for the visitor."""

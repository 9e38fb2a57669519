"""The office's first page, "Việc hôm nay": the visitor's to-dos from all of its packages."""

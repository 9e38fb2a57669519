"""The links from the office's matters to their agenda items."""

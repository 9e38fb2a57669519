"""The first page: whether the council is sitting, and the way to feedback."""

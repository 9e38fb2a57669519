"""What parses a file: it runs in a limited child of the worker and knows no database."""

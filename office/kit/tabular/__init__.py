"""Reads tables from uploaded spreadsheets and documents, by the schema that an import declares."""

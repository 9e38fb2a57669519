"""Papers in the form of Decree 30/2020, as PDF/A and as DOCX."""

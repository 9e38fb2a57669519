"""Files kept by their content, resumable uploads, and attachments on a record's page."""

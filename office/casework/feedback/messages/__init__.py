"""Messages to the reporters who left a contact, and the erasing of contacts."""

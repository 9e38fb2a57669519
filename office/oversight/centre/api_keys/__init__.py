"""The keys with which other systems read the data API or send reports by Open311."""

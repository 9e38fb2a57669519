"""A title, an hour, the venue or the kind of session is corrected without importing anew."""

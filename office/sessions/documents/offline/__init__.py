"""What a tablet needs to keep documents: a key for a limited time, and pages in packs."""

"""Opinion forms (phiếu xin ý kiến): asked with a deadline, and never part of the journal."""

"""Comments on draft laws, and the report that sums them up."""

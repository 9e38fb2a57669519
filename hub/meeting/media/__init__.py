"""Who is admitted, heard, seen and recorded over the network."""

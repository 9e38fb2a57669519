"""Questions (chất vấn) answered in writing, from the forwarding letter to the ruling on them."""

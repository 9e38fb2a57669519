"""Terms and mandates."""

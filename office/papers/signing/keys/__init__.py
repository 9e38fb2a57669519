"""The ways to reach a private key, which the hub never keeps."""

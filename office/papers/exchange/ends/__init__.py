"""The transports ("ends") by which packages leave and arrive. All implement `port.End`."""

"""The engine that lets Janus servers forward RTP, on all cores."""

"""Pure RTP and RTCP logic: no socket, clock or key."""

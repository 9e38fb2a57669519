"""WebRTC transport: SDP, ICE-lite, DTLS, SRTP and RTCP on one UDP port."""

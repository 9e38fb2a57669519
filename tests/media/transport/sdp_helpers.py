"""What `test_sdp.py` shares with other tests."""

from hub.meeting.media.gates import Track
from media.transport.sdp import (
    AUDIO_LEVEL_URI,
    LocalTransport,
    OfferedSlot,
)

END = LocalTransport("name", "secret", "AA:BB", (("192.0.2.1", 8001),), 3)
SLOTS = [OfferedSlot("audio", "stage", 11, 12), OfferedSlot("video", "stage", 21, 22)]
BROWSER = f"""v=0
o=- 1 2 IN IP4 127.0.0.1
a=group:BUNDLE 0 1
m=audio 9 UDP/TLS/RTP/SAVPF 111 63 8
a=ice-ufrag:abcd
a=ice-pwd:0123456789
a=fingerprint:sha-256 aa:bb:cc
a=setup:actpass
a=mid:0
a=extmap:1/sendonly {AUDIO_LEVEL_URI}
a=sendonly
a=rtpmap:111 opus/48000/2
a=fmtp:111 minptime=10;useinbandfec=1
a=rtpmap:63 red/48000/2
a=ssrc:1001 cname:x
a=ssrc:1001 msid:- y
m=video 9 UDP/TLS/RTP/SAVPF 45 96 97 98
a=mid:1
a=sendonly
a=rtpmap:45 AV1/90000
a=rtpmap:96 VP8/90000
a=rtpmap:97 rtx/90000
a=fmtp:97 apt=96
a=rtpmap:98 VP9/90000
a=ssrc-group:FID 2001 2002
a=ssrc:2001 cname:x
a=ssrc:2002 cname:x
m=video 0 UDP/TLS/RTP/SAVPF 96
a=mid:2
"""
TRACKS = {"0": Track.VOICE, "1": Track.THUMBNAIL}

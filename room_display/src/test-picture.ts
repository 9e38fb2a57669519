/** A moving test picture that this browser receives and decodes as it does a camera afar. */

const [WIDTH, HEIGHT, FRAME_MS] = [96, 96, 200];

/** Sends it from one connection of this page to another; returns how to stop. */
export function sendTestPicture(onReceived: (stream: MediaStream) => void): () => void {
  const canvas = Object.assign(document.createElement("canvas"), { width: WIDTH, height: HEIGHT });
  const pen = canvas.getContext("2d");
  const timer = setInterval(() => pen && draw(pen, performance.now()), FRAME_MS);
  const [sender, receiver] = [new RTCPeerConnection(), new RTCPeerConnection()];
  const stream = canvas.captureStream();
  for (const track of stream.getTracks()) sender.addTrack(track, stream);
  receiver.ontrack = ({ track }) => onReceived(new MediaStream([track]));
  connect(sender, receiver).catch(unproven);
  return () => {
    clearInterval(timer);
    for (const track of stream.getTracks()) track.stop();
    sender.close();
    receiver.close();
  };
}

/** No frame arrives then, and the page goes on saying so. */
function unproven(): void {}

async function connect(sender: RTCPeerConnection, receiver: RTCPeerConnection): Promise<void> {
  sender.onicecandidate = ({ candidate }) => candidate && receiver.addIceCandidate(candidate).catch(unproven);
  receiver.onicecandidate = ({ candidate }) => candidate && sender.addIceCandidate(candidate).catch(unproven);
  const offer = await sender.createOffer();
  await receiver.setRemoteDescription(offer);
  await sender.setLocalDescription(offer);
  const answer = await receiver.createAnswer();
  await sender.setRemoteDescription(answer);
  await receiver.setLocalDescription(answer);
}

function draw(pen: CanvasRenderingContext2D, now: number): void {
  const angle = now / 1000;
  pen.fillStyle = "#1d2733";
  pen.fillRect(0, 0, WIDTH, HEIGHT);
  pen.strokeStyle = "#e3b341";
  pen.lineWidth = 14;
  pen.beginPath();
  pen.arc(WIDTH / 2, HEIGHT / 2, WIDTH / 3, angle, angle + 1.5 * Math.PI);
  pen.stroke();
}

/** Whether anything still comes on a way: twice a second at least a word does, so that silence means the way is gone. */

import { patience } from "../patience.ts";

export const LOOK_MS = 250;
export const SILENT_MS = 1_100;
const TRIES = 2;
/** A browser tries a handshake that nobody answers for minutes, and calls that connecting. */
export const CONNECTING_MS = 15_000;
/** A look so much too late means that this page itself slept: the silence was ours. */
const SLEPT_MS = 1_000;

/** Told again and again how much has come, says when nothing has for too long; and again, ever more rarely. */
export class Pulse {
  private come = -1;
  private since = 0;
  private looked = 0;
  private times = 0;
  private readonly silent: (times: number) => void;

  constructor(silent: (times: number) => void) {
    this.silent = silent;
  }

  felt(come: number, now: number): void {
    const slept = now - this.looked > SLEPT_MS;
    this.looked = now;
    if (come !== this.come) this.times = 0;
    if (come !== this.come || slept) {
      this.come = come;
      this.since = now;
    } else if (now - this.since >= patience(SILENT_MS, 2) * (this.times + 1)) {
      this.since = now;
      this.times += 1;
      this.silent(this.times);
    }
  }
}

/** Firefox before 113 tells only how the way stands, not the whole connection. */
export function stateOf(pc: RTCPeerConnection): RTCPeerConnectionState {
  const way = pc.iceConnectionState;
  return pc.connectionState ?? (way === "checking" ? "connecting" : way === "completed" ? "connected" : way);
}

export function onState(pc: RTCPeerConnection, changed: (now: RTCPeerConnectionState) => void): void {
  pc.addEventListener(pc.connectionState === undefined ? "iceconnectionstatechange" : "connectionstatechange", () => changed(stateOf(pc)));
}

/** Feels a connection's pulse once it is there, until it is closed; `hopeless` is a way that other ways did not mend. */
export function feel(pc: RTCPeerConnection, silent: (hopeless: boolean) => void): void {
  const pulse = new Pulse((times) => silent(times > TRIES));
  let connecting = 0;
  const timer = setInterval(() => {
    const state = stateOf(pc);
    connecting = state === "connecting" ? connecting + LOOK_MS : 0;
    if (connecting >= patience(CONNECTING_MS, 6)) {
      connecting = -Infinity; // said once
      silent(true);
    }
    if (state === "closed") clearInterval(timer);
    else if (state !== "new" && state !== "connecting") void count(pc).then((come) => pulse.felt(come, performance.now()));
  }, LOOK_MS);
}

async function count(pc: RTCPeerConnection): Promise<number> {
  let come = 0;
  for (const one of (await pc.getStats()).values()) {
    if (one.type === "transport" || one.type === "candidate-pair") come += (one as { bytesReceived?: number }).bytesReceived ?? 0;
  }
  return come;
}

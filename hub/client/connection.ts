/** The socket of this screen: opens it, listens for silence, and opens it again when it is gone. */

import { type ReadonlySignal, signal } from "@preact/signals";
import { createDecoder, encodeFrame } from "./frames.ts";
import { LATE_MS, type Link, STALE_MS, endOf, levelOf, pause } from "./link.ts";
import { fetchPatiently, isSurprising, noteTrip, pageTrip, patience } from "./patience.ts";
import type { Beat, FromHub, FromScreen } from "./protocol.ts";

export interface Wiring {
  /** Where the socket is, and where the hub says that it is ready. */
  readonly url: string;
  readonly healthUrl: string;
  /** The digests of what the screen holds, so that the hub sends only the rest. */
  readonly have?: () => string;
  /** The hub's time just now (µs). */
  readonly hubNow: () => number;
  readonly heard: (frame: FromHub) => void;
  readonly lost: () => void;
  /** The session was deleted, and the connection has stopped. */
  readonly deleted?: () => void;
}

const LOOK_MS = 250;
/** A look this much too late means that this page itself slept: the silence was ours. */
const SLEPT_MS = 1500;
/** Long enough for a lost SYN to be sent twice again, short enough to be back in three seconds. */
const OPENING_MS = 4000;
/** TCP repeats a lost SYN at whole seconds. An attempt that ended between two would cut off the handshake just begun. */
const SYN_STEP_MS = 1000;
/** TCP, TLS and the request. */
const OPENING_TRIPS = 3;
/** TCP repeats a lost SYN ever more rarely, so fresh probes are sent beside the one that may only be slow. */
const PROBE_EVERY_MS = 2500;
const PROBE_MS = 5000;
/** After a silence, so many sockets are opened without a probe, which would cost as much again. */
const DIRECT_ATTEMPTS = 3;
/** A link that was open for less is not opened again at once, or a hub that drops it would get no rest. */
const SETTLED_MS = 2000;
/** The hub closes with these when it stops or is overloaded. */
const HUB_AWAY: ReadonlySet<number> = new Set([1012, 1013]);
const PROVING_MS = 700;

export class Connection {
  readonly link: ReadonlySignal<Link>;
  private readonly state = signal<Link>({
    open: false, level: "live", silence: 0, heardAt: undefined, unreachable: false, attempt: 0, ended: undefined,
  });
  private readonly wiring: Wiring;
  private socket: WebSocket | undefined;
  private heardMs = performance.now();
  private heardAt: number | undefined;
  private openedMs = 0;
  private directAttempts = 0;
  private probing: AbortController | undefined;
  private gone: string | undefined;
  private retry: ReturnType<typeof setTimeout> | undefined;
  private opening: ReturnType<typeof setTimeout> | undefined;
  private proving: ReturnType<typeof setTimeout> | undefined;
  private watch: ReturnType<typeof setTimeout> | undefined;

  constructor(wiring: Wiring) {
    this.wiring = wiring;
    this.link = this.state;
    this.lookIn(LOOK_MS);
    noteTrip(pageTrip());
    addEventListener("online", this.prove);
    network()?.addEventListener("change", this.prove);
    document.addEventListener("visibilitychange", this.prove);
    this.connect();
  }

  /** Sends a frame if there is a socket to send it through. */
  send(frame: FromScreen): boolean {
    if (this.socket?.readyState !== WebSocket.OPEN) return false;
    this.socket.send(encodeFrame(frame));
    return true;
  }

  /** Everything is shown: from now on the link counts as open. */
  opened(): void {
    clearTimeout(this.opening);
    this.directAttempts = 0;
    this.openedMs = performance.now();
    this.set({ open: true, attempt: 0 });
  }

  stop(): void {
    clearTimeout(this.watch);
    clearTimeout(this.retry);
    removeEventListener("online", this.prove);
    network()?.removeEventListener("change", this.prove);
    document.removeEventListener("visibilitychange", this.prove);
    this.leave();
  }

  private connect(): void {
    this.gone = undefined;
    clearTimeout(this.retry);
    this.retry = undefined;
    const have = this.wiring.have?.();
    const socket = new WebSocket(have ? `${this.wiring.url}&have=${have}` : this.wiring.url);
    this.socket = socket;
    const began = performance.now();
    const decode = createDecoder();
    this.awaitProgress(socket);
    socket.binaryType = "arraybuffer";
    socket.onopen = () => {
      this.probing?.abort();
      noteTrip((performance.now() - began) / OPENING_TRIPS);
      this.awaitProgress(socket);
    };
    socket.onmessage = ({ data }) => {
      this.heardMs = performance.now();
      this.lookIn(LATE_MS);
      const frame = decode(data);
      const isProgress = frame === undefined || frame.say === "welcome"; // beats bring no snapshot nearer
      if (isProgress && !this.state.value.open) this.awaitProgress(socket);
      if (frame !== undefined) this.hear(frame);
    };
    socket.onclose = ({ code, reason }) => {
      if (reason !== "session_deleted" || this.wiring.deleted === undefined) return this.closed(socket, code, reason);
      this.stop();
      this.wiring.deleted();
    };
  }

  /** An attempt is given up only when it stalls, and one after a probe is then given longer. */
  private awaitProgress(socket: WebSocket): void {
    const ms = Math.ceil(patience(OPENING_MS) / SYN_STEP_MS) * SYN_STEP_MS;
    clearTimeout(this.opening);
    this.opening = setTimeout(() => {
      if (this.directAttempts > 0) {
        this.directAttempts -= 1;
        return this.replace(socket);
      }
      noteTrip(ms / OPENING_TRIPS);
      if (socket.readyState === WebSocket.CONNECTING) void this.probeBeside(socket);
      else this.abandon(socket);
    }, ms);
  }

  /**
   * Keeps a socket that may only be slow, until a probe that began later overtakes it. A second socket would not do:
   * browsers open one at a time to a host.
   */
  private async probeBeside(socket: WebSocket): Promise<void> {
    const ready = await this.probe();
    if (ready === true) this.replace(socket);
    else if (ready === false) this.abandon(socket);
  }

  /** Returns whether the hub is ready, or nothing if that no longer matters. */
  private async probe(): Promise<boolean | undefined> {
    this.probing = new AbortController();
    const { signal } = this.probing;
    const ready = await isReady(this.wiring.healthUrl, signal);
    return signal.aborted ? undefined : ready;
  }

  private hear(frame: FromHub): void {
    if (!this.state.value.unreachable) this.heardAt = this.wiring.hubNow();
    if (frame.say === "pong") this.measureTrip(this.heardMs - frame.sent);
    if (frame.say === "gone") this.gone = frame.reason;
    this.wiring.heard(frame);
    if (frame.say === "beat") this.beat(frame);
    this.set({ level: "live", silence: 0 });
  }

  /** Asks again after a surprise, or one pong held up by a short outage would delay the return from the next. */
  private measureTrip(ms: number): void {
    const isDoubtful = isSurprising(ms);
    noteTrip(ms);
    if (isDoubtful) this.send({ say: "ping", sent: performance.now() });
  }

  private beat({ unreachable = false, copy_missing: copyMissing = false, trouble = "" }: Beat): void {
    this.set({ unreachable, copyMissing, trouble, heardAt: this.heardAt });
  }

  /** Leaves a socket that may never close by itself, and goes on as if it had. */
  private abandon(socket: WebSocket): void {
    if (this.socket !== socket) return;
    this.leave();
    this.closed(undefined, 0);
  }

  private leave(): void {
    this.probing?.abort();
    clearTimeout(this.opening);
    clearTimeout(this.proving);
    this.proving = undefined;
    const socket = this.socket;
    this.socket = undefined;
    if (socket === undefined) return;
    socket.onopen = null;
    socket.onmessage = null;
    socket.onclose = null;
    socket.close();
  }

  private closed(socket: WebSocket | undefined, code: number, reason = ""): void {
    if (this.socket !== socket) return;
    clearTimeout(this.opening);
    this.probing?.abort();
    this.socket = undefined;
    const wasSettled = this.state.value.open && performance.now() - this.openedMs >= SETTLED_MS;
    const ended = endOf(this.gone, code);
    this.set({ open: false, ended, heardAt: this.heardAt, ...(reason === "delegate_suspended" && { suspended: true }) });
    this.lookIn(LOOK_MS);
    this.wiring.lost();
    if (ended !== undefined) return;
    const busy = this.gone === "busy";
    if (wasSettled && !busy && !HUB_AWAY.has(code)) this.retryIn(0, () => this.connect());
    else this.wait(busy);
  }

  private wait(busy: boolean): void {
    this.retryIn(pause(this.state.value.attempt + 1, Math.random(), busy), () => void this.tryAgain());
  }

  private retryIn(ms: number, retry: () => void): void {
    this.set({ attempt: this.state.value.attempt + 1 });
    clearTimeout(this.retry);
    this.retry = setTimeout(retry, ms);
  }

  /**
   * Asks over HTTP whether the hub is there before opening a socket: browsers hold back the sockets of a page
   * whose sockets failed often, by seconds, and that would be felt just when the hub is back.
   */
  private async tryAgain(): Promise<void> {
    this.retry = undefined;
    if (this.directAttempts > 0) {
      this.directAttempts -= 1;
      return this.connect();
    }
    const ready = await this.probe();
    if (ready === undefined) return;
    if (this.socket !== undefined || this.retry !== undefined || this.state.value.ended !== undefined) return;
    if (ready) this.connect();
    else this.wait(false);
  }

  /** The network is back, or somebody looks at the page again: no reason to wait any longer. */
  private readonly hurry = (): void => {
    if (this.retry === undefined || document.hidden) return;
    clearTimeout(this.retry);
    void this.tryAgain();
  };

  /** The network may be another one: a socket that does not answer at once is left for a new one. */
  readonly prove = (): void => {
    this.hurry();
    const socket = this.socket;
    if (socket === undefined || !this.state.value.open || this.proving !== undefined) return;
    const asked = performance.now();
    this.send({ say: "ping", sent: asked });
    this.proving = setTimeout(() => {
      this.proving = undefined;
      if (this.socket === socket && this.heardMs < asked) this.replace(socket);
    }, patience(PROVING_MS));
  };

  /** Opens a new socket at once: asking over HTTP first could be asking through a connection that is as dead. */
  private replace(socket: WebSocket): void {
    this.abandon(socket);
    if (this.state.value.ended === undefined) this.connect();
  }

  /** Every message puts the next look off, so a good link wakes no timer. */
  private lookIn(ms: number): void {
    const due = performance.now() + ms;
    clearTimeout(this.watch);
    this.watch = setTimeout(() => this.look(due), ms);
  }

  private look(due: number): void {
    const now = performance.now();
    this.lookIn(LOOK_MS);
    if (now - due > SLEPT_MS) return this.prove();
    const silenceMs = now - this.heardMs;
    const level = levelOf(silenceMs);
    // Told only while something is wrong: what goes well redraws nothing.
    if (level === "live" && this.state.value.open) this.set({ level, silence: 0 });
    else this.set({ level, silence: Math.floor(silenceMs / 1000), heardAt: this.heardAt });
    // Half-open: the socket looks well, but nobody has spoken through it for too long.
    if (this.state.value.open && silenceMs >= patience(STALE_MS) && this.socket) {
      this.directAttempts = DIRECT_ATTEMPTS;
      this.abandon(this.socket);
    }
  }

  private set(change: Partial<Link>): void {
    const before = this.state.value;
    const next = { ...before, ...change };
    if (Object.keys(next).some((key) => next[key as keyof Link] !== before[key as keyof Link])) {
      this.state.value = next;
    }
  }
}

/** What tells of another network, where a browser does. */
function network(): EventTarget | undefined {
  return (navigator as { readonly connection?: EventTarget }).connection;
}

/** Whether the hub answers; a page that is loaded anew asks first, so that no error page takes its place. */
export async function isReady(url: string, stop?: AbortSignal): Promise<boolean> {
  const done = new AbortController();
  stop?.addEventListener("abort", () => done.abort());
  const probe = async (signal: AbortSignal): Promise<boolean> => {
    const began = performance.now();
    const { ok } = await fetchPatiently(url, { cache: "no-store", signal });
    // Only upwards: a quick answer must not undo what a stalled socket has shown.
    noteTrip(Math.max(patience(0, 1), (performance.now() - began) / OPENING_TRIPS));
    return ok;
  };
  let timer: ReturnType<typeof setInterval> | undefined;
  const ready = await new Promise<boolean>((resolve) => {
    probe(done.signal).then(resolve, () => resolve(false));
    timer = setInterval(() => {
      const brief = new AbortController();
      setTimeout(() => brief.abort(), PROBE_MS);
      probe(brief.signal).then(resolve, () => undefined);
    }, PROBE_EVERY_MS);
  });
  clearInterval(timer);
  done.abort();
  return ready;
}

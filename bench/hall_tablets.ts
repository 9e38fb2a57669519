/**
 * Tablets without a display, for `bench/hall.py`: each runs its own copy of a checkout's client code.
 * Orders come as lines of JSON, and what the tablets see goes out the same way.
 */

import { createRequire } from "node:module";
import { createInterface } from "node:readline";
import { type TLSSocket, connect, createSecureContext } from "node:tls";
import { compileFunction } from "node:vm";
import type { computed, effect, signal } from "@preact/signals";
import { buildSync } from "esbuild";
import type { fetchMissing } from "../delegate_ui/src/documents/offline/fetching.ts";
import type { Vault } from "../delegate_ui/src/documents/offline/vault.ts";
import type { ShelvedVersion } from "../hub/client/documents/shelf.ts";
import type { Live, startLive } from "../hub/client/live.ts";

interface Client {
  computed: typeof computed;
  effect: typeof effect;
  signal: typeof signal;
  fetchMissing: typeof fetchMissing;
  startLive: typeof startLive;
}
/** Each tablet reaches `host` at an `address` of its own, by which the hub tells them apart. */
interface Seat {
  person: string;
  cookie: string;
  host: string;
  address: string;
}
type Order =
  | { do: "join"; seat: Seat }
  | { do: "press" | "cut" | "notice"; person: string }
  | { do: "fetch"; version: ShelvedVersion };
type Connect = (
  target: { hostname: string; port: string },
  done: (error: Error | null, line?: TLSSocket) => void,
) => void;

/** What Chromium offers. Node would follow the machine's OpenSSL settings, and P-384 costs both sides far more. */
const BROWSER_KEY_SHARES = "*X25519MLKEM768:*X25519:P-256:P-384";

const contents = `
  export { computed, effect, signal } from "@preact/signals";
  export { fetchMissing } from "./delegate_ui/src/documents/offline/fetching.ts";
  export { startLive } from "./hub/client/live.ts";`;
// Real tablets work side by side. These share one thread, so they also share what has no state: the compiled code,
// the decompressor, the hash and the trusted certificates.
const stdin = { contents, resolveDir: process.argv[2] ?? "." };
const [bundle] = buildSync({
  stdin,
  external: ["fflate", "@noble/hashes"],
  bundle: true,
  write: false,
  globalName: "client",
}).outputFiles;
const secureContext = createSecureContext({ ecdhCurve: BROWSER_KEY_SHARES });
let startClient: ReturnType<typeof compileFunction> | undefined;
const tablets = new Map<string, { client: Client; live: Live }>();
const sockets = new Map<string, WebSocket>();
const notices = new Map<string, () => void>();

// Node exports its HTTP client's pool only through the default one, which the first use of WebSocket creates.
void WebSocket;
const Agent = (Reflect.get(globalThis, Symbol.for("undici.globalDispatcher.1")) as object)
  .constructor as new (options: { connect: Connect }) => object;

/** Returns what makes a tablet's pools. As in a browser, they resume its TLS session, and `stop` ends a handshake. */
function createPools(address: string): (stop?: AbortSignal) => object {
  let session: Buffer | undefined;
  return (stop) =>
    new Agent({
      connect({ hostname, port }, done) {
        if (stop?.aborted) return done(new Error("cancelled")); // Node would connect again for a closed socket
        const target = { host: address, port: Number(port), servername: hostname };
        const line = connect({ ...target, session, secureContext }).setNoDelay();
        const cancel = (): void => void line.destroy(new Error("cancelled"));
        stop?.addEventListener("abort", cancel);
        line.on("session", (ticket) => (session = ticket));
        line.once("error", done).once("secureConnect", () => {
          stop?.removeEventListener("abort", cancel);
          done(null, line.off("error", done));
        });
      },
    });
}

function createStorage(): Pick<Storage, "getItem" | "setItem" | "removeItem"> {
  const items = new Map<string, string>();
  return {
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, value) => void items.set(key, value),
    removeItem: (key) => void items.delete(key),
  };
}

function loadClient({ person, cookie, host, address }: Seat): Client {
  const page = new EventTarget();
  const createPool = createPools(address);
  const pages = { headers: { cookie }, dispatcher: createPool() } as RequestInit;
  const browser = {
    require: createRequire(import.meta.url),
    document: page,
    addEventListener: page.addEventListener.bind(page),
    location: { protocol: "https:", host },
    localStorage: createStorage(),
    sessionStorage: createStorage(),
    fetch: (path: string, init: RequestInit) => fetch(`https://${host}${path}`, { ...init, ...pages }),
    WebSocket: class extends WebSocket {
      private readonly closing: AbortController;
      constructor(url: string) {
        const closing = new AbortController();
        // A pool of its own, because no browser opens a socket on an idle HTTP connection.
        super(url, { headers: { cookie }, dispatcher: createPool(closing.signal) } as never);
        this.closing = closing;
        sockets.set(person, this);
      }
      override close(): void {
        super.close();
        this.closing.abort();
      }
    },
  };
  startClient ??= compileFunction(`${bundle?.text ?? ""}; return client`, Object.keys(browser));
  return startClient(...Object.values(browser)) as Client;
}

function join(seat: Seat): void {
  const client = loadClient(seat);
  const live = client.startLive({ screen: "tablet" });
  tablets.set(seat.person, { client, live });
  const state = client.computed(() =>
    JSON.stringify({
      person: seat.person,
      fresh: live.fresh(),
      vote: live.parts.vote.value?.stage === "open" ? live.parts.vote.value.id : "",
      recorded: live.ballot.value.phase === "recorded",
    }),
  );
  state.subscribe((line) => process.stdout.write(`${line}\n`));
}

/** As `keepOffline` does, but into a store that keeps only names. */
function download(client: Client, live: Live, version: ShelvedVersion): void {
  const names = new Set<string>();
  const write = (records: [string][]): void => {
    for (const [name] of records) names.add(name);
  };
  const vault = { names: client.signal(names), write } as unknown as Vault;
  const calm = client.computed(() => live.fresh() && live.parts.vote.value?.stage !== "open");
  client.effect(() => (calm.value ? client.fetchMissing(vault, [version]) : undefined));
}

/** Closes a tablet's socket, and keeps that from its client until the order `notice`. */
function cut(person: string): void {
  const socket = sockets.get(person);
  if (socket === undefined) return;
  const { onclose } = socket;
  notices.set(person, () => void onclose?.call(socket, new CloseEvent("close", { code: 1006 })));
  socket.onmessage = socket.onclose = null;
  socket.close();
}

for await (const line of createInterface(process.stdin)) {
  const order = JSON.parse(line) as Order;
  if (order.do === "join") join(order.seat);
  else if (order.do === "press") tablets.get(order.person)?.live.press("for");
  else if (order.do === "fetch") for (const { client, live } of tablets.values()) download(client, live, order.version);
  else if (order.do === "cut") cut(order.person);
  else notices.get(order.person)?.();
}
process.exit();

/**
 * Tablets without a display, for `bench/hall.py`: each runs its own copy of a checkout's client code.
 * Orders come as lines of JSON, and what the tablets see goes out the same way.
 */

import { createRequire } from "node:module";
import { createInterface } from "node:readline";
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
/** Two hosts, because Node would open the socket on an idle HTTP connection, which no browser does. */
interface Seat {
  person: string;
  cookie: string;
  pages: string;
  socket: string;
}
type Order = { do: "join"; seat: Seat } | { do: "press"; person: string } | { do: "fetch"; version: ShelvedVersion };

const contents = `
  export { computed, effect, signal } from "@preact/signals";
  export { fetchMissing } from "./delegate_ui/src/documents/offline/fetching.ts";
  export { startLive } from "./hub/client/live.ts";`;
// All share one thread, so they share the decompressor, which has no state, and compile it once.
const stdin = { contents, resolveDir: process.argv[2] ?? "." };
const [bundle] = buildSync({
  stdin,
  external: ["fflate"],
  bundle: true,
  write: false,
  globalName: "client",
}).outputFiles;
const tablets = new Map<string, { client: Client; live: Live }>();

function loadClient({ cookie, pages, socket }: Seat): Client {
  const page = new EventTarget();
  const browser = {
    require: createRequire(import.meta.url),
    document: page,
    addEventListener: page.addEventListener.bind(page),
    location: { protocol: "https:", host: socket },
    localStorage: undefined,
    sessionStorage: undefined,
    fetch: (path: string, init: RequestInit) => fetch(`https://${pages}${path}`, { ...init, headers: { cookie } }),
    WebSocket: class extends WebSocket {
      constructor(url: string) {
        super(url, { headers: { cookie } } as never);
      }
    },
  };
  return compileFunction(
    `${bundle?.text ?? ""}; return client`,
    Object.keys(browser),
  )(...Object.values(browser)) as Client;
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

for await (const line of createInterface(process.stdin)) {
  const order = JSON.parse(line) as Order;
  if (order.do === "join") join(order.seat);
  else if (order.do === "press") tablets.get(order.person)?.live.press("for");
  else for (const { client, live } of tablets.values()) download(client, live, order.version);
}
process.exit();

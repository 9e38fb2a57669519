/** Listens for the hub's word that the shelf has changed. The socket carries no data. */

const FIRST_PAUSE_MS = 2000;
const LONGEST_PAUSE_MS = 60_000;

/** Call `changed` after each issue, withdrawal or secrecy mark. Return what stops listening. */
export function listenToShelf(hubNow: () => number, changed: () => void): () => void {
  let socket: WebSocket | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let pause = FIRST_PAUSE_MS;

  const connect = (): void => {
    const origin = location.origin.replace("http", "ws");
    const own = new WebSocket(`${origin}/shelf/changes?since=${Math.round(hubNow())}`);
    socket = own;
    own.addEventListener("message", changed);
    own.addEventListener("close", ({ code }) => {
      if (socket !== own) return;
      // The hub ends every socket after a while, with the normal code. Any other is a refusal or a fault.
      pause = code === 1000 ? FIRST_PAUSE_MS : Math.min(2 * pause, LONGEST_PAUSE_MS);
      timer = setTimeout(connect, pause * (0.5 + Math.random()));
    });
  };

  connect();
  return () => {
    const last = socket;
    socket = undefined;
    clearTimeout(timer);
    last?.close();
  };
}

/** Makes the page an installable app that opens without the hub. */

import { signal } from "@preact/signals";
import { isInstalled, mayBeCleared } from "./lasting.ts";

/** `refused`: the device does not trust the certificate, or the browser allows no service worker. */
export const app = signal<"none" | "installing" | "ready" | "refused">("none");

function link(rel: string, href: string): void {
  if (!document.querySelector(`link[rel=${rel}]`)) document.head.append(Object.assign(document.createElement("link"), { rel, href }));
}

/** Whether the worker has stored the offline page. */
function activated({ installing, waiting, active }: ServiceWorkerRegistration): Promise<boolean> {
  const worker = installing ?? waiting;
  if (active || !worker) return Promise.resolve(active !== null);
  return new Promise((resolve) => {
    worker.onstatechange = () => ["activated", "redundant"].includes(worker.state) && resolve(worker.state === "activated");
  });
}

async function register(): Promise<boolean> {
  const own = await navigator.serviceWorker.register("/tablet-worker.js", { scope: "/" });
  if (!(await activated(own))) return false;
  // Devices may still have the worker under `/tablet`. After an upgrade it would drop this one's cache.
  const narrower = await navigator.serviceWorker.getRegistration("/tablet");
  if (narrower && narrower.scope !== own.scope) await narrower.unregister();
  return true;
}

/** Does nothing once it has worked. */
export async function install(): Promise<void> {
  if (app.peek() === "ready" || app.peek() === "installing") return;
  if (app.peek() === "none") {
    app.value = "installing";
    // The browser's own offer would lie over the desk edge; its menu still has it.
    addEventListener("beforeinstallprompt", (event) => event.preventDefault());
    link("manifest", "/tablet.webmanifest");
    link("apple-touch-icon", "/static/doors/icon-192.png");
    // An installed app and WebKit answer silently; in a tab Firefox would ask.
    if (isInstalled() || mayBeCleared()) void navigator.storage?.persist?.();
  }
  app.value = (await register().catch(() => false)) ? "ready" : "refused";
}

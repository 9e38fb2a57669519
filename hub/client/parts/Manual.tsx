/** A page of the manual inside a live screen: whoever reads it stays in the sitting and misses no vote. */

import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { text } from "../catalogue.ts";
import { language } from "../theme.ts";
import { Key } from "./Key.tsx";

const PAGES = "/help/";
const CONTENTS = "README";
const WAIT_MS = 10_000;

interface Place { readonly page: string; readonly anchor: string }
type Loaded = { readonly html: string } | "loading" | "failed";

async function load(page: string, spoken: string, stop: AbortController): Promise<Loaded> {
  const late = setTimeout(() => stop.abort(), WAIT_MS);
  try {
    const answer = await fetch(`${PAGES}${page}?part=${spoken}`, { signal: stop.signal });
    return answer.ok ? { html: await answer.text() } : "failed";
  } catch {
    return "failed";
  } finally {
    clearTimeout(late);
  }
}

/** A new `place` asks again, also for the same page. */
function usePage(place: Place): Loaded {
  const [loaded, setLoaded] = useState<Loaded>("loading");
  const spoken = language.value;
  useEffect(() => {
    const stop = new AbortController();
    let wanted = true;
    void load(place.page, spoken, stop).then((found) => { if (wanted) setLoaded(found); });
    return () => { wanted = false; stop.abort(); };
  }, [place, spoken]);
  return loaded;
}

/** Where a link leads within the manual; any other opens beside the screen, never in its place. */
function follow(event: MouseEvent, from: Place): Place | undefined {
  const link = event.target instanceof Element ? event.target.closest("a[href]")?.getAttribute("href") : undefined;
  if (!link) return undefined;
  event.preventDefault();
  const [path = "", anchor = ""] = link.split("#");
  if (path === "" || path.startsWith(PAGES)) return { page: path.slice(PAGES.length) || from.page, anchor: decodeURIComponent(anchor) };
  open(link, "_blank", "noopener");
  return undefined;
}

/** Pictures above a heading push it down as they arrive. */
function reveal(within: HTMLElement | null, anchor: string): void {
  const heading = [...within?.querySelectorAll<HTMLElement>("h1, h2, h3") ?? []].find((one) => anchor === "" || one.id === anchor);
  if (heading === undefined) return;
  heading.tabIndex = -1;
  heading.focus({ preventScroll: true });
  const scroll = (): void => heading.scrollIntoView({ block: anchor ? "start" : "end" });
  scroll();
  if (anchor) within?.querySelectorAll("img").forEach((picture) => picture.addEventListener("load", scroll));
}

export function Manual({ first }: { first: string }): JSX.Element {
  const [place, go] = useState<Place>({ page: first, anchor: "" });
  const loaded = usePage(place);
  const shown = useRef<HTMLDivElement>(null);
  const opened = useRef(place);
  useEffect(() => { if (place !== opened.current) reveal(shown.current, place.anchor); }, [loaded]);
  if (loaded === "loading") return <p class="manual-view" role="status">{text("words.manual_loading")}</p>;
  if (loaded === "failed") {
    return <div class="manual-view"><p role="alert">{text("words.manual_failed")}</p><Key onPress={() => go({ ...place })}>{text("words.manual_again")}</Key></div>;
  }
  return (
    <div class="manual-view">
      <div ref={shown} onClick={(event) => go(follow(event, place) ?? place)} dangerouslySetInnerHTML={{ __html: loaded.html }} />
      {place.page !== CONTENTS && <Key icon="agenda" onPress={() => go({ page: CONTENTS, anchor: "" })}>{text("words.manual_contents")}</Key>}
    </div>
  );
}

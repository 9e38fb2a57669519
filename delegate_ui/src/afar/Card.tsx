/** A box of the column, and a line in it. */

import type { ComponentChildren, JSX } from "preact";
import { Icon, type IconName } from "../../../hub/client/parts/Icon.tsx";

interface Titled { title: string; note?: string | undefined; children?: ComponentChildren }

export function Card({ title, note, loss, children }: Titled & { loss?: boolean }): JSX.Element {
  return <div class={`pn af-card${loss ? " loss" : ""}`}><h2 aria-live="polite"><span>{title}</span>{note && <small>{note}</small>}</h2>{children}</div>;
}

export function Row({ icon, title, note, children }: Titled & { icon: IconName }): JSX.Element {
  return <div class="af-row"><Icon name={icon} /><div>{title}{note && <small>{note}</small>}</div>{children}</div>;
}

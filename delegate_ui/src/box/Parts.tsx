/** Small parts that the pages of a verifiable vote share. */

import type { ComponentChildren, JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { grouped } from "../../../hub/client/box/codes.ts";
import { text } from "../../../hub/client/catalogue.ts";
import { QrCode } from "../../../hub/client/parts/QrCode.tsx";

export function Unreviewed({ vote }: { vote: { readonly verifiable?: boolean } }): JSX.Element | null {
  return vote.verifiable ? <span class="bx-unreviewed">{text("words.unreviewed")}</span> : null;
}

export function Code({ name, code, large }: { name: string; code: string; large?: boolean }): JSX.Element {
  return <p class={large ? "bx-code large" : "bx-code"}><span>{name}</span> <b translate={false}>{grouped(code)}</b></p>;
}

/** An address of this hub, for another device's camera and as a link. */
export function Address({ path, label }: { path: string; label: string }): JSX.Element {
  return (
    <a class="bx-address" href={path} target="_blank" rel="noreferrer">
      <span aria-hidden="true"><QrCode text={location.origin + path} label={label} /></span>{label}
    </a>
  );
}

export function Working({ label, ...far }: { label: string; value?: number; max?: number }): JSX.Element {
  return <label class="bx-working">{label}<progress {...far} /></label>;
}

/** It takes the focus, because the key that led here is gone. */
export function Step({ title, bad, children }: { title: string; bad?: boolean; children?: ComponentChildren }): JSX.Element {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), [title]);
  return (
    <section class="bx-step" tabIndex={0} aria-label={title}>
      <h2 class={bad ? "serif bx-bad" : "serif"} tabIndex={-1} ref={heading}>{title}</h2>
      {children}
    </section>
  );
}

/** What stands around both pages: their name, the vote, the notice and the switches. */

import type { ComponentChildren, JSX } from "preact";
import { useEffect } from "preact/hooks";
import { harmless } from "../../verifiable/verify.mjs";
import { text } from "../catalogue.ts";
import { Logo } from "../parts/Icon.tsx";
import { LanguageSwitch, ThemeSwitch } from "../parts/Switches.tsx";
import { visit } from "./visit.ts";

export function Frame({ title, children }: { title: string; children: ComponentChildren }): JSX.Element {
  const about = visit.value.inquiry?.report.value?.about;
  useEffect(() => {
    document.title = `${title} · ${text("words.product")}`;
  }, [title]);
  return (
    <>
      <header class="lacq"><Logo /><div><h1>{title}</h1><p>{text("words.verifiable")}</p></div></header>
      <main>
        <p class="aside">{text("words.unreviewed")}</p>
        {about && <div><p class="serif title">{harmless(about.title)}</p><p class="aside">{harmless(`${about.council} · ${about.session}`)}</p></div>}
        {children}
      </main>
      <footer><LanguageSwitch /><ThemeSwitch /></footer>
    </>
  );
}

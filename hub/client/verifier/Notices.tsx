/** How an inquiry stands, as both pages say it. */

import type { ComponentChildren, JSX } from "preact";
import { Icon } from "../parts/Icon.tsx";
import type { Inquiry } from "./inquiry.ts";
import { say, t } from "./words.ts";

const ICONS = { good: "done", bad: "danger", waiting: "clock", void: "refuse", help: "help" } as const;

export function Notice(props: { tone: keyof typeof ICONS; title: string; children?: ComponentChildren }): JSX.Element {
  return (
    <div class={`card notice ${props.tone}`}>
      <h2><Icon name={ICONS[props.tone]} />{props.title}</h2>
      {props.children}
    </div>
  );
}

export function WrongAddress(): JSX.Element {
  return <Notice tone="help" title={t("verifier.wrong_address")}><p>{t("verifier.wrong_address_advice")}</p></Notice>;
}

export function Trouble({ inquiry }: { inquiry: Inquiry }): JSX.Element | null {
  const trouble = inquiry.trouble.value;
  // A recount that is done stays true when the phone leaves the hall.
  if (!trouble || inquiry.report.value?.stage === "declared") return null;
  return (
    <Notice tone="help" title={t(`verifier.${trouble}`)}>
      <p>{t(`verifier.${trouble}_advice`)}</p>
      {trouble === "no_record" && <p><b>{t("verifier.one_device")}</b></p>}
      {/* In another tab, because this one could not find its way back to what follows the #. */}
      {trouble === "no_record" && <a class="key" href="/sign-in" target="_blank" rel="noopener">{t("verifier.sign_in")}</a>}
    </Notice>
  );
}

export function Working({ inquiry }: { inquiry: Inquiry }): JSX.Element | null {
  const progress = inquiry.progress.value;
  if (!progress && (inquiry.report.value || inquiry.trouble.value)) return null;
  return (
    <label class="card">
      <b>{progress?.all ? say("progress", progress) : t(progress ? "verifier.working" : "verifier.fetching")}</b>
      {progress?.all ? <progress key="counted" value={progress.done} max={progress.all} /> : <progress />}
    </label>
  );
}

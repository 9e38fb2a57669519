/** The page /check: what a spoiled ballot held, as a second device works it out. */

import type { JSX } from "preact";
import { type Report, type Section, grouped, harmless, markWord } from "../../verifiable/verify.mjs";
import { Key } from "../parts/Key.tsx";
import { Frame } from "./Frame.tsx";
import { Notice, Trouble, Working, WrongAddress } from "./Notices.tsx";
import { begin, visit } from "./visit.ts";
import { say, t } from "./words.ts";

function Marked({ section: { name, entries, most }, bits }: { section: Section; bits: number[] }): JSX.Element | null {
  const mark = entries.find(({ column }) => bits[column])?.mark;
  if (most && mark !== "blank") {
    const lines = entries.filter((entry) => entry.name).map((entry) => (
      <div key={entry.column}><dt>{harmless(entry.name)}</dt>{bits[entry.column] ? <dd>{t("verifier.chosen")}</dd> : <dd class="not">{t("verifier.not_chosen")}</dd>}</div>
    ));
    return <div class="post">{name && <h3>{harmless(name)}</h3>}<dl>{lines}</dl></div>;
  }
  if (!mark) return null;
  return name ? <dl><div><dt>{harmless(name)}</dt><dd>{markWord(say, mark)}</dd></div></dl> : <p class="choice">{markWord(say, mark)}</p>;
}

function Opened({ report: { about, counts, trackers } }: { report: Report }): JSX.Element | null {
  if (!about || !counts || !trackers) return null;
  const invalid = about.sections.some(({ entries }) => entries.some(({ mark, column }) => mark === "invalid" && counts[column]));
  return (
    <>
      <section class="card result">
        <h2>{t("verifier.ask_choice")}</h2>
        <div>{invalid ? <p class="choice">{t("verifier.invalid")}</p> : about.sections.map((section) => <Marked section={section} bits={counts} />)}</div>
      </section>
      <section class="card"><h2>{t("verifier.ask_tracker")}</h2><p class="code tracker">{trackers.map(grouped)}</p></section>
      <section class="card"><h2>{t("verifier.ask_fingerprint")}</h2><p class="fingerprint">{grouped(about.fingerprint)}</p></section>
      <Notice tone="help" title={t("verifier.differs")}><p>{t("verifier.differs_advice")}</p></Notice>
      <Key icon="eraser" onPress={() => begin({})}>{t("verifier.hide")}</Key>
    </>
  );
}

function Standing({ report: { verdict, why, values, stage } }: { report: Report }): JSX.Element {
  if (verdict === "unreadable") return <Notice tone="help" title={say(verdict)}><p>{t("verifier.no_network_advice")}</p></Notice>;
  if (verdict !== "valid") return <Notice tone="bad" title={t("verifier.check_failed")}><p>{say(why, values)}</p><p>{t("verifier.differs_advice")}</p></Notice>;
  return <Notice tone="void" title={t("verifier.spoiled")}><p>{t(`verifier.spoiled_${stage === "open" || stage === "annulled" ? stage : "closed"}`)}</p></Notice>;
}

export function Check(): JSX.Element {
  const { inquiry, wrongAddress } = visit.value;
  const report = inquiry?.report.value;
  const nothing = <Notice tone="help" title={t("verifier.nothing")}><p>{t("verifier.nothing_advice")}</p></Notice>;
  return (
    <Frame title={t("verifier.check_title")}>
      {inquiry && <Working inquiry={inquiry} />}
      <div role="status">
        {inquiry ? <Trouble inquiry={inquiry} /> : wrongAddress ? <WrongAddress /> : nothing}
        {report ? <Standing report={report} /> : <p>{t("verifier.never_counts")}</p>}
      </div>
      {report && <Opened report={report} />}
    </Frame>
  );
}

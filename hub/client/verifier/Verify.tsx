/** The page /verify: a vote recounted on the visitor's own device. */

import type { JSX } from "preact";
import { CODE_LENGTH, type Report, type Section, factsOf, grouped, harmless, markWord } from "../../verifiable/verify.mjs";
import { Icon } from "../parts/Icon.tsx";
import { Frame } from "./Frame.tsx";
import { Notice, Trouble, Working, WrongAddress } from "./Notices.tsx";
import { Trackers } from "./Trackers.tsx";
import { readFile, visit } from "./visit.ts";
import { say, t } from "./words.ts";

const TONES = { valid: "good", invalid: "bad", mismatch: "bad", undeclared: "waiting", annulled: "void", unreadable: "help" } as const;

function Verdict({ report: { verdict, why, values, trackers } }: { report: Report }): JSX.Element {
  const { tracker = "", fileName } = visit.value;
  const inBox = tracker.length === CODE_LENGTH ? trackers?.includes(tracker) : undefined;
  const own = <p class="code">{grouped(tracker)}</p>;
  // A box that dropped this ballot adds up all the same, and must not be called valid to its voter.
  if (inBox === false) return <Notice tone="bad" title={t("verifier.not_in_box")}>{own}<p>{say("tell")}</p></Notice>;
  return (
    <>
      <Notice tone={TONES[verdict]} title={say(verdict)}>
        <p>{say(why, values)}</p>
        {verdict === "invalid" && <p><b>{say("tell")}</b></p>}
        {verdict === "undeclared" && <p>{t(fileName ? "verifier.early_file" : "verifier.follows")}</p>}
        {fileName && <p class="aside">{harmless(fileName)}</p>}
      </Notice>
      {inBox && <Notice tone="good" title={t("verifier.in_box")}>{own}</Notice>}
    </>
  );
}

function Counted({ section: { name, entries, least = 0, most }, counts }: { section: Section; counts: number[] }): JSX.Element {
  return (
    <div>
      {name && <h3>{harmless(name)}</h3>}
      {most && <p class="aside">{say("permits", { least, most })}</p>}
      <dl>{entries.map((entry) => <div key={entry.column}><dt>{harmless(entry.name) || markWord(say, entry.mark)}</dt><dd>{counts[entry.column]}</dd></div>)}</dl>
    </div>
  );
}

function Findings({ report }: { report: Report }): JSX.Element | null {
  const { about, counts, trackers } = report;
  if (!about) return null;
  return (
    <>
      {counts && <section class="card result"><h2>{t("verifier.result")}</h2>{about.sections.map((section) => <Counted section={section} counts={counts} />)}</section>}
      <section class="card facts">
        <h2>{t("verifier.codes")}</h2>
        {counts && <p>{say("compare")}</p>}
        <dl>{factsOf(report, harmless).map(([word, fact]) => <div key={word}><dt>{say(word)}</dt><dd class={word}>{fact}</dd></div>)}</dl>
      </section>
      {trackers && <Trackers trackers={trackers} />}
    </>
  );
}

function Files(): JSX.Element {
  const { inquiry, fileName } = visit.value;
  const report = inquiry?.report.value;
  const name = ["ho-so-kiem-chung", report?.about?.election.slice(0, 8), report?.stage].filter(Boolean).join("-");
  return (
    <section class="card">
      <h2>{t("verifier.files")}</h2>
      <label class="key"><Icon name="page" />{t("verifier.choose")}<input class="vh" type="file" onChange={(event) => readFile(event.currentTarget)} /></label>
      {report && report.verdict !== "unreadable" && !fileName && (
        <a class="key" href={inquiry.copy.value} download={`${name}.json`}><Icon name="download" />{t("verifier.save_record")}</a>
      )}
      <a class="key" href="/verify.mjs" download="verify.mjs"><Icon name="download" />{t("verifier.save_program")}</a>
      <p class="aside">{t("verifier.elsewhere")}</p>
    </section>
  );
}

export function Verify(): JSX.Element {
  const { inquiry, wrongAddress } = visit.value;
  const report = inquiry?.report.value;
  return (
    <Frame title={t("verifier.verify_title")}>
      {inquiry && <Working inquiry={inquiry} />}
      <div role="status">
        {inquiry ? <Trouble inquiry={inquiry} /> : wrongAddress ? <WrongAddress /> : <p>{t("verifier.begin")}</p>}
        {report && !inquiry.progress.value && <Verdict report={report} />}
      </div>
      {report && <Findings report={report} />}
      <Files />
    </Frame>
  );
}

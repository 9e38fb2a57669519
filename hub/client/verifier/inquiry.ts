/** One record under examination: fetched or chosen, given to the worker, and followed as its vote goes on. */

import { batch, signal } from "@preact/signals";
import { type Report, grouped } from "../../verifiable/verify.mjs";
import type { Address } from "./address.ts";
import { type Unanswered, fetchRecord } from "./fetching.ts";
import type { Answer, Progress, Question } from "./worker.ts";

/** The worker's address, put in by the build. */
declare const WORKER: string;

const SOON_MS = 3_000;
/** A declared vote can still be annulled. */
const SELDOM_MS = 15_000;
const SILENT_WORKER_MS = 120_000;
/** More than 500 of the largest ballots in UTF-16; a film chosen by mistake must not fill the phone's memory. */
const MOST_BYTES = 100_000_000;

/** Two records can each be sound and still differ in a box that was closed. */
function after(earlier: Report | null, report: Report): Report {
  if (!earlier?.box || !report.box || !report.about || earlier.box === report.box) return report;
  return { verdict: "invalid", why: "other_box", values: { code: grouped(earlier.box) }, about: report.about };
}

export class Inquiry {
  readonly report = signal<Report | null>(null);
  readonly progress = signal<Progress | null>(null);
  readonly trouble = signal<Unanswered | "failed" | null>(null);
  /** Where to save the very bytes that were examined. */
  readonly copy = signal("");
  private readonly question: Question;
  private worker: Worker | undefined;
  private ended = false;

  constructor(question: Question = {}) {
    this.question = question;
  }

  end(): void {
    this.ended = true;
    this.worker?.terminate();
    URL.revokeObjectURL(this.copy.value);
  }

  /** An invalid record ends it: the evidence must stay on the page. */
  async follow(address: Address): Promise<void> {
    while (!this.ended) {
      const answer = await fetchRecord(address, this.report.value?.stage);
      if (answer instanceof Blob) await this.examine(answer);
      else this.trouble.value = answer;
      const { verdict, stage } = this.report.value ?? {};
      if (verdict === "invalid" || stage === "annulled" || (stage === "declared" && answer === "no_record")) return;
      await new Promise((again) => setTimeout(again, stage === "declared" || this.trouble.value === "failed" ? SELDOM_MS : SOON_MS));
    }
  }

  async examine(record: Blob): Promise<void> {
    this.trouble.value = null;
    this.progress.value = { done: 0, all: 0 };
    const report = await this.reportOn(record);
    batch(() => {
      this.progress.value = null;
      this.trouble.value = report ? null : "failed";
      if (!report) return;
      this.report.value = after(this.report.value, report);
      URL.revokeObjectURL(this.copy.value);
      this.copy.value = URL.createObjectURL(record);
    });
  }

  private async reportOn(record: Blob): Promise<Report | null> {
    if (record.size > MOST_BYTES) return { verdict: "unreadable", why: "no_record" };
    const content = await record.arrayBuffer().catch(() => null);
    if (!content) return { verdict: "unreadable", why: "no_file" };
    if (this.ended) return null;
    return this.work(new Uint8Array(content)).catch(() => {
      this.worker?.terminate();
      this.worker = undefined;
      return null;
    });
  }

  private work(file: Uint8Array): Promise<Report> {
    return new Promise((resolve, reject) => {
      let timer = setTimeout(reject, SILENT_WORKER_MS);
      this.worker ??= new Worker(WORKER);
      this.worker.onerror = reject;
      this.worker.onmessage = ({ data }: MessageEvent<Answer>) => {
        clearTimeout(timer);
        if ("verdict" in data) return resolve(data);
        this.progress.value = data;
        timer = setTimeout(reject, SILENT_WORKER_MS);
      };
      this.worker.postMessage({ ...this.question, file });
    });
  }
}

/** What the live screen says of its copies: how far they are, or why there are none. */

import type { JSX } from "preact";
import type { ShelvedDocument } from "../../../../hub/client/documents/shelf.ts";
import { say as readerSay } from "../../../../hub/client/documents/words.ts";
import { newest } from "../naming.ts";
import type { Reader } from "../reader.ts";
import { full } from "./fetching.ts";
import { app } from "./installing.ts";
import { canKeep, sessionOver } from "./lease.ts";
import { LEDGER, type Names, type Progress, isWhole, mayKeep, pagesKept, progressOf } from "./plan.ts";
import { refused, vault } from "./vault.ts";
import { say } from "./words.ts";

const names = (): Names => vault.value?.names.value ?? new Set();

/** Undefined while the tablet is still fetching. */
function settled({ kept, wanted, forbidden }: Progress, online: boolean): string | undefined {
  if (!canKeep()) return say("offline.insecure");
  if (wanted === 0) return say("offline.online_only");
  if (refused.value) return say("offline.no_storage");
  if (kept < wanted) return full.value ? say("offline.full", { kept }) : online ? undefined : say("offline.some", { kept });
  if (app.value === "refused") return say("offline.untrusted");
  if (app.value !== "ready" || !names().has(LEDGER)) return undefined;
  return forbidden > 0 ? say("offline.some", { kept }) : say("offline.all");
}

/** "Cả kỳ họp: 98 tài liệu, đọc được khi mất mạng". If `brief`, an untrusted certificate gets only its advice. */
export function SessionCount({ reader, brief }: { reader: Reader; brief?: boolean }): JSX.Element | null {
  const shelf = reader.shelf.value;
  if (shelf === undefined) return null;
  const progress = progressOf(shelf, names(), sessionOver.value);
  const state = settled(progress, reader.online.value);
  if (brief && state === say("offline.untrusted")) return <span class="of-count">{say("offline.do_not_reload")}</span>;
  const saving = say("offline.saving", { kept: progress.kept, wanted: progress.wanted });
  return (
    <span class="of-count">
      {readerSay("reader.session_count", { count: shelf.documents.length })}, {state ?? saving}
      {state === undefined && <progress value={progress.share} aria-label={saving} />}
    </span>
  );
}

/** In a row, while the hub is away. */
export function whatIsMissing(document: ShelvedDocument): string | undefined {
  const last = newest(document);
  const kept = pagesKept(names(), last);
  const earlier = document.versions.filter((version) => isWhole(names(), version)).at(-1);
  if (kept === last.pages) return undefined;
  if (kept > 0) return say("offline.partly", { kept, count: last.pages });
  return earlier ? say("offline.outdated", { newest: last.number, kept: earlier.number }) : say("offline.not_kept");
}

export function plugRemarks(reader: Reader): void {
  const remark = (document: ShelvedDocument): string | undefined => {
    if (!mayKeep(document, sessionOver.value)) return say("offline.rule_never");
    return vault.value && !reader.online.value ? whatIsMissing(document) : undefined;
  };
  if (canKeep()) reader.plug({ remark });
}

/** Lines that the reader adds by itself: a newer version, the voice's questions, and why a document is gone. */

import type { JSX } from "preact";
import { citedNameOf } from "../../../hub/client/documents/names.ts";
import { say } from "../../../hub/client/documents/words.ts";
import { Icon } from "../../../hub/client/parts/Icon.tsx";
import { Key } from "../../../hub/client/parts/Key.tsx";
import type { Aloud } from "./aloud.ts";
import { newest, openAtChanges } from "./naming.ts";
import type { Reader } from "./reader.ts";

export function NewerVersion({ reader }: { reader: Reader }): JSX.Element | null {
  const document = reader.document.value;
  if (document === undefined || reader.version.value === undefined || newest(document).id === reader.version.value.id) return null;
  const { id, number, reason, changes } = newest(document);
  const counted = changes?.count && changes.against === reader.version.value.number ? changes : undefined;
  return (
    <div class="rd-strip">
      <Icon name="page" />
      <span><b>{counted ? say("reader.newer_changes", { number, count: counted.count }) : say("reader.newer", { number })}.</b> {reason}</span>
      <Key onPress={() => (counted ? openAtChanges(reader, newest(document)) : reader.open(id))}>{say("reader.open_version", { number })}</Key>
    </div>
  );
}

/** A line and no dialog: nothing may lie over a vote. */
export function AloudNotice({ aloud }: { aloud: Aloud }): JSX.Element | null {
  const state = aloud.state.value;
  if (state === "off") return null;
  return (
    <div class="rd-strip">
      <Icon name="loudspeaker" />
      <span>{say(`reader.aloud_${state}`)}</span>
      {state === "asking" && <Key onPress={aloud.confirm}>{say("reader.aloud_confirm")}</Key>}
      <Key onPress={aloud.stop}>{say(state === "asking" ? "reader.aloud_not" : state === "speaking" ? "reader.aloud_stop" : "reader.dismiss")}</Key>
    </div>
  );
}

export function GoneNotice({ reader }: { reader: Reader }): JSX.Element | null {
  const loss = reader.loss.value;
  if (loss === undefined) return null;
  const { title = "", reason = "", current = null, document } = loss.is === "withdrawn" ? loss : {};
  const paper = document ? citedNameOf(document) : `“${title}”`;
  return (
    <div class="strip" role="alert">
      <Icon name={loss.is === "on_paper" ? "lock" : "page"} />
      <div><b>{say(current ? "reader.withdrawn_version" : `reader.${loss.is}`, { paper })}.</b> <span>{reason}</span></div>
      {current && <Key onPress={() => reader.open(current.id)}>{say("reader.open_version", { number: current.number })}</Key>}
      <Key onPress={() => { reader.loss.value = undefined; }}>{say("reader.dismiss")}</Key>
    </div>
  );
}

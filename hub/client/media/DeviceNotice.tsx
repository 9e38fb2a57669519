/** Says which device was lost and which has taken its place, until that is read. */

import type { JSX } from "preact";
import { Key } from "../parts/Key.tsx";
import type { Notice } from "./device-list.ts";
import { cureAfter, noticeText, say } from "./device-words.ts";
import type { Devices } from "./devices.ts";

export function DeviceNotice({ devices }: { devices: Devices }): JSX.Element | null {
  const notices = devices.notices.value;
  if (notices.length === 0) return null;
  return (
    <div class={notices.every(({ now }) => now) ? "device-notice" : "device-notice faulty"}>
      <div role="alert">{notices.map((notice) => <p key={notice.kind}>{noticeText(notice)} {cure(devices, notice)}</p>)}</div>
      <Key icon="close" look="bare" label={say("devices.dismiss")} onPress={() => { devices.notices.value = []; }} />
    </div>
  );
}

function cure(devices: Devices, { kind, lost }: Notice): string | undefined {
  if (kind === "loudspeaker") return undefined;
  const trouble = devices[kind].trouble.value;
  return trouble && cureAfter(kind, lost, trouble);
}

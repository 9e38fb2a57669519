/** Takes my notes away as a Word file, without leaving the page: a vote may open meanwhile. */

import type { JSX } from "preact";
import { fetched } from "../../../../hub/client/documents/shelf.ts";
import { Icon } from "../../../../hub/client/parts/Icon.tsx";
import { Key } from "../../../../hub/client/parts/Key.tsx";
import type { MenuAct } from "../../../../hub/client/parts/Menu.tsx";
import type { Notes } from "./notes.ts";
import { say } from "./words.ts";

const SAVED_MS = 60_000;

/** Of one document, or of all sessions. */
export async function exportNotes({ book, exporting }: Notes, only?: number): Promise<void> {
  if (exporting.peek() === "making") return;
  exporting.value = "making";
  try {
    await book.peek()?.sync();
    const file = await (await fetched(`/shelf/notes/export?door=seat${only ? `&document=${only}` : ""}`)).blob();
    const link = Object.assign(document.createElement("a"), { href: URL.createObjectURL(file), download: `${say("notebook.title")}.docx` });
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), SAVED_MS);
    exporting.value = undefined;
  } catch {
    exporting.value = "failed";
  }
}

/** For the list behind ⋯; also when no document is left on the shelf. */
export function exportActs(notes: Notes): MenuAct[] {
  return notes.book.value?.some.value ? [{ id: "notes", icon: "download", label: say("notebook.export_all"), onAct: () => void exportNotes(notes) }] : [];
}

export function ExportNotice({ notes: { exporting } }: { notes: Notes }): JSX.Element | null {
  if (exporting.value === undefined) return null;
  return (
    <div class="rd-strip" role="status">
      <Icon name="download" />
      <span>{say(`notebook.export_${exporting.value}`)}</span>
      {exporting.value === "failed" && <Key onPress={() => { exporting.value = undefined; }}>{say("notebook.dismiss")}</Key>}
    </div>
  );
}

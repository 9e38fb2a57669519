/** The tools above the page, and what a person must know about the saving of their notes. */

import type { JSX } from "preact";
import { GRID, type Version } from "../../../../hub/client/documents/shelf.ts";
import { Icon, type IconName } from "../../../../hub/client/parts/Icon.tsx";
import { Key } from "../../../../hub/client/parts/Key.tsx";
import { mayBeCleared } from "../offline/lasting.ts";
import type { Sheet, Span } from "./anchors.ts";
import type { Notebook } from "./notebook.ts";
import type { Notes } from "./notes.ts";
import type { Pad, Tool } from "./pad.ts";
import { say } from "./words.ts";

export interface PadProps { notes: Notes; pad: Pad; version: Version }

const ICONS: Readonly<Record<Tool, IconName>> = { highlight: "marker", ink: "pen", erase: "eraser" };
/** A new note stands at a line that is well in sight. */
const BELOW_TOP = 250;

/** The words selected in the text layer, by keyboard, screen reader or a long press; of two pages the first. */
function takeSelection(): { page: number; span: Span } | undefined {
  const selection = getSelection();
  if (selection === null || selection.isCollapsed) return undefined;
  const range = selection.getRangeAt(0);
  const chosen = [...document.querySelectorAll<HTMLElement>(".rd-pages [data-word]")].filter((word) => range.intersectsNode(word));
  const leaf = chosen[0]?.closest<HTMLElement>("[data-page]");
  const numbers = chosen.filter((word) => leaf?.contains(word)).map((word) => Number(word.dataset.word));
  selection.removeAllRanges();
  return leaf ? { page: Number(leaf.dataset.page), span: [Math.min(...numbers), Math.max(...numbers) + 1] } : undefined;
}

async function sheetOf({ notes, version }: PadProps, page: number): Promise<Sheet> {
  return { page, outline: version.outline, paragraphs: await notes.reader.source.words(version.id, page).catch(() => []) };
}

async function highlightSelection(props: PadProps, { page, span }: { page: number; span: Span }): Promise<ReturnType<Pad["highlight"]>> {
  const sheet = await sheetOf(props, page);
  props.pad.begin();
  return props.pad.highlight(props.version, sheet, span);
}

function choose(props: PadProps, tool: Tool): void {
  const { pad } = props;
  const selected = takeSelection();
  if (selected && tool === "highlight" && !pad.full.value) void highlightSelection(props, selected);
  else pad.tool.value = pad.tool.value === tool ? undefined : tool;
}

async function write(props: PadProps): Promise<void> {
  const { notes: { reader }, pad, version } = props;
  const [selected, { page = 1, y = 0 } = {}] = [takeSelection(), reader.place.value];
  reader.wrote();
  if (selected) pad.edit(await highlightSelection(props, selected));
  else pad.writeAt(version, await sheetOf(props, page), [0, Math.min(GRID, y + BELOW_TOP)]);
}

export function ToolStrip(props: PadProps): JSX.Element {
  const { pad, version: { document } } = props;
  const key = (tool: Tool): JSX.Element => <Key look="plain" icon={ICONS[tool]} pressed={pad.tool.value === tool} onPress={() => choose(props, tool)}>{say(`notebook.${tool}`)}</Key>;
  return (
    <div class="rd-strip nt-tools" role="group" aria-label={say("notebook.tools")}>
      {key("highlight")}{key("ink")}{key("erase")}
      <Key look="plain" icon="plus" off={pad.full.value ? "" : undefined} onPress={() => void write(props)}>{say("notebook.write")}</Key>
      <Key look="plain" icon="undo" class="nt-undo" off={pad.mayUndo(document.id) ? undefined : ""} onPress={() => pad.undo(document.id)}>{say("notebook.undo")}</Key>
    </div>
  );
}

function trouble({ outbox, refused, away }: Notebook): string | undefined {
  const waiting = outbox.waiting.value.filter(({ note }) => note?.kind !== "place");
  const why = waiting.map((edit) => refused.value.get(edit)).find(Boolean);
  if (waiting.length === 0 || !(why || away.value)) return undefined;
  if (outbox.unkept.value) return say("notebook.unkept");
  return [why ?? say("notebook.unsent"), mayBeCleared() && say("notebook.may_be_cleared")].filter(Boolean).join(" ");
}

/** Silent while all is well. */
export function SavingNotice({ notes }: { notes: Notes }): JSX.Element {
  const pad = notes.pad.value;
  const told = pad && (trouble(pad.book) ?? (pad.full.value ? say("notebook.full") : undefined));
  return <div role="status">{told && <p class="nt-saving"><Icon name="clock" />{told}</p>}</div>;
}

/** The editor's buttons and keys. */

import { baseKeymap, chainCommands, lift, setBlockType, toggleMark, wrapIn } from "prosemirror-commands";
import { redo, undo } from "prosemirror-history";
import type { MarkType, Node, NodeType } from "prosemirror-model";
import { liftListItem, sinkListItem, splitListItem, wrapInList } from "prosemirror-schema-list";
import { type Command, type EditorState, TextSelection, type Transaction } from "prosemirror-state";
import {
  addColumnAfter,
  addRowAfter,
  deleteColumn,
  deleteRow,
  deleteTable,
  goToNextCell,
  toggleHeader,
} from "prosemirror-tables";
import { schema } from "./schema.ts";

export interface Tool {
  run: Command;
  isOn?: (state: EditorState) => boolean;
}

const { nodes, marks } = schema;

function isInside(state: EditorState, type: NodeType): boolean {
  const { $from } = state.selection;
  return Array.from({ length: $from.depth }, (_, depth) => $from.node(depth + 1).type).includes(type);
}

function markTool(type: MarkType): Tool {
  const isOn = (state: EditorState): boolean => {
    const { empty, from, to, $from } = state.selection;
    return empty
      ? type.isInSet(state.storedMarks ?? $from.marks()) !== undefined
      : state.doc.rangeHasMark(from, to, type);
  };
  return { run: toggleMark(type), isOn };
}

function blockTool(type: NodeType, on: Command, off: Command): Tool {
  const isOn = (state: EditorState): boolean => isInside(state, type);
  // Changing the type of a caption would lose its photo.
  const run: Command = (state, dispatch) => !isInside(state, nodes.figure) && (isOn(state) ? off : on)(state, dispatch);
  return { run, isOn };
}

/** Puts a photo or a table after the cursor's block, or in place of an empty one. */
export function insertBlock(state: EditorState, node: Node): Transaction {
  const { $to } = state.selection;
  const end = $to.depth === 0 ? $to.pos : $to.after(1);
  const isEmpty = $to.depth === 1 && $to.parent.type === nodes.paragraph && $to.parent.content.size === 0;
  const start = isEmpty ? $to.before(1) : end;
  const tr = state.tr.replaceWith(start, end, end === state.doc.content.size ? [node, nodes.paragraph.create()] : node);
  const cursor = node.type === nodes.figure ? start + node.nodeSize : start;
  return tr.setSelection(TextSelection.near(tr.doc.resolve(cursor))).scrollIntoView();
}

function row(type: NodeType): Node {
  const cells = Array.from({ length: 3 }, () => type.create(null, nodes.paragraph.create()));
  return nodes.table_row.create(null, cells);
}

const insertTable: Command = (state, dispatch) => {
  const rows = [nodes.table_header, nodes.table_cell, nodes.table_cell].map((type) => row(type));
  dispatch?.(insertBlock(state, nodes.table.create(null, rows)));
  return true;
};

const leaveCaption: Command = (state, dispatch) => {
  const { $from } = state.selection;
  if ($from.parent.type !== nodes.figure) return false;
  const tr = state.tr.insert($from.after(), nodes.paragraph.create());
  dispatch?.(tr.setSelection(TextSelection.create(tr.doc, $from.after() + 1)).scrollIntoView());
  return true;
};

const breakLine: Command = (state, dispatch) => {
  dispatch?.(state.tr.replaceSelectionWith(nodes.lineBreak.create()).scrollIntoView());
  return true;
};

export const TOOLS: Record<string, Tool> = {
  bold: markTool(marks.bold),
  italic: markTool(marks.italic),
  heading: blockTool(nodes.heading, setBlockType(nodes.heading), setBlockType(nodes.paragraph)),
  subheading: blockTool(nodes.subheading, setBlockType(nodes.subheading), setBlockType(nodes.paragraph)),
  bullets: blockTool(nodes.bullets, wrapInList(nodes.bullets), liftListItem(nodes.item)),
  numbers: blockTool(nodes.numbers, wrapInList(nodes.numbers), liftListItem(nodes.item)),
  quote: blockTool(nodes.quote, wrapIn(nodes.quote), lift),
  table: { run: insertTable },
  undo: { run: undo },
  add_row: { run: addRowAfter },
  add_column: { run: addColumnAfter },
  delete_row: { run: deleteRow },
  delete_column: { run: deleteColumn },
  header_row: { run: toggleHeader("row") },
  delete_table: { run: deleteTable },
};

// Tab leaves the editor, except between the cells of a table.
export const KEYS: Record<string, Command> = {
  ...baseKeymap,
  Enter: chainCommands(leaveCaption, splitListItem(nodes.item), baseKeymap["Enter"] ?? breakLine),
  "Shift-Enter": chainCommands(leaveCaption, breakLine),
  Tab: goToNextCell(1),
  "Shift-Tab": goToNextCell(-1),
  "Mod-]": sinkListItem(nodes.item),
  "Mod-[": liftListItem(nodes.item),
  "Mod-b": toggleMark(marks.bold),
  "Mod-i": toggleMark(marks.italic),
  "Mod-z": undo,
  "Mod-y": redo,
  "Shift-Mod-z": redo,
};

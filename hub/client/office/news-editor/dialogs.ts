/** The dialogs that add, change or remove a link or a photo. */

import type { Node } from "prosemirror-model";
import { type EditorState, NodeSelection } from "prosemirror-state";
import type { EditorView } from "prosemirror-view";
import { insertBlock } from "./commands.ts";
import { find, post, words } from "./page.ts";
import { LINK, schema } from "./schema.ts";

interface Actions {
  /** Returns why the dialog stays open, or nothing. */
  save: () => string | Promise<string>;
  remove: (() => void) | null;
}

function open(view: EditorView, name: string, { save, remove }: Actions): void {
  const dialog = find(`#${name}-dialog`, HTMLDialogElement);
  const alert = find("[role=alert]", HTMLElement, dialog);
  const removeButton = find("[name=remove]", HTMLButtonElement, dialog);
  const shown = new AbortController();
  const { signal } = shown;
  let busy = false;

  function close(): void {
    shown.abort();
    dialog.close();
    view.focus();
  }

  async function submit(): Promise<void> {
    busy = true;
    alert.textContent = words("working");
    const problem = await save();
    busy = false;
    if (signal.aborted) return;
    alert.textContent = problem;
    if (problem === "") close();
  }

  function onSubmit(event: Event): void {
    event.preventDefault();
    if (!busy) void submit();
  }

  function onRemove(): void {
    remove?.();
    close();
  }

  alert.textContent = "";
  removeButton.hidden = remove === null;
  dialog.addEventListener("submit", onSubmit, { signal });
  dialog.addEventListener("cancel", close, { signal });
  removeButton.addEventListener("click", onRemove, { signal });
  find("[name=cancel]", HTMLButtonElement, dialog).addEventListener("click", close, { signal });
  dialog.showModal();
}

function completeAddress(typed: string): string {
  const address = typed.trim();
  if (/^[^\s/:@]+@[^\s/@]+$/u.test(address)) return `mailto:${address}`;
  return /^[\w-]+(?:\.[\w-]+)+(?:[/?#]|$)/u.test(address) ? `https://${address}` : address;
}

/** Returns the selection, or the link in which the cursor stands. */
function linkRange(state: EditorState): { from: number; to: number; href: string } {
  const { from, to, $from, empty } = state.selection;
  const { node, offset } = $from.parent.childAfter($from.parentOffset);
  const mark = schema.marks.link.isInSet(node?.marks ?? []);
  if (node === null || mark === undefined) return { from, to, href: "" };
  const [start, href] = [$from.start() + offset, String(mark.attrs["href"])];
  return empty ? { from: start, to: start + node.nodeSize, href } : { from, to, href };
}

export function editLink(view: EditorView): void {
  const { link } = schema.marks;
  const field = find("#link-address", HTMLInputElement);
  const { from, to, href } = linkRange(view.state);

  function save(): string {
    const address = completeAddress(field.value);
    if (!LINK.test(address)) return words("badLink");
    const label = field.value.trim();
    const tr = from === to ? view.state.tr.insertText(label) : view.state.tr;
    view.dispatch(tr.addMark(from, from === to ? from + label.length : to, link.create({ href: address })));
    return "";
  }

  function remove(): void {
    view.dispatch(view.state.tr.removeMark(from, to, link));
  }

  field.value = href;
  open(view, "link", { save, remove: href === "" ? null : remove });
}

function selectedPhoto({ selection }: EditorState): { node: Node; from: number; to: number } | null {
  const { $from } = selection;
  if (selection instanceof NodeSelection && selection.node.type === schema.nodes.figure) {
    return { node: selection.node, from: selection.from, to: selection.to };
  }
  return $from.parent.type === schema.nodes.figure
    ? { node: $from.parent, from: $from.before(), to: $from.after() }
    : null;
}

/** A photo has no height until it has loaded, so scrolling to it must wait for that. */
function reveal(view: EditorView, photo: Node): void {
  view.state.doc.descendants((node, at) => {
    const figure = node === photo ? view.nodeDOM(at) : null;
    if (!(figure instanceof HTMLElement)) return;
    figure.querySelector("img")?.addEventListener("load", () => {
      figure.scrollIntoView({ block: "center" });
    });
  });
}

/** `pasted` are files from the clipboard or a drop. */
export function editPhoto(view: EditorView, pasted: FileList | null = null): void {
  const file = find("#photo-file", HTMLInputElement);
  const alt = find("#photo-alt", HTMLInputElement);
  const caption = find("#photo-caption", HTMLInputElement);
  const old = pasted === null ? selectedPhoto(view.state) : null;

  async function save(): Promise<string> {
    const chosen = file.files?.[0];
    const kept = { result: String(old?.node.attrs["src"]), message: "" };
    const { result, message } = chosen === undefined ? kept : await post("/office/news/photos", "file", chosen);
    if (result === null || file.closest("dialog[open]") === null) return message;
    const text = caption.value.trim();
    const node = schema.nodes.figure.create(
      { src: result, alt: alt.value.trim() },
      text === "" ? null : schema.text(text),
    );
    view.dispatch(old === null ? insertBlock(view.state, node) : view.state.tr.replaceWith(old.from, old.to, node));
    reveal(view, node);
    return "";
  }

  function remove(): void {
    if (old !== null) view.dispatch(view.state.tr.delete(old.from, old.to));
  }

  file.value = "";
  if (pasted !== null) file.files = pasted;
  file.required = old === null;
  alt.value = String(old?.node.attrs["alt"] ?? "");
  caption.value = old?.node.textContent ?? "";
  open(view, "photo", { save, remove: old === null ? null : remove });
}

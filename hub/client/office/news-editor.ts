/** Replaces the text field of an article with ProseMirror. The field still carries the HTML to the server. */

import { gapCursor } from "prosemirror-gapcursor";
import { history } from "prosemirror-history";
import { keymap } from "prosemirror-keymap";
import { EditorState, TextSelection } from "prosemirror-state";
import { isInTable, tableEditing } from "prosemirror-tables";
import { EditorView } from "prosemirror-view";
import { KEYS, TOOLS } from "./news-editor/commands.ts";
import { editLink, editPhoto } from "./news-editor/dialogs.ts";
import { editor, find, post, words } from "./news-editor/page.ts";
import { fromHtml, schema, toElement } from "./news-editor/schema.ts";

const ARROWS: Record<string, number> = { ArrowLeft: -1, ArrowRight: 1 };
const COVERED = { top: 180, bottom: 110, left: 0, right: 0 };
const field = find("#field-body", HTMLTextAreaElement);
const toolbar = find("[role=toolbar]", HTMLElement, editor);
const status = find("[role=status]", HTMLElement, editor);
const buttons = Array.from(toolbar.querySelectorAll("button"));

/** The server cleans pasted HTML: it knows Word's lists and hidden text. */
async function pasteHtml(view: EditorView, html: string): Promise<void> {
  status.textContent = words("working");
  const { result, message } = await post("/office/news/paste", "html", html);
  status.textContent = message;
  if (result !== null && result !== "") view.pasteHTML(result);
}

/** Takes pictures and other programs' HTML. Plain text and its own copies are left to ProseMirror. */
function receive(view: EditorView, event: Event, data: DataTransfer | null): boolean {
  const html = data?.getData("text/html") ?? "";
  if (data === null || html.includes("data-pm-slice")) return false;
  if (data.files.length > 0 && data.getData("text/plain").trim() === "") editPhoto(view, data.files);
  else if (html === "") return false;
  else void pasteHtml(view, html);
  event.preventDefault();
  return true;
}

function drop(view: EditorView, event: DragEvent): boolean {
  if (view.dragging !== null) return false;
  const at = view.posAtCoords({ left: event.clientX, top: event.clientY });
  if (at !== null) view.dispatch(view.state.tr.setSelection(TextSelection.near(view.state.doc.resolve(at.pos))));
  return receive(view, event, event.dataTransfer);
}

function showState(state: EditorState): void {
  find("[data-in-table]", HTMLElement, toolbar).hidden = !isInTable(state);
  for (const button of buttons) {
    const isOn = TOOLS[button.dataset["command"] ?? ""]?.isOn;
    if (isOn !== undefined) button.setAttribute("aria-pressed", String(isOn(state)));
  }
}

function createView(): EditorView {
  const view = new EditorView(editor, {
    state: EditorState.create({
      schema,
      doc: fromHtml(field.value),
      plugins: [history(), keymap(KEYS), gapCursor(), tableEditing()],
    }),
    attributes: {
      class: "article",
      role: "textbox",
      lang: "vi",
      "aria-multiline": "true",
      "aria-label": words("label"),
      "aria-describedby": "wrong-body",
    },
    handleDOMEvents: { paste: (self, event) => receive(self, event, event.clipboardData), drop },
    // The toolbar and the strip of the next step cover the window's edges.
    scrollThreshold: COVERED,
    scrollMargin: COVERED,
    dispatchTransaction(transaction) {
      view.updateState(view.state.apply(transaction));
      showState(view.state);
      if (!transaction.docChanged) return;
      field.value = toElement(view.state.doc).innerHTML;
      field.dispatchEvent(new Event("input", { bubbles: true }));
    },
  });
  return view;
}

function press(view: EditorView, name: string): void {
  if (name === "link") editLink(view);
  else if (name === "photo") editPhoto(view);
  else {
    TOOLS[name]?.run(view.state, view.dispatch);
    view.focus();
  }
}

/** The toolbar is one stop for Tab; the arrow keys move within it. */
function setUpToolbar(view: EditorView): void {
  for (const [index, button] of buttons.entries()) {
    button.tabIndex = index === 0 ? 0 : -1;
    button.addEventListener("mousedown", (event) => {
      event.preventDefault();
    });
    button.addEventListener("click", () => {
      press(view, button.dataset["command"] ?? "");
    });
    button.addEventListener("keydown", ({ key }) => {
      const shown = buttons.filter((other) => other.closest("[hidden]") === null);
      const step = ARROWS[key];
      if (step !== undefined) shown.at((shown.indexOf(button) + step) % shown.length)?.focus();
    });
  }
}

/** After a conflict, the form has a colleague's text beside this one, as HTML source. */
function showColleaguesText(): void {
  const theirs = field.closest(".both")?.querySelector("ins") ?? null;
  if (theirs === null) return;
  const shown = toElement(fromHtml(theirs.textContent));
  shown.className = "article";
  theirs.replaceChildren(shown);
}

function start(): void {
  const view = createView();
  field.after(editor);
  field.hidden = true;
  editor.hidden = false;
  setUpToolbar(view);
  showState(view.state);
  showColleaguesText();
  // After the back key, the browser may restore the field later than this script runs.
  addEventListener("pageshow", () => {
    const doc = fromHtml(field.value);
    if (field.value !== field.defaultValue && !doc.eq(view.state.doc))
      view.updateState(EditorState.create({ doc, plugins: view.state.plugins }));
  });
  // The office's shortcuts, such as Enter and Esc, must not fire while somebody writes.
  for (const element of [editor, ...Array.from(document.querySelectorAll(".editor-dialog"))]) {
    element.addEventListener("keydown", (event) => {
      event.stopPropagation();
    });
  }
  for (const reference of Array.from(document.querySelectorAll('[for="field-body"], [href="#field-body"]'))) {
    reference.addEventListener("click", (event) => {
      event.preventDefault();
      view.focus();
    });
  }
}

start();

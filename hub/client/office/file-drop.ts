/** The macro `file_drop`: takes files and folders from a drop or a chooser, and uploads them after the declaration. */

import { find } from "./find.ts";

interface ChosenFile {
  readonly file: File;
  readonly path: string;
}

const NAMES_SHOWN = 12;
const widget = find(".upload", HTMLElement);
const declaration = find("#declaration", HTMLDialogElement);
const junk = new RegExp(declaration.dataset["junk"] ?? "^$", "i");
let chosen: ChosenFile[] = [];

const isFolder = (entry: FileSystemEntry): entry is FileSystemDirectoryEntry => entry.isDirectory;
const isFile = (entry: FileSystemEntry): entry is FileSystemFileEntry => entry.isFile;

/** A reader returns a hundred entries at a time. */
async function readAll(reader: FileSystemDirectoryReader): Promise<FileSystemEntry[]> {
  const entries = await new Promise<FileSystemEntry[]>(reader.readEntries.bind(reader)).catch(() => []);
  return entries.length > 0 ? [...entries, ...(await readAll(reader))] : [];
}

/** A file that can't be read becomes an empty one, which the upload reports. */
async function filesIn(entry: FileSystemEntry): Promise<ChosenFile[]> {
  if (isFile(entry)) {
    const file = await new Promise<File>(entry.file.bind(entry)).catch(() => new File([], entry.name));
    return [{ file, path: entry.fullPath.slice(1) }];
  }
  const entries = isFolder(entry) ? await readAll(entry.createReader()) : [];
  return (await Promise.all(entries.map(filesIn))).flat();
}

async function droppedFiles(item: DataTransferItem): Promise<ChosenFile[]> {
  const entry = item.webkitGetAsEntry();
  const file = item.getAsFile();
  if (entry?.isDirectory === true) return await filesIn(entry);
  return file === null ? [] : [{ file, path: file.name }];
}

function showCount(element: HTMLElement, count: number): void {
  element.textContent = (element.dataset["words"] ?? "").replace("#", String(count));
}

/** Nothing leaves this machine before its sender has declared that it holds no state secret. */
function askDeclaration(files: ChosenFile[]): void {
  chosen = [...(declaration.open ? chosen : []), ...files.filter(({ path }) => !junk.test(path))];
  chosen.sort((a, b) => a.path.localeCompare(b.path, "vi", { numeric: true }));
  find("#intake-nothing", HTMLElement).hidden = chosen.length > 0;
  if (chosen.length === 0) return;
  showCount(find("h2", HTMLElement, declaration), chosen.length);
  find("[data-names]", HTMLElement, declaration).textContent = chosen
    .slice(0, NAMES_SHOWN)
    .map(({ file }) => file.name)
    .join(", ");
  if (!declaration.open) declaration.showModal();
}

async function onDrag(event: DragEvent): Promise<void> {
  const data = event.dataTransfer;
  if (data === null || !data.types.includes("Files") || data.types.includes("text/html")) return;
  event.preventDefault();
  document.body.classList.toggle("drop-here", event.type === "dragover");
  if (event.type === "drop") askDeclaration((await Promise.all(Array.from(data.items, droppedFiles))).flat());
}

function showRemaining(): void {
  const remaining = widget.querySelectorAll("progress").length;
  const heading = find(".sending .ph", HTMLElement);
  showCount(heading, remaining);
  heading.hidden = remaining === 0;
  heading.parentElement?.classList.toggle("idle", widget.querySelector("[data-rows] .job") === null);
}

find("[value=yes]", HTMLButtonElement, declaration).addEventListener("click", () => {
  const ahead = widget.querySelectorAll("progress").length;
  for (const [index, { file, path }] of chosen.entries()) {
    const fields = { declared: "yes", path, position: ahead + index };
    widget.dispatchEvent(new CustomEvent("send", { detail: { file, fields } }));
  }
  document.dispatchEvent(new Event("uploading"));
});
document.addEventListener("click", ({ target }) => {
  const button = target instanceof Element ? target.closest<HTMLElement>("[data-pick]") : null;
  if (button !== null) find(`#pick-${button.dataset["pick"] ?? ""}`, HTMLElement).click();
});
for (const selector of ["#pick-files", "#pick-folder"]) {
  const input = find(selector, HTMLInputElement);
  input.addEventListener("change", () => {
    askDeclaration(
      Array.from(input.files ?? [], (file) => ({
        file,
        path: file.webkitRelativePath === "" ? file.name : file.webkitRelativePath,
      })),
    );
    input.value = "";
  });
}
for (const name of ["dragover", "dragleave", "drop"] as const)
  document.addEventListener(name, (event) => void onDrag(event));
new MutationObserver(showRemaining).observe(find("[data-rows]", HTMLElement, widget), {
  childList: true,
  subtree: true,
});

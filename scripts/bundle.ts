// Bundles the three screens, the public page and the verifier, with their letters, into <screen>/static/bundle; the office gets the letters and its TypeScript.
import { createHash } from "node:crypto";
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, join, relative, sep } from "node:path";
import { brotliCompressSync, constants } from "node:zlib";
import { build, type BuildOptions, type Metafile } from "esbuild";
import project from "../package.json" with { type: "json" };
import { olderStyles } from "./browsers/older-styles.ts";
import { sharedKeys } from "./browsers/shared-keys.ts";

const SCREENS = ["chair_console", "delegate_ui", "room_display", "portal"];
const FURTHER_PAGES: Record<string, Record<string, string>> = {
  delegate_ui: { offline: "delegate_ui/src/documents/offline/main.tsx", call: "delegate_ui/src/call/main.tsx" },
};
const ROOT = dirname(import.meta.dirname);
const NOTO = "@expo-google-fonts/noto";
const TINOS = "@expo-google-fonts/tinos";
const PRINTED = {
  "sans-400": `${NOTO}-sans/400Regular/NotoSans_400Regular.ttf`,
  "sans-700": `${NOTO}-sans/700Bold/NotoSans_700Bold.ttf`,
  "serif-400": `${NOTO}-serif/400Regular/NotoSerif_400Regular.ttf`,
  "serif-700": `${NOTO}-serif/700Bold/NotoSerif_700Bold.ttf`,
  // Official papers ask for Times New Roman; Tinos has its metrics.
  "official-400": `${TINOS}/400Regular/Tinos_400Regular.ttf`,
  "official-700": `${TINOS}/700Bold/Tinos_700Bold.ttf`,
  "official-italic-400": `${TINOS}/400Regular_Italic/Tinos_400Regular_Italic.ttf`,
  "official-italic-700": `${TINOS}/700Bold_Italic/Tinos_700Bold_Italic.ttf`,
  "signs-400": "dejavu-fonts-ttf/ttf/DejaVuSans.ttf",
};
const PRINTED_LICENCES = [`${NOTO}-sans/LICENSE_FONT`, `${NOTO}-serif/LICENSE_FONT`, `${TINOS}/LICENSE_FONT`, "dejavu-fonts-ttf/LICENSE"];
// Their makers bundle these. This build of MapLibre needs no script from a blob, which our policy forbids.
const MAP = {
  "maplibre.js": "maplibre-gl/dist/maplibre-gl-csp.js",
  "worker.js": "maplibre-gl/dist/maplibre-gl-csp-worker.js",
  "pmtiles.js": "pmtiles/dist/pmtiles.js",
};
const PLAYER = { "hls.js": "hls.js/dist/hls.light.min.js", "licences.txt": "hls.js/LICENSE" };
// Tablets of town halls are not new. `make check` proves that nothing is used which they lack.
const BROWSERS = Object.entries(project.oldestBrowsers).map(([name, version]) => name + version);

interface Screen {
  folder: string;
  meta: Metafile;
  files: { path: string; contents: Uint8Array }[];
}

async function bundle(name: string, options: BuildOptions = {}): Promise<Screen> {
  const folder = join(ROOT, name, "static", "bundle");
  rmSync(folder, { recursive: true, force: true });
  const { metafile, outputFiles } = await build({
    absWorkingDir: ROOT,
    entryPoints: { main: `${name}/src/main.tsx`, ...FURTHER_PAGES[name] },
    outdir: folder,
    entryNames: "[name]-[hash]",
    assetNames: "[name]-[hash]",
    bundle: true,
    minify: true,
    format: "esm",
    inject: ["hub/client/older.ts"],
    plugins: [olderStyles],
    target: BROWSERS,
    sourcemap: "external", // no script names its map: wheels carry none
    loader: { ".woff2": "file", ".svg": "dataurl", ".png": "file" },
    logLevel: "warning",
    ...options,
    metafile: true,
    write: false,
  });
  return { folder, meta: metafile, files: outputFiles };
}

/** The tablet's pages, and the script that they load only with a document. */
async function tablet(): Promise<Screen> {
  const reflow = await bundle("delegate_ui", { entryPoints: { reflow: "delegate_ui/src/documents/reflow/main.ts" }, inject: [] });
  const REFLOW_SCRIPT = JSON.stringify(`/static/delegate_ui/${named(reflow, ".js", "reflow")}`);
  const pages = await bundle("delegate_ui", { define: { REFLOW_SCRIPT }, charset: "utf8", plugins: [olderStyles, sharedKeys] });
  const first = pages.files.filter(({ path }) => /^main-\w+\.(js|css)$/u.test(basename(path)));
  return { ...pages, files: [...pages.files, ...reflow.files, ...first.map(withBrotli)] };
}

/** A copy that the hub sends to browsers that accept Brotli. Python's own library has only gzip. */
function withBrotli({ path, contents }: Screen["files"][number]): Screen["files"][number] {
  const params = { [constants.BROTLI_PARAM_QUALITY]: 11 };
  return { path: `${path}.br`, contents: brotliCompressSync(contents, { params }) };
}

/** The pages /verify and /check, and their worker. Both hold verify.mjs without its command line. The demonstration's script shares their folder. */
async function verifier(): Promise<Screen> {
  const source = "./hub/client/verifier";
  const define = { "globalThis.process": "false", "import.meta.url": '""' };
  const withoutNode = { alias: { "node:crypto": `${source}/hash.ts` }, external: ["node:fs", "node:util"], define, charset: "utf8" as const };
  // The oldest Firefox runs no module as a worker.
  const worker = await bundle("hub", { ...withoutNode, entryPoints: [`${source}/worker.ts`], format: "iife", inject: [] });
  const WORKER = JSON.stringify(`/static/hub/${named(worker, ".js", "worker")}`);
  const pages = await bundle("hub", { ...withoutNode, entryPoints: [`${source}/main.tsx`, "hub/client/demo/demo.ts"], define: { ...define, WORKER } });
  return { ...pages, files: [...pages.files, ...worker.files] };
}

function licences(meta: Metafile): string {
  const packages = Object.keys(meta.inputs).map(
    (path) => /^(.*node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(path.split(sep).join("/"))?.[1],
  );
  const texts = [...new Set(packages)].sort().map((path) => {
    if (path === undefined) return "";
    const name = path.slice(path.lastIndexOf("node_modules/") + "node_modules/".length);
    const file = existsSync(join(ROOT, path, "LICENSE")) ? "LICENSE" : "LICENSE.md";
    return `${name}\n\n${readFileSync(join(ROOT, path, file), "utf8").trim()}\n`;
  });
  return texts.filter((text) => text !== "").join("\n----\n\n");
}

function named(screen: Screen, ending: string, entry = "main"): string | null {
  const found = screen.files.find(
    ({ path }) => basename(path).startsWith(`${entry}-`) && path.endsWith(ending),
  );
  return found ? basename(found.path) : null;
}

function digest(screens: Screen[]): string {
  const hash = createHash("sha256");
  const files = screens.flatMap(({ files }) => files);
  // A source map names the place it was made in, and a compressed copy depends on Node's version.
  for (const { path, contents } of files.filter(({ path }) => !/\.(map|br)$/u.test(path))) {
    hash.update(relative(ROOT, path)).update("\0").update(contents);
  }
  return hash.digest("hex").slice(0, 16);
}

/** For the office's pages the letters as a style, and the scripts that are written in TypeScript. */
async function letters(folder: string): Promise<Metafile> {
  rmSync(folder, { recursive: true, force: true });
  const { metafile } = await build({
    absWorkingDir: ROOT,
    entryPoints: { letters: "hub/client/office-fonts.css", "safe-forms": "hub/client/office/safe-forms.ts", connections: "hub/client/office/connections.ts", redaction: "hub/client/office/redaction.ts", "news-editor": "hub/client/office/news-editor.ts", "next-session": "hub/client/office/next-session.ts", "meeting-form": "hub/client/office/meeting-form.ts", "act-import": "hub/client/office/act-import.ts", "file-drop": "hub/client/office/file-drop.ts", printing: "hub/client/office/printing.ts", signing: "hub/client/office/signing.ts", "transcript-editor": "hub/client/office/transcript-editor.ts" },
    outdir: folder,
    assetNames: "[name]-[hash]",
    bundle: true,
    minify: true,
    target: BROWSERS,
    metafile: true,
    loader: { ".woff2": "file" },
    logLevel: "warning",
  });
  await build({ absWorkingDir: ROOT, entryPoints: ["hub/client/office/fetching.ts", "hub/client/forms/merging.ts", "hub/client/office/unsent-store.ts"], outdir: folder, entryNames: "[name]", bundle: true, minify: true, format: "esm", target: BROWSERS });
  return metafile;
}

/** The optional scripts of the portal's forms. They are no modules, so that a page may replace itself. */
async function forms(folder: string): Promise<void> {
  rmSync(folder, { recursive: true, force: true });
  await build({
    absWorkingDir: ROOT,
    entryPoints: { form: "portal/src/forms/form.ts", sent: "portal/src/forms/sent.ts", "safe-forms": "portal/src/forms/safe-forms.ts" },
    outdir: folder,
    bundle: true,
    minify: true,
    target: BROWSERS,
    logLevel: "warning",
  });
}

/** Whole fonts for printed papers; returns their licences. */
function printed(folder: string): string {
  const { resolve } = createRequire(join(ROOT, "package.json"));
  for (const [name, file] of Object.entries(PRINTED)) copyFileSync(resolve(file), join(folder, `${name}.ttf`));
  return PRINTED_LICENCES.map((file) => `\n----\n\n${dirname(file)}\n\n${readFileSync(resolve(file), "utf8").trim()}\n`).join("");
}

/** What the public map loads when somebody asks for it. */
function map(folder: string): void {
  copyBundled(MAP, folder);
  const pmtiles = "pmtiles\n\nCopyright Protomaps LLC, under the BSD 3-Clause licence, whose terms stand above.\n"; // its package has no such file
  const texts = [`maplibre-gl\n\n${read("maplibre-gl/LICENSE.txt")}`, pmtiles, `fflate\n\n${read("fflate/LICENSE")}`];
  writeFileSync(join(folder, "licences.txt"), texts.join("\n----\n\n"));
}

function read(file: string): string {
  // Node's packages may lie in a folder above the project, and these do not export their files.
  const packages = dirname(dirname(createRequire(join(ROOT, "package.json")).resolve("maplibre-gl/package.json")));
  return readFileSync(join(packages, file), "utf8");
}

function copyBundled(files: Record<string, string>, folder: string): void {
  mkdirSync(folder, { recursive: true });
  for (const [name, file] of Object.entries(files)) writeFileSync(join(folder, name), read(file).replace(/^\/\/# sourceMappingURL=.*$/m, ""));
}

copyBundled(PLAYER, join(ROOT, "portal", "broadcast", "static", "bundle"));
map(join(ROOT, "portal", "mapping", "static", "bundle"));
await forms(join(ROOT, "portal", "kit", "static", "bundle"));
await build({ absWorkingDir: ROOT, entryPoints: ["hub/client/owner/page-owner.ts"], outdir: "hub/web/static/bundle", bundle: true, minify: true, charset: "utf8", target: BROWSERS, logLevel: "warning" });
const screens = await Promise.all([...SCREENS.map((name) => (name === "delegate_ui" ? tablet() : bundle(name))), verifier()]);
const built = digest(screens);
for (const screen of screens) {
  mkdirSync(screen.folder, { recursive: true });
  for (const { path, contents } of screen.files) writeFileSync(path, contents);
  writeFileSync(join(screen.folder, "licences.txt"), licences(screen.meta));
  writeFileSync(join(screen.folder, "meta.json"), JSON.stringify(screen.meta));
  const manifest = { build: built, script: named(screen, ".js"), style: named(screen, ".css") };
  // Written last: its date says that the whole bundle stands.
  writeFileSync(join(screen.folder, "manifest.json"), `${JSON.stringify(manifest)}\n`);
}
const office = join(ROOT, "office", "static", "bundle");
const meta = await letters(office);
writeFileSync(join(office, "licences.txt"), licences(meta) + printed(office));
writeFileSync(join(office, "manifest.json"), `${JSON.stringify({ build: built })}\n`);

// Compares a folder with its hash list, for whoever has no Python. Only verify.py counts votes.
"use strict";

const LITTER = /(^|\/)(SHA256SUMS|\.DS_Store|Thumbs\.db|desktop\.ini|\._[^/]*)$/;

async function hashOf(file) {
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", await file.arrayBuffer()));
  return Array.from(digest, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

async function compare(files) {
  if (!files.has("SHA256SUMS")) return word("no_list");
  const lines = (await files.get("SHA256SUMS").text()).split(/\r?\n/).filter(Boolean);
  const listed = new Map(lines.map((line) => [line.slice(66), line.slice(0, 64)]));
  const names = [...new Set([...listed.keys(), ...files.keys()])].filter((name) => !LITTER.test(name));
  const wrong = [];
  for (const [done, name] of names.entries()) {
    byId("checked").textContent = word("checking", { done, total: names.length });
    if (!files.has(name) || (await hashOf(files.get(name))) !== listed.get(name)) wrong.push(name);
  }
  return wrong.length ? word("files_wrong", { names: wrong.join(", ") }) : word("files_fit", { count: names.length });
}

byId("folder").addEventListener("change", async ({ target }) => {
  const files = new Map(Array.from(target.files, (file) => [file.webkitRelativePath.replace(/^[^/]*\//, ""), file]));
  byId("checked").textContent = await compare(files).catch(() => word("not_checked"));
  target.value = "";
});

/** The words and markup of the notices about a page's owner. Office, doors and screens share only their colours. */

import en from "../../catalogue/en/owner.json" with { type: "json" };
import vi from "../../catalogue/vi/owner.json" with { type: "json" };

const PANEL = `box-sizing:border-box;width:min(38rem,100% - 2rem);margin:15vh auto;padding:1.5rem;font-size:1.125rem;
  line-height:1.5;color:var(--ink);background:var(--sheet);border:1px solid;border-radius:.5rem`;
const KEY = `display:inline-block;margin:.75rem .75rem 0 0;padding:.625rem 1rem;font:inherit;font-weight:700;color:inherit;
  background:none;border:1px solid;border-radius:.375rem;text-align:center;text-decoration:none;cursor:pointer`;

export function say(key: keyof typeof vi, count = 0): string {
  return (document.documentElement.lang === "en" ? en : vi)[key].replace("{count}", String(count));
}

export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  style: string,
  ...content: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const made = document.createElement(tag);
  made.style.cssText = style;
  made.append(...content);
  return made;
}

export function paragraph(text: string): HTMLElement {
  return element("p", "margin:.75rem 0", text);
}

export function button(label: string, act: () => void): HTMLElement {
  const made = element("button", KEY, label);
  made.addEventListener("click", act);
  return made;
}

export function newTabLink(label: string, href: string): HTMLElement {
  return Object.assign(element("a", KEY, label), { href, target: "_blank" });
}

export function panel<Tag extends "main" | "dialog">(
  tag: Tag,
  title: string,
  ...content: Node[]
): HTMLElementTagNameMap[Tag] {
  const made = element(tag, PANEL, element("h1", "margin:0;font-size:1.5rem", title), ...content);
  made.setAttribute("aria-label", title);
  return made;
}

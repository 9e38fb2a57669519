/** What an article may hold. The server keeps the same tags, in office/public/news/markup.py. */

import {
  DOMParser as SchemaParser,
  DOMSerializer,
  type MarkSpec,
  type Node,
  type NodeSpec,
  Schema,
} from "prosemirror-model";
import { bulletList, listItem, orderedList } from "prosemirror-schema-list";
import { tableNodes } from "prosemirror-tables";

export const LINK = /^(?:https?:\/\/|mailto:|tel:|\/(?![/\\]))[^\s\\]*$/iu;
const PHOTO = /^\/office\/news\/photos\/[0-9a-f]{64}\.jpg$/u;

function block(tag: string, content: string): NodeSpec {
  return { group: "block", content, defining: true, parseDOM: [{ tag }], toDOM: () => [tag, 0] };
}

function mark(tag: string): MarkSpec {
  return { parseDOM: [{ tag }], toDOM: () => [tag, 0] };
}

/** A pasted point such as "a)" keeps its label as text, and its level as an indent. */
const paragraph: NodeSpec = {
  group: "block",
  content: "inline*",
  attrs: { "data-level": { default: null } },
  parseDOM: [{ tag: "p", getAttrs: (element) => ({ "data-level": element.dataset["level"] ?? null }) }],
  toDOM: ({ attrs }) => ["p", attrs, 0],
};

const figure: NodeSpec = {
  group: "block",
  content: "text*",
  isolating: true,
  attrs: { src: {}, alt: { default: "" } },
  parseDOM: [
    {
      tag: "figure",
      contentElement: (element) => element.querySelector("figcaption") ?? document.createElement("figcaption"),
      getAttrs: (element) => {
        const image = element.querySelector("img");
        const src = image?.getAttribute("src") ?? "";
        return PHOTO.test(src) ? { src, alt: image?.alt } : false;
      },
    },
  ],
  toDOM: (node) => ["figure", ["img", { ...node.attrs, contenteditable: "false" }], ["figcaption", 0]],
};

const link: MarkSpec = {
  attrs: { href: {} },
  inclusive: false,
  parseDOM: [
    {
      tag: "a[href]",
      getAttrs: (element) => {
        const href = element.getAttribute("href") ?? "";
        return LINK.test(href) ? { href } : false;
      },
    },
  ],
  toDOM: ({ attrs }) => ["a", attrs, 0],
};

export const schema = new Schema({
  nodes: {
    doc: { content: "block+" },
    paragraph,
    heading: block("h2", "inline*"),
    subheading: block("h3", "inline*"),
    quote: block("blockquote", "block+"),
    bullets: { ...bulletList, group: "block", content: "item+" },
    numbers: { ...orderedList, group: "block", content: "item+" },
    item: { ...listItem, content: "paragraph block*" },
    figure,
    ...tableNodes({ tableGroup: "block", cellContent: "block+", cellAttributes: {} }),
    text: { group: "inline" },
    lineBreak: { group: "inline", inline: true, selectable: false, parseDOM: [{ tag: "br" }], toDOM: () => ["br"] },
  },
  marks: { link, bold: mark("strong"), italic: mark("em"), struck: mark("s"), sub: mark("sub"), sup: mark("sup") },
});

export function fromHtml(html: string): Node {
  return SchemaParser.fromSchema(schema).parse(new DOMParser().parseFromString(html, "text/html").body);
}

export function toElement(content: Node): HTMLElement {
  const element = document.createElement("div");
  element.append(DOMSerializer.fromSchema(schema).serializeFragment(content.content));
  return element;
}

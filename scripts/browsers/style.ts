// What a style uses that an old browser lacks, without a way out: `@supports`, or the same property before it.
import { type CssNode, type Declaration, generate, parse, walk } from "css-tree";
import { type Use, lacking } from "./support.ts";

const UNITS = [
  [/^dv/u, "viewport_percentage_units_dynamic"], [/^sv/u, "viewport_percentage_units_small"],
  [/^lv/u, "viewport_percentage_units_large"], [/^cq/u, "container_query_length_units"],
] as const;
const FUNCTIONS = ["", "color.", "image.", "gradient.", "basic-shape.", "transform-function."];

function features(node: CssNode, property: string): string[] {
  switch (node.type) {
    case "Atrule": return [`at-rules.${node.name}`];
    case "FeatureRange": return ["at-rules.media.range_syntax"];
    case "Feature": return [`at-rules.media.${node.name}`];
    case "PseudoClassSelector":
    case "PseudoElementSelector": return [`selectors.${node.name}`];
    case "NestingSelector": return ["selectors.nesting"];
    case "Nth": return node.selector ? ["selectors.nth-child.of_syntax"] : [];
    case "Declaration": return [`properties.${node.property}`];
    // A tablet has no pointer; a property that is missing altogether is named once.
    case "Identifier": return property === "cursor" || lacking(`css.properties.${property}`).length > 0 ? [] : [`properties.${property}.${node.name}`];
    case "Function": return FUNCTIONS.map((kind) => `types.${kind}${node.name}`);
    case "Dimension": return [`types.length.${UNITS.find(([start]) => start.test(node.unit))?.[1] ?? node.unit}`];
    default: return [];
  }
}

/** With a variable in it a value is judged too late for the one before it to stand in. */
function fallsBack(one: Declaration, beside: readonly Declaration[]): boolean {
  if (one.property.startsWith("--") || generate(one).includes("var(")) return false;
  return beside.slice(0, beside.indexOf(one)).some(({ property }) => property === one.property);
}

export function ofStyle(file: string, text: string): Use[] {
  const found: Use[] = [];
  walk(parse(text, { positions: true, parseCustomProperty: true }), function (node) {
    const beside = this.block?.children.toArray().filter((one) => one.type === "Declaration") ?? [];
    if (node.type === "Atrule" && node.name === "supports") return walk.skip;
    if (node.type === "Declaration" && fallsBack(node, beside)) return walk.skip;
    const prefixed = node.type === "Declaration" && beside.some(({ property }) => property === `-webkit-${node.property}`);
    for (const feature of features(node, this.declaration?.property ?? "").map((one) => `css.${one}`)) {
      if (lacking(feature, prefixed).length > 0) found.push({ feature, file, line: node.loc?.start.line ?? 0 });
    }
    return undefined;
  });
  return found;
}

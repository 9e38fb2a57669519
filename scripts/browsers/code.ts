// What scripts use that an old browser lacks. The bundler rewrites newer syntax, but neither patterns nor calls.
import { parseRegExpLiteral, visitRegExpAST } from "@eslint-community/regexpp";
import type { Identifier, Node, SourceFile } from "typescript/ast";
import {
  isCallExpression, isIdentifier, isNoSubstitutionTemplateLiteral, isPropertyAccessExpression, isRegularExpressionLiteral, isStringLiteral, isTemplateLiteralLikeNode, isTypeNode,
} from "typescript/ast/is";
import { API, type Project, type Symbol as Named } from "typescript/sync";
import { type Use, entry, lacking } from "./support.ts";

const PATTERNS = "javascript.regular_expressions";
/** Patterns and selectors that are put together as the page runs. */
const IN_STRINGS = [[/\(\?<[=!]/u, `${PATTERNS}.lookbehind_assertion`], [/:has\(/u, "css.selectors.has"], [/:modal\b/u, "css.selectors.modal"]] as const;
const BUILT_IN = /\/lib\.[\w.]+\.d\.ts$/u;
/** TypeScript declares on mixins what the tables list under these. */
const MIXED_INTO = ["Window", "Navigator", "Document", "Element", "HTMLElement", "Response", "CanvasRenderingContext2D"];
const UNTYPED = ["javascript.builtins.Array", "javascript.builtins.String", "javascript.builtins.Set", "api.Element", "api.HTMLElement"];

function ofPattern(literal: string): string[] {
  const found: string[] = [];
  visitRegExpAST(parseRegExpLiteral(literal), {
    onAssertionEnter: ({ kind }) => found.push(`${PATTERNS}.${kind}_assertion`),
    onModifiersEnter: () => found.push(`${PATTERNS}.modifier`),
    onFlagsEnter: (flags) => found.push(...Object.entries(flags).filter(([, on]) => on === true).map(([flag]) => `javascript.builtins.RegExp.${flag}`)),
  });
  return found;
}

function ofName(named: Named): string[] {
  if (!named.declarations.some(({ path }) => BUILT_IN.test(path))) return [];
  const { name } = named;
  const owner = named.getParent()?.name.replace(/^Readonly|Constructor$/u, "").replace("IteratorObject", "Iterator");
  if (owner === undefined) return [`api.${name}`, `api.Window.${name}`, `javascript.builtins.${name}`];
  const homes = [`api.${owner}`, `javascript.builtins.${owner}`, `javascript.builtins.Intl.${owner}`].filter(entry);
  if (homes.length > 0) return homes.flatMap((home) => [`${home}.${name}`, `${home}.${name.replace(/^on(.+)/u, "$1_event")}`].filter(entry).slice(0, 1));
  return MIXED_INTO.map((one) => `api.${one}.${name}`).filter(entry).slice(0, 1);
}

/** Of a value without a type, as in plain scripts, a member is known by its name alone. */
function ofUntyped({ parent, text }: Identifier): string[] {
  return isPropertyAccessExpression(parent) && isCallExpression(parent.parent) ? UNTYPED.map((home) => `${home}.${text}`).filter(entry).slice(0, 1) : [];
}

function nodesOf(node: Node, found: Node[] = []): Node[] {
  found.push(node);
  node.forEachChild((child) => void (isTypeNode(child) || nodesOf(child, found)));
  return found;
}

function ofText(node: Node): string[] {
  if (isRegularExpressionLiteral(node)) return ofPattern(node.text);
  if (isPropertyAccessExpression(node) && isIdentifier(node.expression)) {
    return [`api.${node.expression.text}.${node.name.text}_static`];
  }
  const said = isStringLiteral(node) || isTemplateLiteralLikeNode(node) || isNoSubstitutionTemplateLiteral(node) ? node.text : "";
  return IN_STRINGS.filter(([sign]) => sign.test(said)).map(([, feature]) => feature);
}

function ofFile(project: Project, source: SourceFile): Use[] {
  const nodes = nodesOf(source);
  const names = nodes.filter(isIdentifier);
  const named = project.checker.getSymbolAtLocation(names);
  const used = (node: Node, features: string[]): Use[] => features.filter((feature) => lacking(feature).length > 0)
    .map((feature) => ({ feature, file: source.fileName, line: source.text.slice(0, node.end).split("\n").length }));
  return [...names.flatMap((node, at) => used(node, named[at] ? ofName(named[at]) : ofUntyped(node))), ...nodes.flatMap((node) => used(node, ofText(node)))];
}

/** Of all files of a TypeScript project. */
export function ofCode(config: string): Use[] {
  const compiler = new API();
  try {
    const [project] = compiler.createSnapshot({ openProjects: [config] }).getProjects();
    if (project === undefined) throw new Error(`${config} is no project`);
    return project.parsedCommandLine.fileNames.flatMap((file) => project.program.getSourceFile(file) ?? []).flatMap((source) => ofFile(project, source));
  } finally {
    compiler.close();
  }
}

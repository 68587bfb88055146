import { readFileSync } from "node:fs";
import ts from "typescript";
import { checkoutPath } from "../../src/runtime/checkout.js";

/** What stands between the literal parts of a pattern: classes, groups, alternatives, and whatever is optional. */
const syntax = /\[(?:\\.|[^\]])*\]|\(\?<?[:=!]|\{[\d,]+\}|\\[a-zA-Z]|(?:\\.|[^)])[?*]|(?<!\\)[()|^$.+?*]/;

function literalsOf(node: ts.Node): string[] {
  if (ts.isRegularExpressionLiteral(node))
    return node.text
      .slice(1, node.text.lastIndexOf("/"))
      .split(syntax)
      .map((part) => part.replaceAll(/\\(.)/g, "$1"));
  const isSearch =
    ts.isCallExpression(node) && /\.(includes|startsWith|searchLog)$/.test(node.expression.getText());
  return isSearch ? node.arguments.filter(ts.isStringLiteralLike).map(({ text }) => text) : [];
}

/** Returns the phrases that a file looks for in a text: the literal parts of its patterns that have several words. */
export function phrasesIn(file: string, text = readFileSync(checkoutPath(file), "utf8")): string[] {
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    found.push(...literalsOf(node));
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true));
  // The labels of PEM are a standard.
  const phrases = found.filter(
    (one) => /[a-z]{2}:? [a-z]{2}/i.test(one) && !/PRIVATE KEY|CERTIFICATE|BEGIN /.test(one),
  );
  return [...new Set(phrases.map((one) => one.replaceAll(/^\W+|\W+$/g, "")))];
}

/** Reads the list of safety checks, and finds each one in its source file. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { parse } from "yaml";
import { z } from "zod";

export const root = join(import.meta.dirname, "../..");

const entry = z.strictObject({
  call: z.string(),
  nth: z.int().min(1).optional(),
  instead: z.string().default("Promise.resolve()"),
  test: z.string(),
  title: z.string(),
});

/** An entry of `checks.yaml`, which describes the fields. */
export type Check = z.output<typeof entry> & { readonly file: string };

export function readChecks(): Check[] {
  const listed = parse(readFileSync(join(import.meta.dirname, "checks.yaml"), "utf8"));
  return Object.entries(z.record(z.string(), z.array(entry)).parse(listed)).flatMap(([file, entries]) =>
    entries.map((one) => ({ file, ...one })),
  );
}

export const nameOf = ({ file, call, nth }: Check) => `${file}: ${call}${nth ? ` (${nth})` : ""}`;

const withoutSpace = (text: string) => text.replace(/\s/g, "");

/** Returns each check's call, condition or property, and what replaces it. @throws Error unless it is found exactly once */
export function locate(source: string, checks: readonly Check[]) {
  const file = ts.createSourceFile("source.ts", source, ts.ScriptTarget.Latest);
  const nodes: (ts.CallExpression | ts.IfStatement)[] = [];
  const properties: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isCallExpression(node) || ts.isIfStatement(node)) nodes.push(node);
    if (ts.isPropertyAccessExpression(node)) properties.push(node);
    ts.forEachChild(node, visit);
  };
  visit(file);
  return checks.map((check) => {
    const matching = check.call.includes("(")
      ? nodes.filter((node) => withoutSpace(node.getText(file)).startsWith(withoutSpace(check.call)))
      : properties.filter((node) => node.getText(file) === check.call);
    // `check().catch(…)` starts with the same text as `check()`, and is visited first.
    const found = [...new Map(matching.map((node) => [node.getStart(file), node])).values()];
    const node = check.nth || found.length === 1 ? found[(check.nth ?? 1) - 1] : undefined;
    if (!node)
      throw new Error(`${nameOf(check)} occurs ${found.length} times. Update dev/safety-checks/checks.yaml`);
    const [deleted, instead] = ts.isIfStatement(node) ? [node.expression, "false"] : [node, check.instead];
    return { check, start: deleted.getStart(file), end: deleted.end, instead };
  });
}

import { readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { expect, test } from "vitest";
import { importsOf } from "./imports.js";

const root = join(import.meta.dirname, "../..");
const product = [...importsOf(root).keys()].filter((file) => /^(src\/|components\/|index\.ts$)/.test(file));

/** Returns `line: text` for each syntax node that matches. Comments are not nodes. */
function matchesIn(text: string, matches: (node: ts.Node) => boolean): string[] {
  const source = ts.createSourceFile("source.ts", text, ts.ScriptTarget.Latest, true);
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    if (matches(node))
      found.push(`${source.getLineAndCharacterOfPosition(node.getStart()).line + 1}: ${node.getText()}`);
    ts.forEachChild(node, visit);
  };
  visit(source);
  return found;
}

function violations(exempt: RegExp, matches: (node: ts.Node) => boolean): string[] {
  return product
    .filter((file) => !exempt.test(file))
    .flatMap((file) =>
      matchesIn(readFileSync(join(root, file), "utf8"), matches).map((match) => `${file}:${match}`),
    );
}

function comparesConsensusType(node: ts.Node): boolean {
  if (!ts.isStringLiteralLike(node) || !["kafka", "etcdraft", "BFT"].includes(node.text)) return false;
  const { parent } = node;
  return (
    ts.isCaseClause(parent) ||
    (ts.isBinaryExpression(parent) && /^[=!]==?$/.test(parent.operatorToken.getText()))
  );
}

test("code branches on the traits of a consensus type, not on its name", () => {
  // Exempt: the plan and the rules of each type, migrations and `init`, which must refer to specific types.
  const exempt =
    /^src\/\w+\/fabric\/(plan\/ordering\/|rules\/(kafka\/|raft\.|bft\.)|(changes\/)?migration\/|starter\/)/;
  expect(violations(exempt, comparesConsensusType)).toEqual([]);
});

test.each([
  { code: 'type === "kafka"', found: 1 },
  { code: '"BFT" !== type', found: 1 },
  { code: 'switch (type) { case "etcdraft": }', found: 1 },
  { code: 'const { type = "kafka" } = { type: "BFT" }', found: 0 },
])("$code has $found comparisons with a consensus type", ({ code, found }) => {
  expect(matchesIn(code, comparesConsensusType)).toHaveLength(found);
});

const networkWords =
  /fabric|hyperledger|kafka|zookeeper|couchdb|chaincode|orderer|(?<!d)raft|etcdraft|bft|fisco|bcos|wefe/i;

function namesNetworkType(node: ts.Node): boolean {
  const hasText = ts.isMemberName(node) || ts.isLiteralExpression(node) || ts.isTemplateLiteralToken(node);
  return hasText && networkWords.test(node.text);
}

test("generic code mentions no network type in imports, identifiers, messages or help", () => {
  const exempt =
    /\/(fabric|fisco|wefe)\/|^(src\/\w+|components)\/networks\.ts$|^src\/(state\/stored-names|actions\/probes)\.ts$/;
  expect(violations(exempt, namesNetworkType)).toEqual([]);
});

test.each([
  { code: 'import "./fabric/plan.js"', found: 1 },
  { code: "interface Service { chaincodeHost: string }", found: 1 },
  { code: "const help = `Stop Kafka`", found: 1 },
  { code: "const id = /wefe-id/", found: 1 },
  { code: 'const schema = "draft"; // Unlike Raft.', found: 0 },
])("the check finds $found mentions of a network type in $code", ({ code, found }) => {
  expect(matchesIn(code, namesNetworkType)).toHaveLength(found);
});

/** Matches a Pulumi type token or its last part, and an access to an exported state's content. */
function knowsStateFormat(node: ts.Node): boolean {
  if (ts.isPropertyAccessExpression(node))
    return ["deployment", "pending_operations"].includes(node.name.text);
  const token = /^\/?\^?(consortium|pulumi|docker|kubernetes|tls|random|command):[\w/.]+:|^\/?:\(?[A-Z][a-z]/;
  return (ts.isLiteralExpression(node) || ts.isTemplateLiteralToken(node)) && token.test(node.text);
}

test("only the state modules match the types of resources", () => {
  // Components register their own types, and the program reads the state from the engine.
  const exempt =
    /^(components\/|src\/program\/previous-state|src\/state\/|src\/topology\/(fabric|fisco|wefe)\/state(\/|\.ts$))/;
  expect(violations(exempt, knowsStateFormat)).toEqual([]);
});

test.each([
  { code: 'type === "docker:index/volume:Volume"', found: 1 },
  { code: 'type.endsWith(":Container")', found: 1 },
  { code: "/:(PrivateKey|RandomBytes)$/.test(type)", found: 1 },
  { code: "state.deployment", found: 1 },
  { code: 'read("consortium:data")', found: 0 },
])("the check finds $found uses of the state's format in $code", ({ code, found }) => {
  expect(matchesIn(code, knowsStateFormat)).toHaveLength(found);
});

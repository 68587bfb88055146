/** Reads how a chaincode that constructs its own server selects and configures it. Only the usual forms are recognised. */

import { type CodeFile, captures, type SourceTree } from "./tree.js";
import type { SourceFinding } from "./types.js";
import { serverVariables, variableNames } from "./variables.js";

/** Returns the text between the bracket at an index and the one that closes it. */
export function bracketed(code: string, start: number): string {
  let depth = 0;
  for (let index = start; index < code.length; index++) {
    if ("({".includes(code.charAt(index))) depth++;
    if (")}".includes(code.charAt(index)) && --depth === 0) return code.slice(start + 1, index);
  }
  return code.slice(start + 1);
}

const startsClient = /\b(shim|cc|\w*chaincode)\.start\(/i;
const startsServer = /ChaincodeServer|(ccaas|server|external|service)\w*\(/i;

/** Returns the `NAME=value` without which a file would start a client, which connects to a peer, instead of its server. */
export function serverModeOf({ code }: CodeFile): string | undefined {
  if (!startsClient.test(code)) return undefined;
  for (const { index, 0: head, 1: condition = "" } of code.matchAll(/\bif\b(?:[^;{\n]*;)?([^;{\n]*)\{/g)) {
    const body = bracketed(code, index + head.length - 1);
    const isServer = startsServer.test(body);
    if (isServer === startsClient.test(body)) continue;
    const [untilServer = ""] = code.slice(index + head.length + body.length).split(startsServer, 1);
    const isAlternative = code.endsWith("else ", index) || startsClient.test(untilServer);
    const test = variableTest(code, condition);
    if (test?.holds === isServer && (isAlternative || !isServer)) return test.setting;
  }
  return undefined;
}

/** Reads a condition on a variable that the stack does not set. `holds` is the condition's result with `setting`. */
function variableTest(code: string, condition: string) {
  const resolve = (term: string) =>
    (/^\w+$/.test(term) && new RegExp(`\\b${term}\\s*:?=(?!=)([^\\n;]+)`).exec(code)?.[1]?.trim()) || term;
  const [left = "", operator = "!", right = '""'] = resolve(
    condition
      .trim()
      .replace(/^\((.*)\)$/, "$1")
      .trim(),
  )
    .split(/([!=])==?/)
    .map((part) => part.trim());
  const [, argument, property] =
    /^(?:[\w.]*getenv\w*\(("?\w+"?)[^()]*\)|process\.env\.(\w+))$/i.exec(resolve(left)) ?? [];
  const literal = (term: string) => /^["']([\w-]*)["']$/.exec(resolve(term))?.[1];
  const name = property ?? literal(argument ?? "");
  const value = literal(right);
  if (!name || value === undefined || variableNames.includes(name)) return undefined;
  return { setting: `${name}=${value || "true"}`, holds: (operator === "=") === (value !== "") };
}

/** Libraries and idioms that compute the names of variables. */
const computedNames =
  /AutomaticEnv|envconfig\.Process|envPrefix|@Value\(|@ConfigurationProperties|CHAINCODE_["'`$%]/;

const settings = {
  id: { title: "package ID", names: serverVariables.id },
  address: { title: "address", names: [...serverVariables.address, ...serverVariables.port] },
};

/**
 * Reports a server whose program names none of the variables that hold a setting.
 * @param program all code that may read the variables
 * @param changes for each setting that the program must read, the edit that makes it do so
 */
export function unreadSettings(
  tree: SourceTree,
  server: CodeFile,
  program: readonly string[],
  changes: Readonly<Partial<Record<keyof typeof settings, string>>>,
): SourceFinding[] {
  const mentions = (pattern: RegExp) => program.some((code) => pattern.test(code));
  const unread = (["id", "address"] as const).filter(
    (key) => changes[key] && !mentions(new RegExp(`\\b(${settings[key].names.join("|")})\\b`)),
  );
  if (unread.length === 0 || mentions(computedNames)) return [];
  const read = new Set(captures(server.code, /(?:[eE]nv\w*\(\s*"|process\.env\.)([A-Z][A-Z\d_]*)\b/g));
  return [
    {
      rule: "chaincode-variables",
      message: `the chaincode's server does not take its ${unread.map((key) => settings[key].title).join(" and ")} from the stack`,
      found: `${tree.show(server.path)}, which reads ${[...read].join(", ") || "no variable"}`,
      allowed: unread.map((key) => `one of ${settings[key].names.join(", ")}`).join("; and "),
      remedy: `in that file, ${unread.map((key) => changes[key]).join(", and ")}`,
    },
  ];
}

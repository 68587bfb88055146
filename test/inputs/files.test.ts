import { basename } from "node:path";
import { describe, expect, test } from "vitest";
import { type FileKind, fileKinds, readSaved } from "./file-kinds.js";

const named = (...names: string[]) => fileKinds.filter(({ kind }) => names.includes(kind));
const lineOf = (text: string, part: string) => text.slice(0, text.indexOf(part)).split("\n").length;

/** Expects an error with the file's name and the cause, and without the password that some samples have. */
async function expectRefusal(kind: FileKind, content: string | Buffer, cause: RegExp | string) {
  const error = await readSaved(kind, content).then(JSON.stringify, (thrown: Error) => thrown);
  expect(error).toBeInstanceOf(Error);
  expect(String(error)).toMatch(cause);
  expect(String(error)).toContain(kind.kind === "transient data" ? "--transient" : basename(kind.file));
  expect(String(error)).not.toContain(btoa("reader:hunter2"));
}

describe.each(fileKinds)("a $kind", (kind) => {
  const { clean } = kind;

  test.each([
    ["with a byte order mark", `\ufeff${clean}`],
    ["with CRLF", clean.replaceAll("\n", "\r\n")],
    ["without a final newline", clean.trimEnd()],
    ["with spaces at the ends of its lines", clean.replaceAll("\n", "  \n")],
    ["with empty lines around it", `\n${clean}\n\n`],
  ])("%s is read like a clean one", async (_, content) => {
    const expected = await readSaved(kind, clean);
    expect(JSON.stringify(expected).length).toBeGreaterThan(10);
    expect(await readSaved(kind, content)).toEqual(expected);
  });

  test.each([
    ["with a byte order mark", Buffer.from(`\ufeff${clean}`, "utf16le")],
    ["without a byte order mark", Buffer.from(clean, "utf16le")],
    ["in big-endian order", Buffer.from(`\ufeff${clean}`, "utf16le").swap16()],
  ])("in UTF-16 %s is refused", (_, content) => expectRefusal(kind, content, /UTF-8/));
});

const needLineFeeds = named(
  "stack file",
  "project file",
  "inventory",
  "image lock",
  "kubeconfig",
  "vendor's Compose file",
  "vendor's env file",
);

describe("with CR alone at the end of each line", () => {
  const saved = (text: string) => text.replaceAll("\n", "\r");

  test.each(needLineFeeds)("a $kind is refused with the cause, also after a comment", async (kind) => {
    for (const text of [kind.clean, `# note\n${kind.clean}`])
      await expectRefusal(kind, saved(text), /:1\b[\s\S]*carriage return \(CR\) alone/);
  });

  test.each(fileKinds.filter((kind) => !needLineFeeds.includes(kind)))(
    "a $kind is read like a clean one",
    async (kind) => {
      const comment = /\.(json|sol)$/.test(kind.file) ? "" : "# note\n";
      expect(await readSaved(kind, saved(comment + kind.clean))).toEqual(await readSaved(kind, kind.clean));
    },
  );
});

// A chaincode's source is only searched, and its build gets the bytes.
const withValues = fileKinds.filter(({ clean, file }) => /[üö]/.test(clean) && file !== "cc/package.json");

describe.each([
  ["Latin-1", "\xfc"],
  ["GBK", "\xa8\xb9"],
])("text in %s", (_, bytes) => {
  test.each(withValues)("in a $kind is refused with its line", (kind) => {
    const saved = kind.clean.replace(/[üö]/, bytes);
    const line = lineOf(saved, bytes);
    return expectRefusal(
      kind,
      Buffer.from(saved, "latin1"),
      new RegExp(`line ${line} is not UTF-8|:${line}: .* not UTF-8`),
    );
  });

  test.each(fileKinds.filter(({ kind }) => kind.startsWith("vendor's")))(
    "in a comment of a $kind is ignored",
    async (kind) => {
      const comment = Buffer.from(`${kind.file.endsWith(".sol") ? "//" : "#"} ${bytes}\n`, "latin1");
      const saved = Buffer.concat([comment, Buffer.from(kind.clean), comment]);
      expect(await readSaved(kind, saved)).toEqual(await readSaved(kind, kind.clean));
    },
  );
});

describe.each(fileKinds.filter(({ file }) => file.endsWith(".json")))("a $kind", (kind) => {
  const { clean } = kind;
  test.each([
    ["a trailing comma", clean.replace(/\n *\}/, ",$&"), /line \d+, column \d+ .* a comma before \}/],
    ["a comment", clean.replace("\n", "\n// note\n"), /line 2, column 1 .* a comment/],
    ["a no-break space", clean.replace("\n ", "\n\u00a0"), /line 2, column 1 .* no-break space/],
    ["typographic quotes", clean.replace(/"(\w+)"/, "“$1”"), /line \d, column \d .* typographic quote/],
    ["a missing end", clean.slice(0, -3), /line \d+, column \d+ .* truncated/],
    ["deep nesting", "[".repeat(100_000), "line 1, column 33 is nested more than 32 levels deep"],
  ])("with %s is refused with the position", (_, content, cause) => expectRefusal(kind, content, cause));
});

describe.each(
  named("stack file", "inventory", "image lock", "project file", "kubeconfig", "vendor's Compose file"),
)("a $kind", (kind) => {
  const { clean } = kind;
  test.each([
    ["a no-break space after a key", clean.replace(": ", ":\u00a0"), "a no-break space (U+00A0)"],
    ["a full-width colon", clean.replace(": ", "："), "a full-width colon (U+FF1A)"],
  ])("with %s is refused with the character", (_, content, cause) => expectRefusal(kind, content, cause));
});

test.each(named("vendor's env file", "vendor's Compose file", "vendor's contract"))(
  "a $kind above 4 MiB is refused, and not treated as missing",
  (kind) => expectRefusal(kind, kind.clean + "\n".repeat(4 * 1024 ** 2), "is larger than 4 MiB"),
);

test.each(named("collections", "CSR", "client CA", "CouchDB index"))(
  "a $kind above 1 MiB is refused",
  (kind) => expectRefusal(kind, kind.clean + "\n".repeat(1024 ** 2), "the file is larger than 1 MiB"),
);

test.each([
  ["CSR", "req"],
  ["client CA", "x509"],
  ["CRL", "crl"],
])("a %s in DER is refused with the command that converts it", async (name, type) => {
  for (const kind of named(name)) {
    const der = Buffer.from(/-----\n([^-]+)/.exec(kind.clean)?.[1] ?? "", "base64");
    await expectRefusal(kind, der, `openssl ${type} -inform DER`);
  }
  expect.hasAssertions();
});

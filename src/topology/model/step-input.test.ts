import { expect, test } from "vitest";
import { decryptedSpec, specIn, withSpec } from "./step-input.js";

const spec = '{"a":1}';
const large = { CONSORTIUM_STEP: "stdin" };
const decrypted = (value: unknown) => ({ plaintext: JSON.stringify(value) });

test.each([
  { form: "in the variable", stored: { environment: { CONSORTIUM_STEP: spec }, stdin: "{}" }, found: spec },
  {
    form: "in a decrypted environment",
    stored: { environment: decrypted({ CONSORTIUM_STEP: spec }) },
    found: spec,
  },
  { form: "on stdin", stored: { environment: large, stdin: `${spec}\n{"key":"KEY"}\n` }, found: spec },
  {
    form: "on a decrypted stdin",
    stored: { environment: large, stdin: decrypted(`${spec}\n{}`) },
    found: spec,
  },
  {
    form: "on an encrypted stdin",
    stored: { environment: large, stdin: { ciphertext: "x" } },
    found: undefined,
  },
  {
    form: "that the CLI added to an encrypted stdin",
    stored: { environment: large, stdin: { ciphertext: "x", [decryptedSpec]: spec } },
    found: spec,
  },
  { form: "of another resource", stored: { stdin: spec }, found: undefined },
])("the spec $form is $found", ({ stored, found }) => {
  expect(specIn(stored)).toBe(found);
});

test.each([
  { stored: { environment: { CONSORTIUM_STEP: "{}" } }, edited: { environment: { CONSORTIUM_STEP: spec } } },
  { stored: { environment: large, stdin: "{}\n\n" }, edited: { environment: large, stdin: spec } },
])("an edited spec stays where it was stored", ({ stored, edited }) => {
  expect(withSpec(stored, spec)).toEqual(edited);
});

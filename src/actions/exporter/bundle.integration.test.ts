import { expect, test } from "vitest";
import { readBundled } from "../../runtime/checkout.js";

// The bundler converts newer syntax, but not newer built-ins. The exporter reports such an error only as an unknown state.
test("the exporter uses no built-in that Node.js 22 lacks", () => {
  const newer =
    /\.getOrInsert|\.(to|from)Base64\(|Promise\.try|RegExp\.escape|Error\.isError|Math\.sumPrecise|Iterator\.concat|Temporal\./g;
  expect(String(readBundled("exporter.mjs")).match(newer)).toBeNull();
});

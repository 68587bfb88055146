import { expect, test } from "vitest";
import { valueAt } from "../../src/config/errors/issues.js";
import { formatPath } from "../../src/config/findings.js";
import { unsupportedFeatures } from "../../src/config/networks.js";
import { applyRemedy, errorsOf, example, keysOf, withValue } from "./examples.js";
import { places } from "./places.js";

/** What users write for the features that a value asks for. */
const values = [
  ...["2.2", "3.0", "solo", "pro", "sm", "huawei", "./collections_config.json", true],
  { size: "desc" },
];

/** Each spelling of each feature, in a stack that has the enclosing map. */
const cases = unsupportedFeatures.flatMap(({ feature, paths, value: form, key: keys }) =>
  paths.flatMap((pattern) => {
    const parts = pattern.split(".");
    const parent = new RegExp(
      `^${parts
        .slice(0, -1)
        .map((part) => `\\.(${part.replace("*", "\\*")})`)
        .join("")}$`,
    );
    const location = places.find(({ pattern, raw, path }) => {
      const own = pattern.replace(/\(\w+\)/g, "");
      return parent.test(own.slice(0, own.lastIndexOf("."))) && valueAt(raw, path.slice(0, -1)) !== undefined;
    });
    const value = values.find((one) => form?.test(JSON.stringify(one)) ?? true);
    const anyKey = keys ? "txpool.limit" : pattern.includes("nodeConfig") ? "txpool" : 0;
    return (parts.at(-1) ?? "").split("|").map((key) => {
      const path = [...(location?.path.slice(0, -1) ?? []), key === "*" ? anyKey : key];
      return {
        feature,
        path: formatPath(path),
        before: location?.raw ?? {},
        raw: withValue(location?.raw ?? {}, path, value),
      };
    });
  }),
);

test.each(cases)("$path is reported once, as $feature", ({ feature, path, before, raw }) => {
  const known = errorsOf(before).map((one) => one.path);
  const added = (stack: typeof raw) =>
    errorsOf(stack).filter((one) => !known.includes(one.path) || one.rule === "unsupported");
  const errors = added(raw);
  expect(errors).toMatchObject([{ path, rule: "unsupported", message: `not supported: ${feature}` }]);
  expect(added((errors[0] && applyRemedy(raw, errors[0])) ?? before)).toEqual([]);
});

test("a feature that is written in several places gives one error", () => {
  const chaincode = "fabric.channels.mychannel.chaincodes.mycc";
  const raw = Object.entries({ lang: "golang", language: "go" }).reduce(
    (stack, [key, value]) => withValue(stack, keysOf(`${chaincode}.${key}`), value),
    example("dev"),
  );
  expect(errorsOf(raw)).toMatchObject([
    { path: `${chaincode}.lang`, found: `also at ${chaincode}.language` },
  ]);
});

import * as pulumi from "@pulumi/pulumi";
import { expect, it } from "vitest";
import { resolvedValue } from "./outputs.js";

it.each(["value", undefined])("resolves the known value %s", async (value) => {
  expect(await resolvedValue(pulumi.output(value))).toBe(value);
});

it("fails an update that awaits the result of a failed or skipped step", async () => {
  await expect(resolvedValue(pulumi.output(pulumi.unknown))).rejects.toThrow("an earlier action failed");
});

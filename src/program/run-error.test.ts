import * as pulumi from "@pulumi/pulumi";
import { expect, test } from "vitest";
import { runError } from "./run-error.js";

test("an error that rejects a resource's input keeps its message", async () => {
  const error = runError("the quorum check failed");
  const inputs = { spec: Promise.reject(error) };
  await expect(pulumi.runtime.serializeProperties("resource", inputs)).rejects.toBe(error);
  expect(error.message).toBe("the quorum check failed");
});

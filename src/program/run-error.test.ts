import * as pulumi from "@pulumi/pulumi";
import { expect, test } from "vitest";
import { runError } from "./run-error.js";

test("the error is a RunError whose stack is only its message, because the SDK prints the stack in an apply", () => {
  const error = runError("kafka: 2 of 4 brokers are down\n  start them first");
  expect(pulumi.RunError.isInstance(error)).toBe(true);
  expect([error.message, error.stack]).toEqual(
    Array(2).fill("kafka: 2 of 4 brokers are down\n  start them first"),
  );
});

test("an error that rejects a resource's input keeps its message", async () => {
  const error = runError("the quorum check failed");
  const inputs = { spec: Promise.reject(error) };
  await expect(pulumi.runtime.serializeProperties("resource", inputs)).rejects.toBe(error);
  expect(error.message).toBe("the quorum check failed");
});

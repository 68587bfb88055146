import { expect, test } from "vitest";
import { createAclsRequest, readCreateAclsResponse } from "./kafka-acls.js";

test("clients may only read, write, create and describe topics and describe the cluster", () => {
  const body = createAclsRequest(7).subarray(14 + "consortium-gate".length);
  const right = (resource: number, name: string, operation: number) =>
    Buffer.concat([
      Buffer.from([resource, 0, name.length]),
      Buffer.from(name),
      Buffer.from([3, 0, 6]),
      Buffer.from("User:*"),
      Buffer.from([0, 1, 42, operation, 3]),
    ]);
  expect(body).toEqual(
    Buffer.concat([
      Buffer.from([0, 0, 0, 5]),
      ...[3, 4, 5, 8].map((operation) => right(2, "*", operation)),
      right(4, "kafka-cluster", 8),
    ]),
  );
});

test("a rejected ACL raises an error with Kafka's message", () => {
  const response = (code: number, text: string) => {
    const result = Buffer.from([0, 0, 0, 7, 0, 0, 0, 0, 0, 0, 0, 1, 0, code, 0, text.length]);
    const bytes = Buffer.concat([Buffer.alloc(4), result, Buffer.from(text)]);
    bytes.writeInt32BE(bytes.length - 4);
    return bytes;
  };
  expect(() => readCreateAclsResponse(response(0, ""), 7)).not.toThrow();
  expect(() => readCreateAclsResponse(response(54, "No Authorizer is configured"), 7)).toThrow(
    "rejected with error 54 (No Authorizer is configured)",
  );
});

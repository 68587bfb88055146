import { expect, test } from "vitest";
import { hostNameProblem } from "./host-name.js";

test.each([
  "1",
  "007",
  "0x7f",
  "0x7f.1",
  "0x",
  "10.0.0.1",
  "localhost",
  "LocalHost",
  "peer0.localhost",
  "ip6-localhost",
  "ip6-allnodes",
  "host.docker.internal",
])("%s is reported because it would not resolve through its host entry", (name) => {
  expect(hostNameProblem(name)).toBeTypeOf("string");
});

test.each([
  "kafka1",
  "1a",
  "orderer0.3.4",
  "a1.b2",
  "0x7g",
  "1.example.com",
  "localhost.example.com",
  "internal",
  "x-1",
])("%s resolves through its host entry", (name) => {
  expect(hostNameProblem(name)).toBeUndefined();
});

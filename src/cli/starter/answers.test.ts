import { expect, test } from "vitest";
import { parseServers } from "./answers.js";

test("the value of --servers is read as a count or a list of addresses, and otherwise as a file name", () => {
  expect(parseServers("2")).toEqual([{ address: "198.51.100.11" }, { address: "198.51.100.12" }]);
  expect(parseServers("10.0.1.11, 2001:db8::1")).toEqual([
    { address: "10.0.1.11" },
    { address: "2001:db8::1" },
  ]);
  expect(parseServers("hosts.yaml")).toBeUndefined();
});

test.each([
  { text: "0", message: "0 servers; specify 1 to 200" },
  { text: "10.0.1.11,10.0.1.11", message: "10.0.1.11: give each server's IP address once" },
  { text: "10.0.1.11,k1.example.com", message: "k1.example.com: give each server's IP address once" },
])("$text is refused: $message", ({ text, message }) => {
  expect(() => parseServers(text)).toThrow(message);
});

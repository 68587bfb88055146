import { expect, test } from "vitest";
import { parseOrganizations } from "./answers.js";

test("an organisation is a name with an optional domain and peer count", () => {
  expect(parseOrganizations("Org1, Org5=org5.example.org:2,Bank:3", "example.com")).toEqual([
    { name: "Org1", domain: "org1.example.com", peers: undefined },
    { name: "Org5", domain: "org5.example.org", peers: 2 },
    { name: "Bank", domain: "bank.example.com", peers: 3 },
  ]);
});

test.each([
  { text: "", message: "0 organisations; specify 1 to 20, e.g. Org1,Org2" },
  { text: "Org 1=", message: "1=: use NAME, NAME=DOMAIN or NAME=DOMAIN:PEERS" },
  { text: "Org1:0", message: "Org1:0: 0 peers; specify 1 to 20" },
  { text: "Org1=Org1.Example.com", message: "Org1.Example.com: not a lower-case DNS domain" },
  { text: "o;reboot", message: "o;reboot: not letters, digits and hyphens" },
  { text: "Org1,Org1", message: "Org1: name and domain (org1.example.com) must be unique" },
  { text: "A=x.example.com,B=x.example.com", message: "B: name and domain (x.example.com) must be unique" },
  { text: "A=example.com", message: "A: name and domain (example.com) must be unique" },
])("$text is refused: $message", ({ text, message }) => {
  expect(() => parseOrganizations(text, "example.com")).toThrow(message);
});

import { expect, test } from "vitest";
import { redact, secretsOf } from "./redact.js";

test("known secrets are redacted everywhere, and each line of a multi-line key is redacted separately", () => {
  const secrets = secretsOf({
    PULUMI_CONFIG_PASSPHRASE: "correct horse",
    SSH_PRIVATE_KEY:
      "-----BEGIN OPENSSH PRIVATE KEY-----\nb3BlbnNz\nAAAAB3Nz\n-----END OPENSSH PRIVATE KEY-----\n",
    HOME: "/root",
    PULUMI_ACCESS_TOKEN: "",
  });
  expect(redact("wrong: correct horse; line AAAAB3Nz of /root", secrets)).toBe(
    "wrong: [redacted]; line [redacted] of /root",
  );
});

test("a secret that contains a shorter one is redacted completely", () => {
  const secrets = secretsOf({ PULUMI_CONFIG_PASSPHRASE: "abcd", PULUMI_ACCESS_TOKEN: "pul-abcd-1" });
  expect(redact("token pul-abcd-1", secrets)).toBe("token [redacted]");
});

test.each(["a".repeat(1e6), "a.".repeat(5e5), "a://".repeat(2e5)])(
  "a long text is processed quickly",
  (text) => expect(redact(text, [])).toBe(text),
);

test.each([
  {
    text: "+ key: -----BEGIN EC PRIVATE KEY-----\nMHc\n-----END EC PRIVATE KEY-----\n+ next",
    shown: "+ key: [redacted]\n+ next",
  },
  { text: "-----BEGIN PRIVATE KEY-----\nMIIcut off", shown: "[redacted]" },
  { text: "GET http://couch:hunter2@127.0.0.1:5984/", shown: "GET http://couch:[redacted]@127.0.0.1:5984/" },
  { text: "-----BEGIN CERTIFICATE-----\nMIIB", shown: "-----BEGIN CERTIFICATE-----\nMIIB" },
  { text: "peer0@org1 and s3://bucket/state", shown: "peer0@org1 and s3://bucket/state" },
])("the patterns redact only private keys and URL passwords in $text", ({ text, shown }) => {
  expect(redact(text, [])).toBe(shown);
});

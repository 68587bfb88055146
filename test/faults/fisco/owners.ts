/** Support for scenarios in which two owners have a stack each. */

import { createPrivateKey } from "node:crypto";
import { readFile } from "node:fs/promises";
import { ignoringPartners } from "../../../dev/lab/partners/owner.js";
import { chainKey, keyPem } from "../../../src/protocols/fisco/keys.js";
import { nameIn, resourcesOf, revealSecrets } from "../../../src/state/resources.js";
import { onHosts } from "../../e2e/support/hosts.js";
import { LabStack } from "../../e2e/support/stack.js";
import type { Findings } from "../result.js";
import { summaryText } from "../test-environment.js";

/** A stack and the hosts that only it uses. */
export interface Owner {
  readonly stack: LabStack;
  readonly hosts: readonly string[];
}

/** Runs `work` with a new stack that has an empty state, and destroys that stack afterwards. */
export async function withSecondStack(name: string, file: string, work: (stack: LabStack) => Promise<void>) {
  const old = await LabStack.create(name, file);
  await old.pulumi("cancel", "--yes", "--stack", name);
  await old.pulumi("stack", "rm", "--force", "--yes", name);
  const stack = await LabStack.create(name, file);
  try {
    await work(stack);
  } finally {
    await ignoringPartners(name, () => stack.destroy());
  }
}

/** Updates the stacks twice in turn. @throws Error if an update would change a resource */
export async function requireNoChanges(owners: readonly Owner[], findings: Findings): Promise<void> {
  for (const { stack } of [...owners, ...owners])
    findings.note(`${stack.name}: ${summaryText((await stack.up("--expect-no-changes")).text)}`);
}

/** Returns the decrypted state, and for each private key in it a part of each of its encodings. */
async function keysOf({ stack }: Owner) {
  const { stdout } = await stack.pulumiUnlogged("stack", "export", "--show-secrets", "--stack", stack.name);
  const line = (pem: string | Buffer, index: number) => String(pem).split("\n")[index] ?? "";
  const keys = resourcesOf(JSON.parse(stdout)).flatMap(({ urn, type, outputs }) => {
    const { privateKeyPem: pem, hex } = Object(revealSecrets(outputs));
    // These lines hold private numbers. The first ones hold the public key.
    if (type === "random:index/randomBytes:RandomBytes")
      return {
        name: nameIn(urn),
        parts: [hex, line(keyPem(chainKey(Buffer.from(hex, "hex"), "secp256k1")), 2)],
      };
    if (type !== "tls:index/privateKey:PrivateKey") return [];
    const key = createPrivateKey(pem);
    const index = key.asymmetricKeyType === "rsa" ? 10 : 2;
    return {
      name: nameIn(urn),
      parts: [line(pem, index), line(key.export({ type: "pkcs8", format: "pem" }), index)],
    };
  });
  return { state: stdout, keys };
}

/**
 * Searches the other owner's state and hosts, and the exchanged files, for each private key of an owner. The same search
 * must find keys on the owner's own hosts, but none of a CA or the admin account.
 */
export async function searchForKeys(
  owner: Owner,
  other: Owner,
  files: readonly string[],
  findings: Findings,
) {
  const [{ keys }, { state }] = await Promise.all([keysOf(owner), keysOf(other)]);
  const found = (text: string) =>
    keys.filter(({ parts }) => parts.some((part) => text.includes(part))).map(({ name }) => name);
  const onHostsOf = async ({ hosts }: Owner) => {
    const patterns = keys.flatMap(({ parts }) => parts).join("\n");
    const script = `grep -rahoF -D skip -f - /var/lib /etc /root /home /tmp /opt 2>/dev/null <<'END' | sort -u\n${patterns}\nEND`;
    return found(Object.values(await onHosts(script, hosts)).join("\n"));
  };
  const exchanged = await Promise.all(files.map((file) => readFile(file, "utf8")));
  const own = await onHostsOf(owner);
  const foreign = [...(await onHostsOf(other)), ...found(state + exchanged.join())];
  const name = owner.stack.name;
  const otherName = other.stack.name;
  findings.note(
    `${keys.length} private keys of ${name}: ${own.length} on its hosts, ${foreign.length} in the state or on the hosts of ${otherName} or in ${files.length} exchanged files`,
  );
  findings.expect(own.length > 0, `the search finds no key of ${name} on its own hosts`);
  findings.expect(foreign.length === 0, `${otherName} has keys of ${name}: ${foreign}`);
  findings.expect(
    !own.some((key) => /-(chain|admin|agency-.*)$/.test(key)),
    `a host has a CA or admin key: ${own}`,
  );
}

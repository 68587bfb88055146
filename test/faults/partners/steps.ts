import { appendFileSync, writeFileSync } from "node:fs";
import { copyFile, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { fingerprintIn, firstDefinition, Owner, type OwnerName } from "../../../dev/lab/partners/owner.js";
import type { Operations } from "../../../src/actions/fabric/specs.js";
import { hasPrivateKey } from "../../../src/protocols/exchange.js";
import { run } from "../../../src/runtime/process.js";
import { resourcesOf } from "../../../src/state/resources.js";
import type { ConnectionProfile } from "../../../src/topology/fabric/plan/profile.js";
import { onHost } from "../../e2e/support/hosts.js";
import { documented } from "../../support/guides.js";
import { withExternalAddresses } from "../cluster.js";
import type { Findings } from "../result.js";
import { artifactDirectory } from "../test-environment.js";

/** Returns the file that has an owner's commands and their output. */
export const logOf = (name: OwnerName) => join(artifactDirectory, `${name}.log`);

/** Creates an owner's project. */
export async function createOwner(name: OwnerName): Promise<Owner> {
  const log = logOf(name);
  writeFileSync(log, "");
  const owner = new Owner(name, (line) => appendFileSync(log, `${line}\n`));
  await owner.create();
  return owner;
}

/** Runs a command of docs/guides/partners.md. @param replaced values for the words of the example */
export function fromGuide(
  owner: Pick<Owner, "run">,
  pattern: RegExp,
  replaced: Readonly<Record<string, string>> = {},
  ...more: string[]
) {
  return owner.run("consortium", ...documented("partners.md", pattern, replaced), ...more);
}

/** Runs a command that trusts a file, with the fingerprint that its dry run shows. */
export async function trusting(run: (...more: string[]) => Promise<string>): Promise<string> {
  return run(...fingerprintIn(await run("--dry-run")));
}

/**
 * Each owner runs the documented commands, and no others. The insurer's first `pulumi up` has run.
 * @returns the output of `channel accept`
 */
export async function inviteInsurer(
  bank: Pick<Owner, "folder" | "run" | "up">,
  insurer: Owner,
): Promise<string> {
  const exported = await fromGuide(insurer, /^org export Insurer --stack/);
  await insurer.send("Insurer.json", bank);
  await fromGuide(bank, /^org import Insurer.json --channel/, {}, ...fingerprintIn(exported));
  await bank.up();
  const invited = await fromGuide(bank, /^channel invite trade Insurer/);
  const invitation = "trade.invitation.json";
  await copyFile(join(bank.folder, invitation), join(insurer.folder, invitation));
  return fromGuide(insurer, /^channel accept trade/, {}, ...fingerprintIn(invited));
}

/** Invites the insurer, whose peer then joins the channel and runs its chaincode. */
export async function admitInsurer({
  bank,
  insurer,
  findings,
}: {
  bank: Owner;
  insurer: Owner;
  findings: Findings;
}): Promise<void> {
  findings.expectOutput(
    await inviteInsurer(bank, insurer),
    "chaincode mycc: version 1.0, sequence 1, policy OutOf(1, 'BankMSP.peer'), init",
  );
  await insurer.set("channels.trade.chaincodes", { mycc: firstDefinition });
  await insurer.up();
}

/** The proposal's file in the examples. */
export const exampleProposal = "trade-5f0c2a7e91b3d846.pb";

/** Returns the file of the proposal that an update waits for. @throws Error unless it names these signers */
export function waitingProposal(output: string, signers: string): string {
  const file = new RegExp(`waits for ${signers} to sign (\\S+\\.pb)`).exec(output)?.[1];
  if (file === undefined) throw new Error(`the update does not wait for ${signers}:\n${output.slice(-2000)}`);
  return file;
}

/** Shows a proposal, and signs it with the digest that was shown. @returns what the signer saw */
export async function reviewAndSign(signer: Owner, file: string): Promise<string> {
  const shown = await fromGuide(signer, /^proposal show/, { [exampleProposal]: file });
  await fromGuide(
    signer,
    /^proposal sign/,
    { [exampleProposal]: file },
    "--digest",
    /^digest: (\w+)/m.exec(shown)?.[1] ?? "",
  );
  return shown;
}

/** Sends a proposal to another owner, who signs and submits it. @returns what the signer saw */
export async function signAndSubmit(from: Owner, file: string, signer: Owner): Promise<string> {
  const replaced = { [exampleProposal]: await from.send(file, signer) };
  const shown = await reviewAndSign(signer, replaced[exampleProposal]);
  await fromGuide(signer, /^proposal submit/, replaced, "--yes");
  return shown;
}

/** Returns the owners' networks as one, with the peers at the addresses that applications use. */
export async function mergedOperations(owners: readonly Owner[]): Promise<Operations> {
  const all: Operations[] = [];
  for (const owner of owners) {
    const { stdout } = await owner.attempt("pulumi", "stack", "output", "--json", "--show-secrets");
    const outputs = JSON.parse(stdout) as {
      operations: Operations;
      connectionProfiles: Record<string, ConnectionProfile>;
    };
    const peers = Object.values(outputs.connectionProfiles).flatMap((profile) =>
      Object.entries(profile.peers),
    );
    const addresses = Object.fromEntries(peers.map(([name, { url }]) => [name, new URL(url).host]));
    all.push(withExternalAddresses(outputs.operations, addresses));
  }
  const [first] = all;
  const channels = all.flatMap((one) => one.channels);
  if (!first || !channels[0]) throw new Error("no owner has a channel");
  const joined = {
    organizations: channels.flatMap((one) => one.organizations),
    peers: channels.flatMap((one) => one.peers ?? []),
  };
  return {
    ...first,
    organizations: all.flatMap((one) => one.organizations),
    channels: [{ ...channels[0], ...joined }],
  };
}

/** Runs `pulumi up` in each stack, twice in turn. @throws Error if it changes anything */
export async function expectNoChanges(owners: readonly Owner[], findings: Findings): Promise<void> {
  for (const owner of [...owners, ...owners]) {
    const output = await owner.up("--expect-no-changes");
    findings.expect(!output.includes("waits for"), `${owner.name} still waits for another owner`);
  }
  findings.rerun("0 changes in each stack, twice in turn");
}

/** Checks that each form of `pulumi destroy` fails before it deletes any resource. */
export async function expectDestroyRefused(owner: Owner, findings: Findings): Promise<void> {
  const urns = async () =>
    resourcesOf(JSON.parse((await owner.attempt("pulumi", "stack", "export")).stdout)).map(({ urn }) => urn);
  const before = await urns();
  for (const flags of [[], ["--exclude-protected"], ["--run-program"]]) {
    const { stdout } = await owner.attempt("pulumi", "destroy", "--yes", "--skip-preview", ...flags);
    findings.expectOutput(
      stdout,
      `run the command again with CONSORTIUM_ACCEPT=${owner.name}:partner-outage`,
    );
    const after = await urns();
    const deleted = before.filter((urn) => !after.includes(urn));
    findings.expect(deleted.length === 0, `destroy ${flags} has deleted ${deleted}`);
  }
}

/** Returns the private keys in a text, each as the part of its base64 form that encodes the secret. */
function keysIn(text: string): Set<string> {
  const bodies = text
    .replaceAll(/\\+n|\\+r/g, "\n")
    .matchAll(/PRIVATE KEY-----\s+([A-Za-z0-9+/=\s]{100,})-----END/g);
  return new Set(
    [...bodies].map(([, body = ""]) => {
      const der = Buffer.from(body, "base64");
      // In both SEC 1 and PKCS #8, the secret of a P-256 key follows the version. Other formats are compared whole.
      const at = der.indexOf(Buffer.from("0201010420", "hex"));
      return (at < 0 ? der : der.subarray(at, at + 37)).toString("hex");
    }),
  );
}

/** Returns the content of all files with a PEM private key on a host, including those in containers and volumes. */
export const keysOnHost = (host: string) =>
  onHost(
    host,
    "grep -rlaZ -e 'PRIVATE KEY-----' /opt /var/lib/consortium /var/lib/docker 2>/dev/null | xargs -0r grep -ah -A 8 'BEGIN.*PRIVATE KEY-----' | tr -d '\\000' || true",
  );

/** Returns an owner's decrypted state. */
export async function stateOf(owner: Owner): Promise<string> {
  return (await owner.attempt("pulumi", "stack", "export", "--show-secrets")).stdout;
}

/**
 * Checks that no owner has a key of another, and that no file in the projects has a key.
 * @param holdings by owner: the text of its state and of its machines' key files, by place
 */
export async function scanForKeys(
  holdings: Readonly<Record<string, Readonly<Record<string, string>>>>,
  owners: readonly Owner[],
  findings: Findings,
): Promise<void> {
  // The images have Fabric's sample MSP, whose key is public.
  const sample = keysIn(
    await run([
      "sh",
      "-c",
      `grep -ah -A 8 'BEGIN.*PRIVATE KEY-----' "$0"`,
      join(artifactDirectory, "..", "images", "fabric-tools.tar"),
    ]),
  );
  const places = Object.entries(holdings).flatMap(([owner, texts]) =>
    Object.entries(texts).map(([location, text]) => ({
      owner,
      location,
      keys: [...keysIn(text)].filter((key) => !sample.has(key)),
    })),
  );
  for (const { owner, location, keys } of places) {
    findings.expect(
      keys.length > 0,
      `the scan found no key of ${owner} in ${location}, so it proves nothing`,
    );
    for (const other of places.filter((one) => one.owner !== owner))
      findings.expect(
        !other.keys.some((key) => keys.includes(key)),
        `${other.location} has a key from ${location}`,
      );
  }
  let files = 0;
  for (const { folder } of owners)
    for (const entry of await readdir(folder, { recursive: true, withFileTypes: true })) {
      if (!entry.isFile()) continue;
      files++;
      const path = join(entry.parentPath, entry.name);
      findings.expect(!hasPrivateKey(await readFile(path, "latin1")), `${path} has a private key`);
    }
  findings.note(
    `keys: ${places.map(({ location, keys }) => `${keys.length} in ${location}`).join(", ")}; ${files} project files searched`,
  );
}

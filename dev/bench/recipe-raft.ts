import { randomBytes } from "node:crypto";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import type { GenesisSpec } from "../../src/actions/fabric/specs.js";
import { anchorUpdate, genesisBlock, signedUpdate } from "../../src/protocols/fabric/blocks/index.js";
import { appliedJson } from "../../src/state/applied.js";
import type { StateResource } from "../../src/state/resources.js";
import { nameIn, revealSecrets } from "../../src/state/resources.js";
import type { Plan } from "../../src/topology/plan/model/plan.js";

/**
 * Writes the additional files for Raft: the channel's genesis block `admin/channel.block`, each organisation's
 * `admin/<MSP id>.anchors.tx`, and the certificate for the orderers' admin ports in `operator/`.
 */
export async function writeRaft(
  folder: string,
  resources: readonly StateResource[],
  { networks: { fabric } }: Plan,
): Promise<void> {
  const [channel] = fabric?.channels ?? [];
  const [owner] = fabric?.ordering.organizations ?? [];
  if (!fabric || !channel || !owner) throw new Error("the stack has no channel on Raft");
  const output = (name: string, key: string): string => {
    const found = resources.find(({ urn }) => nameIn(urn) === name)?.outputs;
    return z.string().parse((revealSecrets(found) as Readonly<Record<string, unknown>> | undefined)?.[key]);
  };
  // The stack's own block has the anchor peers, which a script usually sets with an update.
  const { genesis } = JSON.parse(appliedJson(output(`${channel.name}-genesis`, "applied"))) as GenesisSpec;
  const block = genesisBlock(genesis, { timestamp: new Date(), nonce: randomBytes(24) });
  await writeFile(join(folder, "admin", "channel.block"), block);
  for (const { mspId, anchors } of fabric.organizations.filter(({ name }) =>
    channel.organizations.includes(name),
  )) {
    const update = anchorUpdate(block, mspId, anchors);
    const file = join(folder, "admin", `${mspId}.anchors.tx`);
    if (update) await writeFile(file, signedUpdate(update, [], { timestamp: new Date() }));
  }
  const operator = join(folder, "operator");
  await mkdir(operator, { mode: 0o700 });
  await writeFile(join(operator, "cert.pem"), output(`${owner.name}-operator-cert`, "certPem"));
  await writeFile(join(operator, "key.pem"), output(`${owner.name}-operator-key`, "privateKeyPem"), {
    mode: 0o600,
  });
}

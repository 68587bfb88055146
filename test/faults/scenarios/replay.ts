/** A revoked key reads nothing from a peer that is still replaying the blocks before its revocation. */

import { setTimeout as sleep } from "node:timers/promises";
import type { Operations } from "../../../src/actions/fabric/specs.js";
import { serverOf } from "../../../src/actions/gates/member.js";
import { onHost } from "../../e2e/support/hosts.js";
import { withAccepted } from "../../support/accepted.js";
import { type Edit, organizationOf } from "../edits.js";
import { admitInsurer, createOwner, expectNoChanges, mergedOperations } from "../partners/steps.js";
import { addNotes, writeNote } from "../private-notes.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { returnToSnapshot, startWithDocker, takeSnapshot } from "../snapshots.js";
import { readingWith } from "../stolen-key.js";
import { summaryText } from "../test-environment.js";
import { underLoad } from "../under-load.js";

const peer = "foo27.org5.example.com";

/** Adds Eve, and a second channel with these peers of Org5. */
const withAudit =
  (...peers: string[]): Edit =>
  (config) => {
    organizationOf(config, "Org5").users = ["User1", "Eve"];
    const audit = { organizations: ["Org1", "Org5"], peers: { Org5: peers } };
    Object.assign(config["consortium:fabric"].channels ?? {}, { audit });
  };

/** Expects that the revoked key reads nothing from the peer while `work` runs. */
async function expectNothingRead(
  { findings }: ScenarioContext,
  stolen: Operations,
  { during, ...reader }: { readonly during: string } & Partial<Parameters<typeof readingWith>[1]>,
  work: () => Promise<unknown>,
): Promise<void> {
  const { tried, blocks } = await readingWith(
    stolen,
    { user: "Eve", peer, channel: "mychannel", ...reader },
    work,
  );
  findings.note(`${during}: the revoked key read ${blocks} blocks in ${tried} attempts`);
  findings.expect(tried > 0 && blocks === 0, `${during}: the revoked key was not kept out`);
}

/** The peer must have started twice, and have fetched the note before it listened for clients. */
async function expectFetchedWhileClosed({ testEnv, findings }: ScenarioContext): Promise<void> {
  const log = await testEnv.withContext(async ({ plan, runtime }) => {
    const service = await testEnv.service(peer);
    const handle = await runtime.to({ ...service, server: serverOf(plan, service) });
    return handle.searchLog(" ");
  });
  const [, whileClosed = "", afterwards] = log.split("Starting peer:");
  findings.expect(afterwards !== undefined, "the peer has not started twice");
  findings.expectOutput(whileClosed, "1 from other peers");
}

/** Runs `work` while the peer's server reaches no orderer. */
async function withoutOrderers({ testEnv }: ScenarioContext, work: () => Promise<unknown>): Promise<void> {
  const { server } = await testEnv.service(peer);
  const rule = "OUTPUT -p tcp --dport 7050 -j DROP";
  await onHost(server, `iptables -I ${rule}`);
  await work().finally(() => onHost(server, `iptables -D ${rule}`));
}

async function startOnOlderData(stage: ScenarioContext, stolen: Operations): Promise<void> {
  const { testEnv, findings } = stage;
  const service = await testEnv.service(peer);
  await returnToSnapshot([service]);
  await expectNothingRead(stage, stolen, { during: "Docker starts older data" }, async () => {
    await startWithDocker([service]);
    await testEnv.waitUntilHealthy();
  });
  await expectFetchedWhileClosed(stage);
  await withoutOrderers(stage, async () => {
    const since = Math.floor(Date.now() / 1000);
    await onHost(service.server, `docker restart ${service.container}`);
    await sleep(20_000);
    const log = await onHost(service.server, `docker logs --since ${since} ${service.container} 2>&1`);
    findings.expectOutput(log, "no orderer of mychannel has delivered its revocations");
    findings.expect(
      log.split("Started peer with").length === 2,
      "without orderers, the peer did not start once",
    );
  });
}

async function run(stage: ScenarioContext): Promise<void> {
  const { testEnv, findings } = stage;
  const { stack } = testEnv;
  await testEnv.configurePermanently(withAudit("bar"));
  await addNotes(testEnv);
  const stolen = await testEnv.operations();
  if (!testEnv.onCluster) await takeSnapshot([await testEnv.service(peer)]);
  await writeNote(testEnv);
  await underLoad("peer-replays", stage, async () => {
    await stack.consortium("certs", "revoke", "Eve@org5.example.com", "--yes");
    await testEnv.up();
  });
  const rebuild = () => stack.consortium("recover", "node", peer, "--with-data", "--yes");
  if (!testEnv.onCluster) {
    await startOnOlderData(stage, stolen);
    const open = await readingWith(stolen, { user: "Eve", peer, channel: "mychannel" }, () =>
      withAccepted(stack.name, ["revoked-keys"], rebuild),
    );
    findings.note(
      `with the risk accepted, it read ${open.blocks} blocks and ${open.privateWrites} private writes`,
    );
    findings.expect(open.blocks > 0, "the test cannot read from a replaying peer");
  }

  await expectNothingRead(stage, stolen, { during: "a rebuild" }, rebuild);
  await expectFetchedWhileClosed(stage);

  const { revoked } = (await testEnv.plan()).networks.fabric ?? {};
  await testEnv.configurePermanently((config) => {
    withAudit("bar", "foo27")(config);
    Object.assign(config["consortium:fabric"], { revoked });
  });
  await underLoad("peer-replays-joined", stage, () =>
    expectNothingRead(stage, stolen, { during: "a second channel", channel: "audit" }, () => testEnv.up()),
  );
  await stack.consortium("status");
  findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
}

export const peerReplays: Scenario = {
  name: "peer-replays",
  title:
    "after a revocation, Docker starts a peer on older data, the peer is rebuilt, and it joins a second channel",
  holds:
    "the revoked key reads no block, unless that risk is accepted; the peer fetches its private data first, and starts without orderers if it lacks nothing",
  starts: "network",
  testEnv: "drills",
  run,
};

export const podReplays: Scenario = {
  name: "pod-replays",
  title: "after a revocation, a peer's pod is rebuilt, and it joins a second channel",
  holds: "the revoked key reads no block, and the peer fetches its private data first",
  starts: "network",
  testEnv: "kubernetesRaft",
  run,
};

export const partnerReplays: Scenario = {
  name: "partner-replays",
  title:
    "the owner of the orderers revokes a key; Docker starts another owner's only peer on older data, and that peer is rebuilt",
  holds: "the revoked key reads no block from it",
  starts: "nothing",
  testEnv: "partners",
  async run(stage) {
    const { findings } = stage;
    const bank = await createOwner("bank");
    const insurer = await createOwner("insurer");
    await Promise.all([bank.up(), insurer.up()]);
    await admitInsurer({ bank, insurer, findings });
    const stolen = await mergedOperations([bank, insurer]);
    const name = "peer0.insurer.example.com";
    const service = { name, server: "n2", container: `insurer-${name}` };
    const reader = { user: "User1", peer: name, channel: "trade" };
    const before = await readingWith(stolen, reader, () => sleep(2000));
    findings.expect(before.blocks > 0, "the key cannot read before its revocation");
    await takeSnapshot([service]);
    await bank.run("consortium", "certs", "revoke", "User1@bank.example.com", "--yes");
    await bank.up();

    await returnToSnapshot([service]);
    await expectNothingRead(stage, stolen, { during: "Docker starts older data", ...reader }, async () => {
      await startWithDocker([service]);
      await sleep(20_000);
    });
    const starts = `docker logs --since "$(docker inspect -f '{{.State.StartedAt}}' ${service.container})" ${service.container} 2>&1 | grep -c 'Started peer with'`;
    findings.expect(Number(await onHost("n2", starts)) === 2, "the peer has not started twice");
    await expectNothingRead(stage, stolen, { during: "a rebuild", ...reader }, async () => {
      await onHost(
        "n2",
        `docker rm -fv ${service.container} && docker volume rm $(docker volume ls -q -f name=${service.container})`,
      );
      await insurer.run("consortium", "recover", "node", name, "--yes");
    });
    findings.expect(Number(await onHost("n2", starts)) === 2, "the rebuilt peer has not started twice");
    await expectNoChanges([bank, insurer], findings);
    for (const owner of [insurer, bank]) await owner.destroy();
  },
};

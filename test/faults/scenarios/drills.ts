/** Repairs and changes that must look at the network, and need no more of it than they change. */

import { healFaults, injectFault } from "../../../dev/lab/faults/index.js";
import { onHost } from "../../e2e/support/hosts.js";
import { retryUntil } from "../../support/load/load.js";
import { withMycc } from "../edits.js";
import { type Episode, episodeScenario } from "../episodes.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { fromBinary, neverRegistering } from "../source.js";

const bar = "bar.org5.example.com";

const expectStatus = ({ testEnv }: ScenarioContext, words: string) =>
  retryUntil(Date.now() + 60_000, async () => {
    const { stdout } = await testEnv.stack.tryConsortium("status");
    if (!stdout.includes(words)) throw new Error(`status lacks "${words}": ${stdout.slice(-2000)}`);
  });

const pruned: Episode = {
  title: "a cleanup job deletes a stopped orderer with its image, while a server without an orderer is off",
  interrupts: true,
  async run(stage) {
    const { testEnv, findings } = stage;
    const { stack, lab } = testEnv;
    const orderer = "orderer0.example.com";
    const { stderr } = await stack.tryConsortium("service", "stop", orderer, "--yes");
    findings.expectOutput(stderr, "label!=consortium.stack");
    await onHost("s1", "docker system prune -af --volumes --filter label!=consortium.stack");
    findings.expectOutput(await onHost("s1", "docker ps -a; docker volume ls"), `${orderer}-ledger`);
    await injectFault(lab, "stop", ["s4"], {});
    await onHost("s1", "docker system prune -af --volumes");
    await expectStatus(stage, `recover node ${orderer}`);
    await stack.consortium("recover", "node", orderer, "--yes");
    await expectStatus(stage, '"active": 3');
    await healFaults(lab, ["s4"]);
    await testEnv.up();
  },
};

const lastCopy: Episode = {
  title: "the only peer of an organisation is to be rebuilt",
  async run({ testEnv: { stack }, findings }) {
    const { stderr } = await stack.tryConsortium(
      "recover",
      "node",
      "peer0.org1.example.com",
      "--with-data",
      "--yes",
    );
    findings.expectOutput(stderr, "_implicit_org_Org1MSP");
    findings.expectOutput(stderr, "--accept data-loss");
  },
};

const wrongClock: Episode = {
  title: "keys are rotated from a machine whose clock is an hour ahead of the servers'",
  interrupts: true,
  async run({ testEnv, findings }) {
    await testEnv.stack.consortium("certs", "rotate", "foo27.org5.example.com", "--yes");
    await injectFault(testEnv.lab, "clock", testEnv.hosts, { offsetSeconds: -3600 });
    const output = await testEnv.pulumiError("up", "--skip-preview");
    findings.expectOutput(output, "this machine's clock is");
    findings.expect(!/ (created|updated|replaced) \(/.test(output), "the update has issued something");
    await healFaults(testEnv.lab, testEnv.hosts);
    await testEnv.up();
  },
};

const revokedReturns: Episode = {
  title: "a peer is revoked while its server is off, and then starts with the revoked key",
  interrupts: true,
  async run(stage) {
    const { testEnv, findings } = stage;
    await injectFault(testEnv.lab, "stop", ["s4"], {});
    await testEnv.stack.consortium("certs", "revoke", bar, "--yes");
    findings.expectOutput(await testEnv.pulumiError("up", "--skip-preview"), `has the revocations of ${bar}`);
    await healFaults(testEnv.lab, ["s4"]);
    await expectStatus(stage, "it runs with a revoked certificate");
    await testEnv.up();
  },
};

export const localRepairs: Scenario = episodeScenario(
  {
    name: "local-repairs",
    title:
      "a prune while another server is off, the last copy of private data, a wrong clock, and a revoked peer that returns",
    holds: "one command repairs each fault, or is refused before it changes anything",
    testEnv: "drills",
  },
  [lastCopy, pruned, wrongClock, revokedReturns],
);

/** Deploys a faulty chaincode, and then the previous one. */
const failedRelease = (title: string, changes: () => Promise<object>, words: string): Episode => ({
  title,
  async run({ testEnv, findings }) {
    await testEnv.configure(withMycc(await changes()));
    findings.expectOutput(await testEnv.pulumiError("up", "--skip-preview"), words);
    await testEnv.stack.consortium("chaincode", "invoke", "mycc", "invoke", "A", "B", "1", "--org=Org5");
    await testEnv.configure();
    await testEnv.up();
  },
});

const onServer = { server: "s2" };

export const releaseFailed: Scenario = episodeScenario(
  {
    name: "release-failed",
    title: "a new build of a chaincode never registers, and another fails its check",
    holds: "the update fails, and the previous build keeps serving",
    testEnv: "small",
  },
  [
    failedRelease(
      "a build that never registers",
      () => neverRegistering(onServer),
      "this build was not approved",
    ),
    failedRelease(
      "a build that fails its check",
      async () => ({ ...fromBinary("checked", onServer), check: { function: "query", args: ["nobody"] } }),
      "is approved again",
    ),
  ],
);

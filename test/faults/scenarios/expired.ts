import { setTimeout as pause } from "node:timers/promises";
import { serverOf } from "../../../src/actions/gates/member.js";
import { deletePodAndWait, findPod } from "../../../src/runtime/kubernetes/pods.js";
import { isPod } from "../../../src/runtime/pod.js";
import type { EnvironmentName } from "../environments.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText, type TestEnvironment } from "../test-environment.js";
import { underLoad } from "../under-load.js";

type Listed = readonly {
  readonly name: string;
  readonly issuer: string;
  readonly notAfter: string;
  readonly status: string;
}[];

/** Creates the network with short-lived certificates. @returns when the first and the last of them expire */
async function deployWithShortCertificates(
  testEnv: TestEnvironment,
  duration: string,
): Promise<{ readonly first: number; readonly last: number }> {
  await testEnv.configure((config) => {
    config["consortium:fabric"].certificates = { duration };
  });
  await testEnv.up();
  const listed = await testEnv.stack.consortium<Listed>("certs", "list");
  const ends = listed
    .filter(({ name, issuer }) => name !== issuer)
    .map(({ notAfter }) => Date.parse(notAfter));
  const first = Math.min(...ends);
  const last = Math.max(...ends);
  if (last - first > 120_000) throw new Error(`a certificate is valid for longer than ${duration}`);
  return { first, last };
}

const sleepUntil = (time: number) => pause(Math.max(0, time - Date.now()));

/** Restarts the last member of each quorum. With an expired identity, an orderer or peer enters a crash loop. */
async function restartOneOfEach(testEnv: TestEnvironment): Promise<void> {
  const plan = await testEnv.plan();
  for (const service of plan.quorums.flatMap(({ members }) => members.slice(1).slice(-1))) {
    const server = serverOf(plan, service);
    if (!isPod(server)) await testEnv.kill(service);
    else {
      const { pod } = await findPod(server);
      if (pod) await deletePodAndWait(server, pod);
    }
  }
}

async function renew({ testEnv, findings }: ScenarioContext): Promise<void> {
  await testEnv.configure();
  const begun = Date.now();
  await testEnv.up("--skip-preview=false");
  findings.note(`one pulumi up, with its preview: ${Math.round((Date.now() - begun) / 1000)} s`);
  await testEnv.stack.consortium("status");
  const rerun = summaryText((await testEnv.up("--expect-no-changes")).text);
  findings.rerun(rerun);
}

/** @param duration the certificates' validity, which must cover the first `pulumi up` and a short period of load */
function expired(name: string, on: EnvironmentName, duration: string): Scenario {
  return {
    name,
    title: "all leaf certificates expire under load, and one member of each quorum restarts",
    holds: "one pulumi up restores the network; nothing is lost",
    starts: "nothing",
    testEnv: on,
    async run(stage) {
      const { testEnv, findings } = stage;
      const { first, last } = await deployWithShortCertificates(testEnv, duration);
      await sleepUntil(first - 30_000);
      await underLoad(name, stage, async (load) => {
        await sleepUntil(last + 2000);
        await restartOneOfEach(testEnv);
        findings.expectOutput((await testEnv.stack.tryConsortium("status")).stdout, "run pulumi up to renew");
        await load.interrupt(() => renew(stage));
      });
    },
  };
}

export const kafkaExpired = expired("kafka-expired", "kafkaTls", "7m");
export const podsExpired = expired("pods-expired", "kubernetes", "5m");

export const expiredWithLostDisk: Scenario = {
  name: "expired-with-lost-disk",
  title: "all leaf certificates expire, and an orderer loses its disk",
  holds: "replace restores the network; nothing is lost",
  starts: "nothing",
  testEnv: "raftKept",
  async run(stage) {
    const { testEnv } = stage;
    const { last } = await deployWithShortCertificates(testEnv, "4m");
    await underLoad("expired-with-lost-disk", stage, (load) =>
      load.interrupt(async () => {
        await sleepUntil(last + 2000);
        await testEnv.loseDisk("orderer1.example.com");
        await testEnv.configure();
        await testEnv.stack.consortium(
          "recover",
          "node",
          "orderer1.example.com",
          "--accept=pending-changes",
          "--yes",
        );
      }),
    );
  },
};

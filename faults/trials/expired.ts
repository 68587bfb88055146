import { setTimeout as pause } from "node:timers/promises";
import { endPod, findPod } from "../../hosts/kubernetes/pods.js";
import { isPod } from "../../hosts/pod.js";
import { serverOf } from "../../steps/gates/member.js";
import { type Bed, summaryText } from "../bed.js";
import type { BedName } from "../beds.js";
import type { Stage, Trial } from "../trial.js";
import { underLoad } from "../under-load.js";

type Listed = readonly {
  readonly name: string;
  readonly issuer: string;
  readonly notAfter: string;
  readonly status: string;
}[];

/** Creates the network with short-lived certificates. @returns when the first and the last of them expire */
async function shortLived(
  bed: Bed,
  duration: string,
): Promise<{ readonly first: number; readonly last: number }> {
  await bed.nothing();
  await bed.configure((config) => {
    config["consortium:fabric"].certificates = { duration };
  });
  await bed.up();
  const listed = await bed.stack.consortium<Listed>("certs", "list");
  const ends = listed
    .filter(({ name, issuer }) => name !== issuer)
    .map(({ notAfter }) => Date.parse(notAfter));
  const [first, last] = [Math.min(...ends), Math.max(...ends)];
  if (last - first > 120_000) throw new Error(`a certificate is valid for longer than ${duration}`);
  return { first, last };
}

const until = (time: number) => pause(Math.max(0, time - Date.now()));

/** Restarts the last member of each quorum. With an expired identity, an orderer or peer enters a crash loop. */
async function restartOneOfEach(bed: Bed): Promise<void> {
  const plan = await bed.plan();
  for (const service of plan.quorums.flatMap(({ members }) => members.slice(1).slice(-1))) {
    const server = serverOf(plan, service);
    if (!isPod(server)) await bed.kill(service);
    else {
      const { pod } = await findPod(server);
      if (pod) await endPod(server, pod);
    }
  }
}

async function renew({ bed, findings }: Stage, ...flags: string[]): Promise<void> {
  await bed.configure();
  const begun = Date.now();
  await bed.up("--skip-preview=false", ...flags);
  findings.note(`one pulumi up, with its preview: ${Math.round((Date.now() - begun) / 1000)} s`);
  await bed.stack.consortium("status");
  const rerun = summaryText((await bed.up("--expect-no-changes")).text);
  findings.rerun(rerun);
}

/** @param duration long enough for the first `pulumi up` and some load */
function expired(name: string, on: BedName, duration: string): Trial {
  return {
    name,
    title: "all leaf certificates expire under load, and one member of each quorum restarts",
    holds: "one pulumi up restores the network; nothing is lost",
    starts: "nothing",
    bed: on,
    async run(stage) {
      const { bed, findings } = stage;
      const { first, last } = await shortLived(bed, duration);
      await until(first - 30_000);
      await underLoad(name, stage, async (load) => {
        await until(last + 2000);
        await restartOneOfEach(bed);
        findings.expectSaid((await bed.stack.ask("status")).stdout, "pulumi up renews it");
        await load.interrupt(async () => {
          await renew(stage);
          return bed.operations();
        });
      });
    },
  };
}

export const raftExpired = expired("raft-expired", "raftKept", "4m");
export const kafkaExpired = expired("kafka-expired", "kafkaTls", "7m");
export const bftExpired = expired("bft-expired", "bft", "5m");
export const podsExpired = expired("pods-expired", "kubernetes", "5m");

export const expiredInHibernation: Trial = {
  name: "expired-in-hibernation",
  title: "all leaf certificates expire while the network is hibernated",
  holds: "wake --force and pulumi up --refresh restore the network; nothing is lost",
  starts: "nothing",
  bed: "raftKept",
  async run(stage) {
    const { bed } = stage;
    const { last } = await shortLived(bed, "4m");
    await underLoad("expired-in-hibernation", stage, (load) =>
      load.interrupt(async () => {
        await bed.stack.consortium("hibernate", "--yes");
        await until(last + 2000);
        await bed.stack.ask("wake", "--force");
        await renew(stage, "--refresh");
        return bed.operations();
      }),
    );
  },
};

export const expiredWithLostDisk: Trial = {
  name: "expired-with-lost-disk",
  title: "all leaf certificates expire, and an orderer loses its disk",
  holds: "replace restores the network; nothing is lost",
  starts: "nothing",
  bed: "raftKept",
  async run(stage) {
    const { bed } = stage;
    const { last } = await shortLived(bed, "4m");
    await underLoad("expired-with-lost-disk", stage, (load) =>
      load.interrupt(async () => {
        await until(last + 2000);
        await bed.loseDisk("orderer1.example.com");
        await bed.configure();
        await bed.stack.consortium("replace", "orderer1.example.com", "--yes");
        return bed.operations();
      }),
    );
  },
};

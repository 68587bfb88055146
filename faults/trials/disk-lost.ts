import { downHosts } from "../../lab/down.js";
import { up as labUp } from "../../lab/hosts.js";
import type { ReplaceReport } from "../../ops/replace.js";
import { applied } from "../changes.js";
import { organizationOf } from "../edits.js";
import { inEpisodes } from "../episodes.js";
import type { Trial } from "../trial.js";
import { underLoad } from "../under-load.js";

/** Every orderer loses its container and volume, so the leader is included. */
export const raftDisksLost: Trial = {
  name: "raft-disks-lost",
  title: "each Raft orderer in turn loses its disk under load and is replaced",
  holds: "up refuses to start it with an empty volume and recommends the replace command; nothing is lost",
  starts: "network",
  bed: "raft",
  async run(stage) {
    const { bed, findings } = stage;
    const orderers = (await bed.plan()).services.filter(({ role }) => role === "orderer");
    await underLoad("raft-disks-lost", stage, async (load) => {
      const took: string[] = [];
      for (const [index, { name }] of orderers.entries()) {
        await bed.loseDisk(name);
        if (index === 0)
          findings.expectSaid(
            await bed.refusal("up", "--skip-preview", "--refresh"),
            `./consortium replace ${name}`,
          );
        const begun = Date.now();
        const { done } = await bed.stack.consortium<ReplaceReport>("replace", name, "--yes");
        findings.expect(done, `${name} did not recover`);
        took.push(`${name} ${Math.round((Date.now() - begun) / 1000)} s`);
        await load.commits(2, 120);
      }
      findings.note(`replaced in: ${took.join(", ")}`);
    });
    findings.rerun(await bed.rerun());
  },
};

/** Without these two brokers, no partition has enough in-sync replicas to accept messages. */
export const brokerDisksLost: Trial = inEpisodes(
  {
    name: "broker-disks-lost",
    title: "two of four brokers lose their disks under load",
    holds: "up recommends the commands that rebuild them; nothing is lost",
    bed: "kafka",
  },
  [
    {
      title: "both are replaced",
      interrupts: true,
      async run({ bed, findings }) {
        const brokers = ["kafka1", "kafka2"];
        await Promise.all(brokers.map((name) => bed.loseDisk(name)));
        const refusal = await bed.refusal("up", "--skip-preview", "--refresh");
        for (const name of brokers) {
          findings.expectSaid(refusal, `./consortium replace ${name}`);
          await bed.stack.consortium("replace", name, "--yes");
        }
      },
    },
  ],
);

/** Uses the last orderer in the planned order: the other orderers' gates must not wait for it. */
export const raftMachineLost: Trial = inEpisodes(
  {
    name: "raft-machine-lost",
    title: "a Raft orderer's machine is lost permanently under load, and a new machine replaces it",
    holds: "`./consortium forget` and `replace` restore the orderer; nothing is lost",
    bed: "raft",
  },
  [
    applied({
      title: "the peer on that machine is removed from the stack",
      edit(config) {
        organizationOf(config, "Org5").peers = { bar: "s4" };
      },
    }),
    {
      title: "a new machine takes over",
      interrupts: true,
      async run({ bed, findings }) {
        await downHosts(bed.lab, ["s3"], findings.say);
        await labUp(bed.lab, { names: bed.hosts, disk: undefined, promise: undefined, say: findings.say });
        await bed.stack.consortium("forget", "s3", "--yes");
        findings.expectSaid(
          await bed.refusal("up", "--skip-preview"),
          "./consortium replace orderer2.example.com",
        );
        await bed.stack.consortium("replace", "orderer2.example.com", "--yes");
      },
    },
  ],
);

import { injectFault } from "../../../dev/lab/faults/index.js";
import { onHosts } from "../../e2e/support/hosts.js";
import { type Episode, runEpisodes } from "../episodes.js";
import type { Scenario } from "../scenario.js";

const episodes: readonly Episode[] = [
  {
    title: "all servers restart",
    interrupts: true,
    async run({ testEnv }) {
      await injectFault(testEnv.lab, "reboot", testEnv.hosts, {});
      await testEnv.waitUntilHealthy();
    },
  },
  {
    title: "the containers of the first and the last orderer are removed manually",
    interrupts: true,
    async run({ testEnv }) {
      await onHosts("docker ps -q --filter label=consortium.role=orderer | xargs docker rm -fv", [
        "s1",
        "s3",
      ]);
      await testEnv.up("--refresh");
    },
  },
  {
    title: "all containers are removed manually",
    interrupts: true,
    async run({ testEnv }) {
      await onHosts("docker ps -aq | xargs docker rm -fv", testEnv.hosts);
      await testEnv.up("--refresh");
    },
  },
  {
    title: "the network is destroyed with its data retained, then recreated",
    interrupts: true,
    async run({ testEnv, findings }) {
      await testEnv.destroyUnprotected();
      const left = Object.keys(await testEnv.containers());
      findings.expect(left.length === 0, `remaining containers: ${left.join(", ")}`);
      await testEnv.up();
    },
  },
];

export const persistence: Scenario = {
  name: "persistence",
  title: "a network with `data: keep` is restarted, loses its containers and is destroyed under load",
  holds: "nothing is lost until `npx consortium network purge`, which leaves nothing",
  starts: "nothing",
  testEnv: "couchdb",
  async run(stage) {
    const { testEnv, findings } = stage;
    await testEnv.configurePermanently((config) => {
      config["consortium:data"] = "keep";
    });
    await testEnv.up();
    await runEpisodes("persistence", stage, episodes);
    await testEnv.reset();
    findings.note("purged: no container, volume, network or image is left");
  },
};

import { injectFault } from "../../../dev/lab/faults/index.js";
import { onHosts } from "../../e2e/support/hosts.js";
import { type Episode, runEpisodes } from "../episodes.js";
import type { Scenario } from "../scenario.js";

const peer = "bar.org5.example.com";

const episodes: readonly Episode[] = [
  {
    title: "a peer is stopped and started",
    async run({ testEnv }) {
      await testEnv.stack.consortium("service", "stop", peer, "--yes");
      await testEnv.stack.consortium("service", "start", peer);
    },
  },
  {
    title: "the network hibernates and wakes",
    interrupts: true,
    async run({ testEnv }) {
      await testEnv.stack.consortium("network", "hibernate", "--yes");
      await testEnv.stack.consortium("network", "wake");
    },
  },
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
    title: "a peer loses its ledger",
    interrupts: true,
    async run({ testEnv }) {
      await testEnv.loseDisk(peer);
      await testEnv.stack.consortium("recover", "node", peer, "--yes");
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

/** Covers the rows of docs/guides/persistence.md that are not specific to CouchDB. */
export const persistence: Scenario = {
  name: "persistence",
  title:
    "a network with `data: keep` is stopped, is restarted, loses its containers and is destroyed under load",
  holds: "nothing is lost until `npx consortium network purge`, which leaves nothing",
  starts: "nothing",
  testEnv: "couchdb",
  async run(stage) {
    const { testEnv, findings } = stage;
    await testEnv.reset();
    await testEnv.configurePermanently((config) => {
      config["consortium:data"] = "keep";
    });
    await testEnv.up();
    await runEpisodes("persistence", stage, episodes);
    await testEnv.reset();
    findings.note("purged: no container, volume, network or image is left");
  },
};

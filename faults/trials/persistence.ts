import { makeFault } from "../../lab/faults/index.js";
import { onHosts } from "../../test/e2e/support/hosts.js";
import { type Episode, runEpisodes } from "../episodes.js";
import type { Trial } from "../trial.js";

const peer = "bar.org5.example.com";

const episodes: readonly Episode[] = [
  {
    title: "a peer is stopped and started",
    async run({ bed }) {
      await bed.stack.consortium("stop", peer, "--yes");
      await bed.stack.consortium("start", peer);
    },
  },
  {
    title: "the network hibernates and wakes",
    interrupts: true,
    async run({ bed }) {
      await bed.stack.consortium("hibernate", "--yes");
      await bed.stack.consortium("wake");
    },
  },
  {
    title: "all servers restart",
    interrupts: true,
    async run({ bed }) {
      await makeFault(bed.lab, "reboot", bed.hosts, {});
      await bed.whole();
    },
  },
  {
    title: "the containers of the first and the last orderer are removed manually",
    interrupts: true,
    async run({ bed }) {
      await onHosts("docker ps -q --filter label=consortium.role=orderer | xargs docker rm -fv", [
        "s1",
        "s3",
      ]);
      await bed.up("--refresh");
    },
  },
  {
    title: "all containers are removed manually",
    interrupts: true,
    async run({ bed }) {
      await onHosts("docker ps -aq | xargs docker rm -fv", bed.hosts);
      await bed.up("--refresh");
    },
  },
  {
    title: "a peer loses its ledger",
    interrupts: true,
    async run({ bed }) {
      await bed.loseDisk(peer);
      await bed.stack.consortium("replace", peer, "--yes");
    },
  },
  {
    title: "the network is destroyed with its data retained, then recreated",
    interrupts: true,
    async run({ bed, findings }) {
      await bed.down();
      const left = Object.keys(await bed.containers());
      findings.expect(left.length === 0, `remaining containers: ${left.join(", ")}`);
      await bed.up();
    },
  },
];

/** Covers the rows of docs/guides/persistence.md that are not specific to CouchDB. */
export const persistence: Trial = {
  name: "persistence",
  title:
    "a network with `data: keep` is stopped, is restarted, loses its containers and is destroyed under load",
  holds: "nothing is lost until `./consortium purge`, which leaves nothing",
  starts: "nothing",
  bed: "couchdb",
  async run(stage) {
    const { bed, findings } = stage;
    await bed.nothing();
    await bed.change((config) => {
      config["consortium:data"] = "keep";
    });
    await bed.up();
    await runEpisodes("persistence", stage, episodes);
    await bed.nothing();
    findings.note("purged: no container, volume, network or image is left");
  },
};

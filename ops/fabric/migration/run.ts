import { Deadline, until } from "../../../steps/fabric/wait.js";
import { tlsExpiry } from "../../../steps/gates/client-port.js";
import { gateMember, serverOf } from "../../../steps/gates/member.js";
import { stateChange } from "../../../topology/fabric/migration/changes.js";
import type { Phase } from "../../../topology/fabric/migration/phases.js";
import { highest } from "../../../topology/quorum/heights.js";
import type { Heights } from "../../../topology/quorum/rules.js";
import { wavesOf } from "../../../topology/waves.js";
import { heightsNow } from "../../hibernation.js";
import { roll } from "../../roll.js";
import { containersNow, runs } from "../../site.js";
import { changeChannels, channelObstacles } from "./channels.js";
import { consensusChange } from "./consenters.js";
import { copyScript, lackOfRoom, removeScript, restoreScript, roomScript } from "./copies.js";
import { channelsOf, consensusTypes, type Migration, ordererHeights } from "./migration.js";
import { startAfter, startAsBefore, stopOrdering, withVolumes } from "./power.js";

/** Timeout for peers to receive the blocks of the migration. */
const deliverSeconds = 300;

/** The implementation of each phase. Every phase can be repeated after an interruption. */
export const work: Readonly<Record<Phase, (migration: Migration) => Promise<void>>> = {
  async maintenance(migration) {
    const edit = (present: Parameters<typeof stateChange>[0]) => stateChange(present, "maintenance");
    await changeChannels(migration, await channelsOf(migration), edit, {
      type: consensusTypes(migration).before,
      state: "maintenance",
    });
  },

  async copy(migration) {
    // A broker that was killed recovers its log on startup.
    await startAsBefore(migration);
    const ended = await stopOrdering(migration);
    if (ended.length > 0)
      throw new Error(`${ended.join(", ")}: killed while stopping, so data may not be on disk. Run the command again`);
    const { site, network, way } = migration;
    await withVolumes(migration, "backing up the volumes", (volumes) =>
      copyScript({ stack: site.plan.stack, network, way, volumes }),
    );
  },

  start: startAsBefore,

  async type(migration) {
    const change = await consensusChange(migration);
    await changeChannels(migration, await channelsOf(migration), change, {
      type: consensusTypes(migration).after,
      state: "maintenance",
    });
  },

  async switch(migration) {
    await stopOrdering(migration);
    await startAfter(migration);
  },

  async try(migration) {
    const [first] = await channelsOf(migration);
    if (first !== undefined) await openAfter(migration, [first]);
  },

  async open(migration) {
    await openAfter(migration, await channelsOf(migration));
  },

  async deliver(migration) {
    const { site, target } = migration;
    const goal = [...(await ordererHeights(migration)).values()].reduce<Heights>(highest, {});
    const joined = target.networks.fabric.channels.flatMap(({ name, peers }) =>
      peers.map((peer) => ({ peer, channel: name })),
    );
    await until(new Deadline(deliverSeconds), "every peer to have the blocks of its channels", async () => {
      const heights = await heightsNow({ ...site, plan: target });
      const behind = joined.filter(
        ({ peer, channel }) => (heights[peer]?.[channel] ?? 0) < (goal[channel] ?? 0),
      );
      const names = behind.map(({ peer, channel }) => `${peer} in ${channel}`);
      return names.length === 0 ? { done: true } : { instead: `behind: ${names.join(", ")}` };
    });
  },

  async peers(migration) {
    const { site, target, say } = migration;
    const peers = target.services.filter(({ role }) => role === "peer");
    await roll(wavesOf(target, peers), { ...site, plan: target }, say, () => {});
  },

  async restore(migration) {
    await stopOrdering(migration);
    await withVolumes(migration, "restoring the backups", (volumes) =>
      restoreScript({ way: migration.way, volumes }),
    );
  },

  async reopen(migration) {
    await changeChannels(
      migration,
      await channelsOf(migration),
      (present) => stateChange(present, "normal"),
      { type: consensusTypes(migration).before, state: "normal" },
    );
  },
};

/** Removes the backups, which are not needed after the migration. */
export async function removeCopies(migration: Migration): Promise<void> {
  await withVolumes(migration, "removing the backups", (volumes) =>
    removeScript({ way: migration.way, volumes }),
  );
}

function openAfter(migration: Migration, channels: readonly string[]): Promise<void> {
  return changeChannels(migration, channels, (present) => stateChange(present, "normal"), {
    type: consensusTypes(migration).after,
    state: "normal",
  });
}

/** Returns the obstacles to starting a migration. */
export async function obstacles(migration: Migration): Promise<string[]> {
  const { site, target } = migration;
  const states = await containersNow(site.plan.services, site);
  const down = site.plan.services.filter(({ name }) => {
    const state = states.get(name);
    return !state || !runs(state);
  });
  if (down.length > 0) return [`not running: ${down.map(({ name }) => name).join(", ")}`];
  // `pulumi up` cannot renew certificates during a migration.
  const renewBeforeMs = target.networks.fabric.certificates.renewBeforeHours * 3_600_000;
  for (const orderer of site.plan.services.filter(({ role }) => role === "orderer")) {
    const member = gateMember(orderer, serverOf(site.plan, orderer));
    const expires = await tlsExpiry(await site.reach.to(member), member);
    if (expires.getTime() < Date.now() + renewBeforeMs)
      return [`the certificate of ${orderer.name} is due for renewal: run pulumi up first`];
  }
  const before = site.plan.networks.fabric?.ordering.endpoints ?? {};
  const moved = Object.entries(target.networks.fabric.ordering.endpoints)
    .filter(([name, { port }]) => before[name]?.port !== port)
    .map(
      ([name, { port }]) => `${name} would listen on port ${port}: set its current port in the stack file`,
    );
  const room = await withVolumes(migration, "checking free disk space", (volumes) => roomScript({ volumes }));
  const full = room.flatMap(([server, printed]) => lackOfRoom(server, printed) ?? []);
  const channels = await channelsOf(migration);
  const change = await consensusChange(migration);
  const lacks = await Promise.all(channels.map((channel) => channelObstacles(migration, channel, change)));
  return [...moved, ...full, ...lacks.flat()];
}

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { changed, onHost, setDaemonDefaults } from "../../test/e2e/support/hosts.js";
import { type Bed, recordFolder } from "../bed.js";
import type { Trial } from "../trial.js";

export const daemonDefaults: Trial = {
  name: "daemon-defaults",
  title: "a server's daemon.json sets default log options and ulimits",
  holds: "no container is replaced, with or without --refresh; a replacement gets the planned values",
  starts: "network",
  bed: "raft",
  async run({ bed, findings }) {
    const { name, server, container, limits } = await bed.service("orderer1.example.com");
    const restore = await setDaemonDefaults(server);
    try {
      await bed.whole();
      await recordOtherLimits(bed, container);
      const before = await bed.containers();
      await bed.up();
      const replaced = changed(before, await bed.containers());
      findings.expect(replaced.join() === name, `replaced: ${replaced.join(", ")}`);
      const actual = await onHost(server, `docker inspect --format '{{json .HostConfig}}' ${container}`);
      findings.expectSaid(actual, '{"compress":"true","max-file":"5","max-size":"50m"}');
      findings.expectSaid(actual, `"Name":"nofile","Hard":${limits.openFiles}`);
      await bed.up("--expect-no-changes");
      await bed.up("--refresh", "--expect-no-changes");
    } finally {
      await restore();
    }
  },
};

/** Edits the state as if a release with other log options and ulimits had created the container. */
async function recordOtherLimits(bed: Bed, container: string): Promise<void> {
  const older = {
    logOpts: { "max-file": "2" },
    ulimits: [{ name: "nofile", soft: 999, hard: 999 }],
    labels: [{ label: "consortium.spec", value: "older" }],
    // The official provider rejects an edited state that still has this.
    __pulumi_raw_state_delta: undefined,
  };
  const { stdout } = await bed.stack.silently("stack", "export", "--stack", bed.stack.name);
  const state: unknown = JSON.parse(stdout, (_, value) =>
    value?.name === container && value.logOpts ? { ...value, ...older } : value,
  );
  const file = join(recordFolder, "older-state.json");
  await writeFile(file, JSON.stringify(state));
  const { code, stderr } = await bed.stack.pulumi(
    "stack",
    "import",
    "--file",
    file,
    "--stack",
    bed.stack.name,
  );
  if (code !== 0) throw new Error(`pulumi stack import: ${stderr}`);
}

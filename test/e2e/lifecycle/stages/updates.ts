import { readFile, writeFile } from "node:fs/promises";
import { expect } from "vitest";
import { cachePath } from "../../../../src/runtime/checkout.js";
import { changedContainers, onHost } from "../../support/hosts.js";
import { peers, type Stage, type StageContext } from "../stage.js";

/** A broken image stops at the first peer. The next update repairs that peer, and changes the memory of all. */
export const rollingUpdate: Stage = {
  name: "rolling update",
  outage: "none",
  async run(context) {
    const { testEnv, stack } = context;
    const before = await testEnv.containers();
    await deployBrokenImage(context);
    await stack.configure((config) => {
      config["consortium:overrides"] = { ...config["consortium:overrides"], peer: { memory: "600MiB" } };
    });
    await testEnv.up();
    expect(changedContainers(before, await testEnv.containers())).toEqual(peers);
    // This peer also has an override of its own.
    const [{ HostConfig, Config }] = JSON.parse(
      await onHost("s1", `docker inspect ${stack.name}-peer0.org3.example.com`),
    );
    expect(HostConfig).toMatchObject({ CpuShares: 256, NanoCpus: 1_500_000_000, Memory: 629_145_600 });
    expect(Config.Env).toContain("GOGC=200");
  },
};

/** Exactly one peer goes down. Reverts the stack file, but runs no further update. */
async function deployBrokenImage({ testEnv, stack, mirror, findings }: StageContext): Promise<void> {
  const [before, stackFile] = await Promise.all([testEnv.containers(), readFile(stack.file)]);
  const digest = await mirror.publish("broken-peer:1", cachePath("images", "fabric-orderer.tar"));
  await stack.configure((config) => {
    const references = { "fabric-peer": `${mirror.address}/broken-peer@${digest}` };
    config["consortium:images"] = { ...config["consortium:images"], references };
  });
  const failure = await testEnv.pulumiError("up", "--yes", "--skip-preview");
  const replaced = changedContainers(before, await testEnv.containers());
  findings.expect(replaced.length === 1, `the image has reached ${replaced.length} peers: ${replaced}`);
  findings.expectOutput(failure, replaced[0] ?? "peer0");

  await writeFile(stack.file, stackFile);
}

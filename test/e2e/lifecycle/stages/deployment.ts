import { expect } from "vitest";
import { sha256 } from "../../../../src/protocols/formats/sha256.js";
import { onHost, onHosts } from "../../support/hosts.js";
import { callWithBundle } from "../../support/sdk.js";
import { type Stage, status } from "../stage.js";

export const deployment: Stage = {
  name: "first update",
  convergence: "always",
  async run({ stack, user, inventory, vault }) {
    const engines = await onHosts("docker info --format '{{.ServerVersion}} {{.DriverStatus}}'", [
      "s1",
      "s3",
    ]);
    expect(Number.parseInt(engines.s1 ?? "", 10)).toBeGreaterThanOrEqual(28);
    expect(engines.s1).toContain("io.containerd.snapshotter");
    expect(engines.s3).not.toContain("io.containerd.snapshotter");

    await stack.up("--suppress-outputs");
    expect(await vault.signedDuring(() => stack.up("--expect-no-changes"))).toEqual(
      Array(3).fill(sha256("consortium signer check")),
    );
    const led = { active: 3, size: 3, leader: expect.any(String) };
    expect((await status({ stack })).raft).toMatchObject({
      orderers: 3,
      channels: { mychannel: led, trade: led },
    });
    await stack.consortium("ledger", "verify", "--write", "--org", "Org1", "--user", "User1");

    // The client has only the SDK bundle, and its peer is behind NAT.
    const publicAddress = inventory.s2?.address;
    expect(await onHost("s2", "ip -4 address")).not.toContain(`inet ${publicAddress}/`);
    expect(await callWithBundle(stack)).toBe(`grpcs://${publicAddress}:7051`);

    // The preview after this stage shows that an upgrade of the package changes no resource.
    await user.shell("network", "npm install ../second.tgz");
    expect(await user.shell("network", "npx consortium --version")).toBe("99.0.0");
  },
};

import { expect, test, vi } from "vitest";
import * as discovery from "../../src/actions/fabric/probes/discovery.js";
import * as processes from "../../src/runtime/process.js";
import { shortName } from "./support/effects.js";
import { FakeStack } from "./support/stack.js";
import { stacks } from "./support/stacks.js";

/** Returns three organisations with the peers a, b and c. The default policy needs two of them. */
function threePeers(chaincode: object = {}): FakeStack {
  const organizations = Object.fromEntries(
    ["a", "b", "c"].map((one, index) => [
      one,
      { mspId: one, domain: `${one}.io`, peers: { [one]: `o${index + 1}` }, anchors: [one] },
    ]),
  );
  const trade = {
    organizations: ["a", "b", "c"],
    chaincodes: { cc: { image: "mycc", port: 9999, ...chaincode } },
  };
  const stack = new FakeStack({
    ...stacks.raft,
    fabric: { ...stacks.raft.fabric, organizations, channels: { trade } },
  });
  stack.outputs.operations = { organizations: [] };
  vi.spyOn(discovery, "waitForDiscovery").mockImplementation(async ({ restarted }) =>
    stack.effects.record(`discover ${shortName(restarted)}`),
  );
  return stack;
}

test("a stopped peer restarts first, and each peer is discovered before the next one restarts", async () => {
  const stack = threePeers();
  stack.nodes.get("c").status = "exited";
  expect(await stack.expectSuccess("service restart role:peer")).not.toContain(
    "channel trade is unavailable",
  );
  expect(stack.effects.all.join(", ")).toBe(
    "restart c, discover c, restart a, discover a, restart b, discover b",
  );
});

test("a peer is not restarted while the chaincode of another hangs", async () => {
  const stack = threePeers();
  stack.nodes.get("c").hasHungChaincode = true;
  await stack.expectRefusal("service restart a.a.io", "repair first: cc-trade-c.c.io");
  await stack.expectSuccess("service restart cc-trade-c.c.io --dry-run");
});

test.each(["service restart a.a.io", "service restart cc-trade-a.a.io"])(
  "%s is refused until the other peer is started",
  async (command) => {
    const stack = threePeers();
    stack.nodes.get("c").status = "exited";
    for (const option of [" --dry-run", ""])
      await stack.expectRefusal(`${command}${option}`, "npx consortium service start c.c.io");
    await stack.expectSuccess("service start c.c.io");
    await stack.expectSuccess(`${command} --dry-run`);
  },
);

test("a forced stop accepts the outage, after which the restart is allowed", async () => {
  const stack = threePeers();
  stack.nodes.get("c").status = "exited";
  await stack.expectRefusal("service stop a.a.io", "channel trade is unavailable without a.a.io");
  await stack.expectSuccess("service stop a.a.io --accept outage");
  await stack.expectSuccess("service restart a.a.io");
});

test.each(["service restart role:peer", "backup create"])(
  "%s stops no further peer after another one has failed",
  async (command) => {
    const stack = threePeers();
    stack.effects.before("discover a", () => Object.assign(stack.nodes.get("c"), { status: "exited" }));
    await stack.expectFailure(command, "the availability check failed, so b.b.io was not stopped");
    expect(stack.effects.matching(/^(stop|restart) b$/)).toEqual([]);
  },
);

test("a peer that is not discovered ends the restart", async () => {
  const stack = threePeers();
  stack.effects.fail("discover a");
  await stack.expectFailure("service restart role:peer", "cannot discover a");
  expect(stack.effects.all).toEqual(["restart a"]);
});

test.each(["service restart role:peer", "backup create"])(
  "%s announces an unavoidable outage, and proceeds",
  async (command) => {
    const stack = threePeers({ policy: "AND('a.peer','b.peer')" });
    const announced = (await stack.expectSuccess(command)).match(
      /(?<=warning: channel trade is unavailable without )\w/g,
    );
    expect(announced).toEqual(["a", "b"]);
  },
);

test.each([
  { services: "role:orderer", underLease: "stack export" },
  { services: "role:peer", underLease: "stack export --show-secrets" },
])(
  "a restart of $services reads the state once, and again under the lease",
  async ({ services, underLease }) => {
    const stack = threePeers();
    stack.store("consortium-dev", "pulumi:pulumi:Stack", stack.outputs);
    await stack.expectSuccess(`service restart ${services}`);
    const started = vi.mocked(processes.tryRun).mock.calls.map(([argv]) => argv.join(" "));
    expect(started).toEqual(
      ["stack export", underLease].map((one) => `pulumi ${one} --non-interactive --stack dev`),
    );
  },
);

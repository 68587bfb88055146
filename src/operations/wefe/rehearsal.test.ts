import { Duplex } from "node:stream";
import { expect, test } from "vitest";
import { planOf, wefeStack } from "../../../test/support/topology/wefe/stack.js";
import type { RehearsedNode } from "../command-hooks.js";
import { commandHooks } from "../networks.js";
import { wefeRehearsal } from "./rehearsal.js";

test("only the databases are started", async () => {
  const { plan } = await planOf(wefeStack());
  const context = { plan } as never;
  const rehearsals = await Promise.all(
    commandHooks.map(({ backup }) => backup.rehearsal?.({} as never, context)),
  );
  const started = plan.services.filter((one) => rehearsals.some((rehearsal) => rehearsal?.covers(one)));
  expect(
    started
      .filter(({ role }) => role !== "fisco-node")
      .map(({ name }) => name)
      .sort(),
  ).toEqual(["alpha-clickhouse", "alpha-mysql", "alpha-redis", "union-mongo"]);
});

test.each([
  { reply: "greeting", problems: [] },
  { reply: null, problems: ["its copy has exited with status 1. Its log ends with:\ncorrupt"] },
])("a database that replies $reply at its port in the container: $problems", async ({ reply, problems }) => {
  const states = [{ status: "running" }, { status: "exited", exitCode: 1 }];
  const dial = async (_: string, port: number) => {
    const socket: Duplex = new Duplex({
      read() {},
      write: () => void socket.push(port === 3306 ? reply : null),
    });
    return socket;
  };
  const node = {
    copy: { name: "alpha-mysql", ports: [{ port: 13_306, target: 3306 }] },
    service: { state: async () => states.shift(), lastLines: async () => "corrupt", dial },
    start: async () => {},
  };
  expect(await wefeRehearsal.check(node as unknown as RehearsedNode)).toEqual(problems);
});

import { lastLines } from "../../src/runtime/process.js";
import type { LabStack } from "../../test/e2e/support/stack.js";
import { type BenchEnvironment, loadImages } from "./environment.js";
import { recordResourceCount } from "./floor.js";
import type { ContenderOperations } from "./operation.js";

/** Returns the benchmark operations for consortium, which run Pulumi as a user would. */
export function consortium(target: BenchEnvironment): ContenderOperations {
  const { stack, node } = target;
  return {
    "first up": {
      before: async () => {
        if (!node) await loadImages(target);
        await stack.configure((config) => {
          if (node) config["consortium:fisco"].version = node.version;
        });
      },
      measured: () => stack.up(),
      after: () => recordResourceCount(target),
    },
    preview: { measured: () => succeed(stack, "preview", "--expect-no-changes") },
    "second run": { measured: () => stack.up("--expect-no-changes") },
    "change of one peer": {
      before: () => change(target, "peer"),
      measured: () => stack.up(),
    },
    "rolling change of all brokers": {
      before: () => change(target, "peer", "brokers"),
      measured: () => stack.up(),
    },
    destroy: { measured: () => destroy(stack) },
  };
}

/** Changes the log level of Org1's peer or one Kafka property. Each call starts from the committed stack file. */
async function change(
  { stack, plan }: BenchEnvironment,
  ...what: readonly ("peer" | "brokers")[]
): Promise<void> {
  const peer = plan.services.find(({ name }) => name === "peer0.org1.example.com");
  if (!peer) throw new Error("the stack has no peer0 of Org1");
  await stack.configure((config) => {
    const fabric = config["consortium:fabric"];
    if (what.includes("peer") && fabric.organizations.Org1)
      fabric.organizations.Org1.peers = { peer0: { server: peer.server, logLevel: "debug" } };
    if (what.includes("brokers")) fabric.ordering.kafkaProperties = { "num.io.threads": 4 };
  });
}

/** Destroys the stack and its data. */
export function destroy(stack: LabStack): Promise<void> {
  return succeed(stack, "destroy", "--yes", "--skip-preview");
}

async function succeed(stack: LabStack, ...args: string[]): Promise<void> {
  const { code, stdout, stderr } = await stack.pulumi(...args, "--non-interactive", "--stack", stack.name);
  if (code !== 0)
    throw new Error(`pulumi ${args.join(" ")}: exit status ${code}\n${lastLines(stdout + stderr, 60)}`);
}

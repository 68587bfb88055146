import { readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { expect, test } from "vitest";
import { importsOf } from "./imports.js";

const root = join(import.meta.dirname, "../..");

/** The files of the CLI, the steps and the components that are not part of a Kubernetes implementation. */
const generic = [...importsOf(root)].filter(
  ([file]) =>
    /^(src\/cli|src\/operations|src\/actions|src\/program|components)\//.test(file) &&
    !file.includes("/kubernetes/"),
);

/** Files that select an implementation of an interface, with their number of references. */
const selectionPoints = {
  // Selects the DeploymentTarget.
  "components/networks.ts": 1,
  // Selects the TargetOperations.
  "src/operations/target.ts": 1,
  // Selects a service's server or pod, which determines the Runtime and the Platform.
  "src/actions/gates/member.ts": 1,
  // These files select the RecordStore.
  "src/actions/records/open.ts": 2,
  "src/actions/records/record-store.ts": 1,
};

/** Branches that are not behind an interface yet. Remove entries; never add one. */
const branches = {
  // The stale state check is deferred only on servers.
  "src/program/revision.ts": 1,
  // An error from a cluster is rethrown unchanged, whereas errors from servers are collected.
  "src/operations/command-context.ts": 1,
  // Rejects a cluster stack for commands that support only servers.
  "src/operations/stack/require-plan.ts": 1,
  // An exited pod was scaled to zero, so waiting for it is pointless.
  "src/actions/gates/probe-service.ts": 1,
  // Only servers have marker files for the volumes of services outside a quorum.
  "src/actions/gates/service-ready.ts": 1,
};

/** References that are counted but do not branch on the deployment target. */
const otherReferences = {
  // Here `cluster` means a Kafka or ZooKeeper cluster.
  "components/fabric/pki/messaging-pki.ts": 1,
  // The plan's digest includes the cluster settings.
  "src/program/revision.ts": 1,
  // The implementation for servers narrows the type of its argument.
  "src/operations/servers/operations.ts": 1,
  // So does a migration, which runs only on servers.
  "src/operations/fabric/migration/run.ts": 1,
  // So do the steps of FISCO BCOS, which runs only on servers.
  "src/actions/fisco/move.ts": 3,
  "src/actions/fisco/prepare.ts": 2,
  "src/actions/fisco/system-config.ts": 1,
  // And the inputs of other actions that run only on servers.
  "src/program/fabric/data-directories.ts": 1,
  "components/monitoring/monitoring.ts": 1,
  "src/program/service/data-guard.ts": 1,
  "components/wefe/federation.ts": 1,
  "components/wefe/files.ts": 1,
  "components/wefe/sides.ts": 1,
};

/** Counts the uses of the functions that tell pods from servers, and the reads of a `cluster` property. */
function countReferences(source: string): number {
  const isReference = (node: ts.Node): boolean => {
    if (ts.isStringLiteral(node)) return node.text === "cluster" && isKey(node);
    if (!ts.isIdentifier(node)) return false;
    if (["isPod", "hasCluster", "clusterOf", "asHost"].includes(node.text)) return true;
    const { parent } = node;
    return (
      node.text === "cluster" &&
      (ts.isBindingElement(parent) || (ts.isPropertyAccessExpression(parent) && parent.name === node))
    );
  };
  const isKey = ({ parent }: ts.Node) =>
    ts.isElementAccessExpression(parent) ||
    (ts.isBinaryExpression(parent) && parent.operatorToken.kind === ts.SyntaxKind.InKeyword);
  let count = 0;
  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node)) return;
    if (isReference(node)) count += 1;
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile("source.ts", source, ts.ScriptTarget.Latest, true));
  return count;
}

test.each([
  ["if (isPod(server)) stop();", 1],
  ["members.some(isPod) || hasCluster(plan)", 2],
  ["const { cluster } = plan; const { cluster: other } = plan;", 2],
  ["plan.cluster?.target", 1],
  ['"cluster" in server || plan["cluster"]', 2],
  ['import { isPod } from "./pod.js"; const text = "cluster"; // plan.cluster', 0],
])("the code `%s` contains %i references to pods or clusters", (source, count) => {
  expect(countReferences(source)).toBe(count);
});

test("only the listed files branch on whether the deployment target is servers or a cluster", () => {
  const expected: Record<string, number> = {};
  for (const [file, count] of [selectionPoints, branches, otherReferences].flatMap(Object.entries))
    expected[file] = (expected[file] ?? 0) + count;
  const found = generic.map(([file]) => [file, countReferences(readFileSync(join(root, file), "utf8"))]);
  expect(Object.fromEntries(found.filter(([, count]) => count !== 0))).toEqual(expected);
});

test("at most 5 branches on the deployment target remain outside an interface", () => {
  expect(Object.values(branches).reduce((sum, count) => sum + count, 0)).toBeLessThanOrEqual(5);
});

test("generic code imports Kubernetes modules only in the listed places", () => {
  const importers = generic.filter(([, targets]) => targets.some((to) => /[/@]kubernetes\b/.test(to)));
  expect(importers.map(([file]) => file).sort()).toEqual(
    [
      // The type of a pod template
      "src/program/deployment-target.ts",
      "components/networks.ts",
      // Maps ClusterError to an exit status
      "src/cli/run-program.ts",
      // Probes the external addresses in the stack outputs, if there are any
      "src/operations/inspect/collect-status.ts",
      "src/operations/target.ts",
      // The registry of steps
      "src/actions/registry.ts",
      "src/actions/records/open.ts",
    ].sort(),
  );
});

import { expect, test } from "vitest";
import { stackWith } from "../../../test/support/topology/rules/stack.js";
import { hasErrors } from "../../config/findings.js";
import { loadStack } from "../../config/load.js";
import { checkStack } from "./check.js";

/** Properties that every JavaScript object inherits. */
const names = ["constructor", "toString", "valueOf", "hasOwnProperty"];

/** Paths whose values reference another entry in the stack file. */
const references = [
  "fabric.channels.mychannel.chaincodes.mycc.image",
  "fabric.ordering.orderers.orderer0",
  "fabric.organizations.Org1.peers.peer0",
  "images.registry.server",
  "servers.k1.ssh.jump",
];

test.each(names.flatMap((name) => references.map((path) => ({ name, path }))))(
  "the undefined name $name is rejected at $path",
  ({ name, path }) => {
    const changes = { "images.archives": undefined, "images.references": {}, [path]: name };
    const { findings, valid } = checkStack(
      loadStack(stackWith(changes), { stack: "test", directory: "/nowhere" }),
    );
    expect(findings.filter((finding) => finding.path.startsWith(path) && hasErrors([finding]))).toHaveLength(
      1,
    );
    expect(valid).toBeUndefined();
  },
);

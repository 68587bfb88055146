/** The changes that operators deploy to a running network. Each builds on the earlier ones. */

import { readFile, writeFile } from "node:fs/promises";
import { type Document, parseDocument } from "yaml";
import { type Figures, timesOf } from "./comparison.js";
import { type Cli, up } from "./network-project.js";
import type { Project } from "./project.js";

type Edit = readonly [path: string, value: unknown];

const changes: Readonly<Record<string, readonly Edit[]>> = {
  "add a user": [["organizations.Org1.users", ["User1", "alice"]]],
  "add a channel": [["channels.second", { organizations: ["Org1", "Org5"] }]],
  "add a peer": [["organizations.Org1.peers.peer1", { server: "s5", port: 8051 }]],
  "add an organisation": [
    ["organizations.Org2", { domain: "org2.example.com", peers: { peer0: { server: "s6", port: 8051 } } }],
    ["channels.second.organizations", ["Org1", "Org5", "Org2"]],
  ],
  "chaincode release": [
    ["channels.mychannel.chaincodes.mycc.version", "1.1"],
    ["channels.mychannel.chaincodes.mycc.sequence", 2],
  ],
  "rolling update of 3 orderers": [0, 1, 2].map((nth) => [
    `ordering.orderers.orderer${nth}`,
    { server: `s${nth + 1}`, logLevel: "warning" },
  ]),
};

/** Returns the time of each change to a network of stack-6.yaml. */
export async function measureChanges({ file, pulumi }: Project, cli: Cli): Promise<Figures> {
  const figures: Figures = {};
  for (const [title, edits] of Object.entries(changes)) {
    const document: Document = parseDocument(await readFile(file, "utf8"));
    for (const [path, value] of edits)
      document.setIn(["config", "consortium:fabric", ...path.split(".")], document.createNode(value));
    await writeFile(file, String(document));
    Object.assign(figures, await timesOf(title, () => pulumi(up)));
  }
  const revoke = () => cli(["certs", "revoke", "alice@org1.example.com", "--yes"]).then(() => pulumi(up));
  return { ...figures, ...(await timesOf("revoke a user", revoke)) };
}

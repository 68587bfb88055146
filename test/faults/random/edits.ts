import { rmSync } from "node:fs";
import { join } from "node:path";
import { openSslCa } from "../../support/client-ca.js";
import { batchChanged } from "../changes.js";
import { changeOrdererLogLevel, type Edit, mychannelOf, organizationOf } from "../edits.js";
import { fromBinary } from "../source.js";
import { artifactDirectory } from "../test-environment.js";

/** A valid edit that can be applied and reverted at any time. */
export interface ReversibleEdit {
  /** The quorum whose members the edit replaces. */
  readonly rolls?: string;
  /** @param id a number that makes new node names unique. Names cannot be reused, because volumes are retained */
  edit(id: number): Edit;
}

/** Returns the valid edits for a network on these four hosts. */
export function validEdits(consensus: string, hosts: readonly string[]): Record<string, ReversibleEdit> {
  const [first = "", , third = "", fourth = ""] = hosts;
  const brokers: ReversibleEdit = {
    rolls: "kafka",
    edit: () => (config) => {
      config["consortium:fabric"].ordering.kafkaProperties = { "num.io.threads": 4 };
    },
  };
  const consenter: ReversibleEdit = {
    edit: (id) => (config) => {
      config["consortium:fabric"].ordering.orderers[`orderer${100 + id}`] = {
        server: fourth,
        port: 7150 + 10 * id,
      };
    },
  };
  const peer: ReversibleEdit = {
    edit: (id) => (config) => {
      const organization = organizationOf(config, "Org1");
      organization.peers = {
        ...organization.peers,
        [`peer${100 + id}`]: { server: first, port: 7151 + 10 * id },
      };
    },
  };
  return {
    "orderers' log level": { rolls: "orderers", edit: () => changeOrdererLogLevel },
    "peers' log level": {
      rolls: "peers-Org5",
      edit: () => (config) => {
        const logLevel = "gossip=warn:info";
        organizationOf(config, "Org5").peers = {
          foo27: { server: third, logLevel },
          bar: { server: fourth, logLevel },
        };
      },
    },
    "chaincode from source": {
      edit: (id) => (config) => {
        Object.assign(
          mychannelOf(config).chaincodes?.mycc ?? {},
          { sequence: undefined },
          fromBinary(String(id)),
        );
      },
    },
    "client CA with a large CRL": {
      edit(id) {
        const folder = join(artifactDirectory, `client-ca-${id}`);
        rmSync(folder, { recursive: true, force: true });
        const { certificateFile, issue, revoke } = openSslCa(folder, 3000);
        issue("revoked", "client");
        const clientCas = [{ certificateFile, crlFile: revoke("revoked") }];
        return (config) => {
          organizationOf(config, "Org5").clientCas = clientCas;
        };
      },
    },
    "batch size": { edit: () => batchChanged.edit },
    "certificates' duration": {
      rolls: "orderers",
      edit: () => (config) => {
        config["consortium:fabric"].certificates = { duration: "4380h" };
      },
    },
    // With the brokers running, no host has enough CPUs for another peer.
    ...(consensus === "kafka"
      ? { "brokers' properties": brokers }
      : { "another peer": peer, "another orderer": consenter }),
  };
}

/** Mistyped edits. Each must be refused before anything changes. */
export const mistakes: Readonly<Record<string, Edit>> = {
  "ordering organisation's name": (config) => {
    Object.assign(config["consortium:fabric"].ordering.organization ?? {}, { name: "OrdererOrgs" });
  },
  "organisation's domain": (config) => {
    organizationOf(config, "Org5").domain = "org5.exmaple.com";
  },
  "user's name": (config) => {
    organizationOf(config, "Org5").users = ["Usr1", "Eve"];
  },
  "policy without admins": (config) => {
    mychannelOf(config).policies = { Admins: "OR('Org1MSP.peer')" };
  },
};

import { describe, expect, test } from "vitest";
import type { Refusal } from "../operation.js";
import type { RecoverServerRequest } from "./recover-server.js";
import { recoverServerRefusals } from "./recover-server.js";

describe("forget refusal", () => {
  const machine = { host: "10.0.0.14", port: 22, user: "root", hostKey: "ssh-ed25519 OLD comment" };
  const removed: RecoverServerRequest = {
    server: "k4",
    known: machine,
    named: undefined,
    answering: { kind: "nothing" },
    protectedNames: [],
    unreplicated: [],
  };

  test.each<{ title: string; question: Partial<RecoverServerRequest>; reasons: Refusal[] }>([
    { title: "an unreachable server that is not in the stack file is forgotten", question: {}, reasons: [] },
    {
      title: "a server can be forgotten if another machine now uses its address",
      question: { answering: { kind: "another machine" } },
      reasons: [],
    },
    {
      title: "a server can be forgotten if a new machine replaces it under the same name",
      question: { named: { ...machine, hostKey: "ssh-ed25519 NEW" } },
      reasons: [],
    },
    {
      title: "forget refuses a server that is not in the state",
      question: { known: undefined },
      reasons: [
        "server k4 is not in the state. If its machine has never booted, remove it from the stack file",
      ],
    },
    {
      title: "forget refuses a reachable server",
      question: { answering: { kind: "the server" } },
      reasons: [
        "k4 is reachable: remove its services from the stack file and run pulumi up to delete them. To delete their data, see npx consortium volumes",
      ],
    },
    {
      title: "forget refuses a server if no other server responds either",
      question: { answering: { kind: "unknown", reason: "this machine may be cut off" } },
      reasons: ["cannot determine whether k4 is lost: this machine may be cut off"],
    },
    {
      title: "forget refuses a server whose host key is still in the stack file, even with another comment",
      question: { named: { ...machine, hostKey: "ssh-ed25519 OLD" } },
      reasons: [
        "the stack file still assigns services to k4 with the lost machine's host key: remove or move them (pulumi preview says which cannot move), or set hostKey to the new machine's key",
      ],
    },
    {
      title: "forget refuses a server with protected volumes",
      question: { protectedNames: ["prod-kafka4-data"] },
      reasons: [{ message: "protected resources on the server: prod-kafka4-data", accept: "data-loss" }],
    },
    {
      title: "forget refuses a server with a whole quorum, even if no volume is protected",
      question: { unreplicated: ["peers-Org1"] },
      reasons: [
        {
          message: expect.stringMatching(/^no other server has a replica of peers-Org1\. /),
          accept: "data-loss",
        },
      ],
    },
  ])("$title", ({ question, reasons }) =>
    expect(recoverServerRefusals({ ...removed, ...question })).toEqual(reasons),
  );
});

import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:net";
import { expect, test, vi } from "vitest";
import { deletionSocket, requestDeletion } from "../../actions/gates/deletion.js";
import { acceptedIn } from "../../actions/risks.js";
import type { GateMember } from "../../actions/specs.js";
import { serveDeletions } from "./deletion-guard.js";

const member = { name: "orderer1" } as GateMember;
const newNetwork = () => randomBytes(8).toString("hex");
const request = (network: string, quorum = "orderers") =>
  requestDeletion.run({ network, quorum, member }, {});

test("a deletion is allowed without a check if no Pulumi program is running, as in pulumi destroy", async () => {
  await expect(request(newNetwork())).resolves.toBeUndefined();
});

test("in a stack with partners, only a running Pulumi program allows a deletion", async () => {
  const partnerCheck = { stack: "prod", partners: ["Bank"] };
  const spec = { network: newNetwork(), quorum: "orderers", member, partnerCheck };
  await expect(requestDeletion.run(spec, {}, undefined, acceptedIn)).rejects.toThrow(
    "shares a network with Bank",
  );
  await serveDeletions(spec.network, "orderers", async () => {});
  await expect(requestDeletion.run(spec, {}, undefined, acceptedIn)).resolves.toBeUndefined();
});

test("the running Pulumi program allows or rejects each deletion separately", async () => {
  const network = newNetwork();
  const check = vi.fn().mockResolvedValueOnce(undefined).mockRejectedValue(new Error("1 of 3 would be left"));
  await serveDeletions(network, "orderers", check);
  await request(network);
  await expect(request(network)).rejects.toThrow("1 of 3 would be left");
  await request(network, "a removed quorum");
  expect(check.mock.calls).toEqual([[member], [member]]);
});

test("a deletion is rejected if the Pulumi program exits during the check", async () => {
  const network = newNetwork();
  const server = createServer((socket) => socket.resume()).listen(deletionSocket(network));
  await once(server, "listening");
  await expect(request(network)).rejects.toThrow("orderer1 was not deleted");
  server.close();
});

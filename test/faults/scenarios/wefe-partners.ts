import { relative } from "node:path";
import { inventoryFile } from "../../../dev/lab/lab.js";
import { root } from "../../../src/runtime/checkout.js";
import { containers, onHost } from "../../e2e/support/hosts.js";
import { requireNoChanges, searchForKeys, withSecondStack } from "../fisco/owners.js";
import type { Scenario } from "../scenario.js";

export const wefePartners: Scenario = {
  name: "wefe-partners",
  title: "a WeFe union and a member are deployed by two stacks; the closed-source services are stubs",
  holds:
    "both are healthy, the union's firewall rules admit the member, neither stack changes the other's, and the member has no key of the union",
  starts: "nothing",
  testEnv: "wefe",
  async run({ testEnv, findings }) {
    const { servers } = await testEnv.plan();
    const [unionAddress, address] = ["u1", "m1"].map(
      (host) => servers.find(({ name }) => name === host)?.address,
    );
    await testEnv.configurePermanently((config) => {
      Object.assign(Object(config)["consortium:wefe"], { members: {}, partners: { alpha: { address } } });
    });
    await testEnv.up();
    await withSecondStack("faults-member", "examples/Pulumi.wefe-demo.yaml", async (member) => {
      await member.configure((config) => {
        config["consortium:inventory"] = relative(root, inventoryFile);
        delete config["consortium:images"]?.registry;
        delete Object(config)["consortium:fisco"];
        Object(config)["consortium:wefe"].union = { url: `http://${unionAddress}:8086/union-service/` };
      });
      await member.up();
      const owners = [
        { stack: testEnv.stack, hosts: ["u1"] },
        { stack: member, hosts: ["m1"] },
      ] as const;
      for (const { stack, hosts } of owners) {
        await stack.consortium("status");
        const running = Object.values(await containers(stack.name, testEnv.hosts));
        findings.note(`${stack.name}: ${running.length} containers`);
        findings.expect(
          running.every(({ host }) => host === hosts[0]),
          `${stack.name} uses the other's host`,
        );
      }
      const board = await onHost("m1", "curl -s http://172.30.0.1:8084/board-service/service/alive");
      findings.expectOutput(board, '"code":0');
      const { stdout } = await testEnv.stack.consortiumRaw(
        "firewall",
        "--clients",
        "192.0.2.0/24",
        ...testEnv.stack.stackOptions,
      );
      const open = stdout.split("\n").filter((line) => line.includes("partner alpha"));
      findings.expect(open.length === 1, `expected only the union service for the member: ${stdout}`);
      await requireNoChanges(owners, findings);
      await searchForKeys(owners[0], owners[1], [], findings);
    });
  },
};

import { changedContainers, onHost } from "../../e2e/support/hosts.js";
import { changeOrdererLogLevel, type Edit, leaveUnrevoked, organizationOf } from "../edits.js";
import { episodeScenario } from "../episodes.js";
import { interruptUp } from "../interrupt.js";
import { findOrdererLeader, quorumOf } from "../orderers.js";
import type { Scenario } from "../scenario.js";
import { underLoad } from "../under-load.js";

const name = "quorum-check";

/** Runs the remedies under "Quorum check" in docs/recovery/failed-check.md. */
export const quorumCheck: Scenario = {
  name,
  title:
    "an orderer fails during an interrupted rolling update, fails before up --replace, and is cut off from the network",
  holds:
    "no working orderer is deleted while another is down; a broken orderer can be replaced; every remedy works",
  starts: "network",
  testEnv: "raft",
  async run(stage) {
    const { testEnv, findings } = stage;
    const orderers = quorumOf(await testEnv.plan(), "orderers").members.map((member) => member.name);
    const docker = async (command: string, member: string) => {
      const { server, container } = await testEnv.service(member);
      await onHost(server, `docker ${command} ${container}`);
    };
    const refused = async (...args: string[]) => {
      const before = await testEnv.containers();
      findings.expectOutput(
        await testEnv.pulumiError("up", "--yes", "--skip-preview", ...args),
        "1 of 3 would be left",
      );
      const replaced = changedContainers(before, await testEnv.containers());
      findings.expect(replaced.length === 0, `deleted although an orderer was down: ${replaced.join(", ")}`);
    };
    /** Interrupts the update after its first orderer. @returns the names of all three orderers, in update order */
    const interrupt = async () => {
      const before = await testEnv.containers();
      const leader = await findOrdererLeader(testEnv);
      const when = (line: string) => /in-sync updated/.test(line);
      await interruptUp(testEnv.stack, { how: "ctrl-c", delayMs: 0, when });
      const [first = "", second = ""] = orderers.filter((one) => one !== leader);
      const replaced = changedContainers(before, await testEnv.containers()).join();
      findings.expect(replaced === first, `replaced before Ctrl-C: ${replaced}`);
      return [first, second, leader] as const;
    };

    await underLoad(name, stage, async (load) => {
      await testEnv.configure(changeOrdererLogLevel);
      const [first, second, last] = await interrupt();
      await docker("kill", first);
      await refused();
      await load.waitForCommits(2, 60);
      await testEnv.stack.consortium("service", "start", first);
      findings.note("a resumed update is refused while the updated orderer is stopped");

      await docker("rm -fv", last);
      await testEnv.up("--refresh");
      findings.note("a resumed update recreates a lost container first");

      await docker("kill", first);
      const urn = `**::${(await testEnv.service(second)).container}`;
      await refused("--replace", urn);
      await testEnv.stack.consortium("service", "start", first);
      await testEnv.up("--target-replace", urn);
      await testEnv.up();
      findings.note("--recover node is refused while another orderer is stopped");

      await testEnv.configure();
      const [, , lost] = await interrupt();
      await testEnv.loseDisk(lost);
      await load.waitForCommits(8, 60);
      await testEnv.stack.consortium("recover", "node", lost, "--accept=pending-changes", "--yes");
      findings.note("replace rebuilds an orderer during an unfinished update, then finishes the update");

      await testEnv.configure(changeOrdererLogLevel);
      const [, , isolated] = await interrupt();
      const { server } = await testEnv.service(isolated);
      const rule = "INPUT ! -i lo -p tcp --dport 7050 -j REJECT --reject-with tcp-reset";
      await onHost(server, `iptables -I ${rule}`);
      try {
        await docker("restart", isolated);
        await load.waitForCommits(16, 90);
        for (const member of orderers) {
          const { code } = await testEnv.stack.tryConsortium("service", "restart", member, "--dry-run");
          findings.expect(
            code === (member === isolated ? 0 : 1),
            `service restart ${member} --dry-run: exit status ${code}`,
          );
        }
        await testEnv.configurePermanently(changeOrdererLogLevel);
        const before = await testEnv.containers();
        await interruptUp(testEnv.stack, {
          how: "ctrl-c",
          delayMs: 0,
          when: (line) => /Container .* created replacement/.test(line),
        });
        const replaced = changedContainers(before, await testEnv.containers()).join();
        findings.expect(replaced === isolated, `replaced while ${isolated} was isolated: ${replaced}`);
      } finally {
        await onHost(server, `iptables -D ${rule}`);
      }
      await testEnv.up();
      findings.note("only the isolated orderer may be stopped, and the update replaces it first");
    });
    await testEnv.up("--expect-no-changes");
  },
};

const removed = "foo27.org5.example.com";

const withoutPeer: Edit = (config) => {
  organizationOf(config, "Org5").peers = { bar: "s4" };
};

export const peerRemoved: Scenario = episodeScenario(
  {
    name: "peer-removed",
    title:
      "a peer is removed while the organisation's other peer has no running chaincode, and again while that other peer lags",
    holds:
      "the peer is not deleted until the other peer serves the chaincode and has caught up; the removed peer can be added again",
    testEnv: "raft",
  },
  [
    {
      title: "a peer is removed and added again",
      interrupts: true,
      async run({ testEnv, findings }, load) {
        const volumes =
          "docker volume inspect -f '{{.Name}} {{.CreatedAt}}' $(docker volume ls -q -f name=foo27)";
        const before = await testEnv.containers();
        const kept = await onHost("s3", volumes);
        await onHost("s4", "docker stop -t 1 $(docker ps -q -f label=consortium.role=chaincode)");
        await testEnv.configure(withoutPeer);
        findings.expectOutput(await testEnv.pulumiError("preview"), `unrevoked: ["${removed}"]`);
        await testEnv.configurePermanently((config) => leaveUnrevoked(config, removed));
        await testEnv.configure(withoutPeer);
        findings.expectOutput(await testEnv.pulumiError("up", "--skip-preview"), "must serve chaincode");
        const deleted = changedContainers(before, await testEnv.containers());
        findings.expect(deleted.length === 0, `deleted despite the refusal: ${deleted.join(", ")}`);
        await testEnv.stack.consortium("service", "start", "role:chaincode");

        const waitsFor = async (text: string, server: string, match: string) => {
          const rule = `INPUT ${match} -j REJECT --reject-with tcp-reset`;
          await onHost(server, `iptables -I ${rule}`);
          try {
            await load.waitForCommits(4, 120);
            const { at } = await interruptUp(testEnv.stack, {
              how: "ctrl-c",
              delayMs: 0,
              when: (line) => line.includes(text),
            });
            findings.expect(
              at !== undefined && removed in (await testEnv.containers()),
              `the update did not wait with the message "${text}"`,
            );
          } finally {
            await onHost(server, `iptables -D ${rule}`);
          }
        };
        await waitsFor("does not report its heights", "s3", "-i lo -p tcp --dport 7051");
        await waitsFor("may hold the only copy", "s4", "! -i lo -p tcp -m multiport --ports 7050:7059");
        await testEnv.up();
        findings.expect(!(removed in (await testEnv.containers())), "the peer was not deleted");

        await testEnv.configure();
        await testEnv.up();
        findings.expect(kept === (await onHost("s3", volumes)), "the re-added peer has a different volume");
      },
    },
  ],
);

import { changed, onHost } from "../../test/e2e/support/hosts.js";
import { cutUp } from "../cut-run.js";
import { type Edit, organizationOf, otherLogLevel } from "../edits.js";
import { inEpisodes } from "../episodes.js";
import { leadingOrderer, quorumOf } from "../orderers.js";
import type { Trial } from "../trial.js";
import { underLoad } from "../under-load.js";

const name = "quorum-check";

/** Runs the remedies under "Quorum check" in docs/internals/how-up-works.md. */
export const quorumCheck: Trial = {
  name,
  title: "orderers fail during an interrupted rolling update, before --replace, and without a connection",
  holds:
    "no working orderer is deleted while another is down; a broken one can be replaced; every remedy works",
  starts: "network",
  bed: "raft",
  async run(stage) {
    const { bed, findings } = stage;
    const orderers = quorumOf(await bed.plan(), "orderers").members.map((member) => member.name);
    const docker = async (command: string, member: string) => {
      const { server, container } = await bed.service(member);
      await onHost(server, `docker ${command} ${container}`);
    };
    const refused = async (...args: string[]) => {
      const before = await bed.containers();
      findings.expectSaid(
        await bed.refusal("up", "--yes", "--skip-preview", ...args),
        "1 of 3 would be left",
      );
      const replaced = changed(before, await bed.containers());
      findings.expect(replaced.length === 0, `deleted although an orderer was down: ${replaced.join(", ")}`);
    };
    /** Interrupts the update after its first orderer. @returns all three, in the order of the update */
    const interrupt = async () => {
      const [before, leader] = [await bed.containers(), await leadingOrderer(bed)];
      const when = (line: string) => /in-sync updated/.test(line);
      await cutUp(bed.stack, { how: "ctrl-c", delayMs: 0, when });
      const [first = "", second = ""] = orderers.filter((one) => one !== leader);
      const replaced = changed(before, await bed.containers()).join();
      findings.expect(replaced === first, `replaced before Ctrl-C: ${replaced}`);
      return [first, second, leader] as const;
    };

    await underLoad(name, stage, async (load) => {
      await bed.configure(otherLogLevel);
      const [first, second, last] = await interrupt();
      await docker("kill", first);
      await refused();
      await load.commits(2, 60);
      await bed.stack.consortium("start", first);
      findings.note("a resumed update is refused while the updated orderer is stopped");

      await docker("rm -fv", last);
      await bed.up("--refresh");
      findings.note("a resumed update recreates a lost container first");

      await docker("kill", first);
      const urn = `**::${(await bed.service(second)).container}`;
      await refused("--replace", urn);
      await bed.stack.consortium("start", first);
      await bed.up("--target-replace", urn);
      await bed.up();
      findings.note("--replace is refused while another orderer is stopped");

      await bed.configure();
      const [, , lost] = await interrupt();
      await bed.loseDisk(lost);
      await load.commits(8, 60);
      await bed.stack.consortium("replace", lost, "--yes");
      findings.note("replace rebuilds an orderer during an unfinished update, then finishes the update");

      await bed.configure(otherLogLevel);
      const [, , isolated] = await interrupt();
      const { server } = await bed.service(isolated);
      const rule = "INPUT ! -i lo -p tcp --dport 7050 -j REJECT --reject-with tcp-reset";
      await onHost(server, `iptables -I ${rule}`);
      try {
        await docker("restart", isolated);
        await load.commits(16, 90);
        for (const member of orderers) {
          const { code } = await bed.stack.ask("restart", member, "--dry-run");
          findings.expect(
            code === (member === isolated ? 0 : 1),
            `restart ${member} --dry-run: exit status ${code}`,
          );
        }
        await bed.change(otherLogLevel);
        const before = await bed.containers();
        await cutUp(bed.stack, {
          how: "ctrl-c",
          delayMs: 0,
          when: (line) => /Container .* created replacement/.test(line),
        });
        const replaced = changed(before, await bed.containers()).join();
        findings.expect(replaced === isolated, `replaced while ${isolated} had no connection: ${replaced}`);
      } finally {
        await onHost(server, `iptables -D ${rule}`);
      }
      await bed.up();
      findings.note("only the orderer without a connection may stop, and the update replaces it first");
    });
    await bed.up("--expect-no-changes");
  },
};

const removed = "foo27.org5.example.com";

const withoutPeer: Edit = (config) => {
  organizationOf(config, "Org5").peers = { bar: "s4" };
};

export const peerRemoved: Trial = inEpisodes(
  {
    name: "peer-removed",
    title: "a peer is removed while the other one has no running chaincode, then while it lags",
    holds:
      "the peer stays until the other one serves the chaincode and has its blocks; it can be added again",
    bed: "raft",
  },
  [
    {
      title: "a peer is removed and added again",
      interrupts: true,
      async run({ bed, findings }, load) {
        const volumes =
          "docker volume inspect -f '{{.Name}} {{.CreatedAt}}' $(docker volume ls -q -f name=foo27)";
        const [before, kept] = [await bed.containers(), await onHost("s3", volumes)];
        await onHost("s4", "docker stop -t 1 $(docker ps -q -f label=consortium.role=chaincode)");
        await bed.configure(withoutPeer);
        findings.expectSaid(await bed.refusal("up", "--skip-preview"), "must serve chaincode");
        const deleted = changed(before, await bed.containers());
        findings.expect(deleted.length === 0, `deleted despite the refusal: ${deleted.join(", ")}`);
        await bed.stack.consortium("start", "role:chaincode");

        const waitsFor = async (text: string, server: string, match: string) => {
          const rule = `INPUT ${match} -j REJECT --reject-with tcp-reset`;
          await onHost(server, `iptables -I ${rule}`);
          try {
            await load.commits(4, 120);
            const { at } = await cutUp(bed.stack, {
              how: "ctrl-c",
              delayMs: 0,
              when: (line) => line.includes(text),
            });
            findings.expect(
              at !== undefined && removed in (await bed.containers()),
              `did not wait with "${text}"`,
            );
          } finally {
            await onHost(server, `iptables -D ${rule}`);
          }
        };
        await waitsFor("does not report its heights", "s3", "-i lo -p tcp --dport 7051");
        await waitsFor("may hold the only copy", "s4", "! -i lo -p tcp -m multiport --ports 7050:7059");
        await bed.up();
        findings.expect(!(removed in (await bed.containers())), "the peer was not deleted");

        await bed.configure();
        await bed.up();
        findings.expect(kept === (await onHost("s3", volumes)), "the re-added peer has a different volume");
      },
    },
  ],
);

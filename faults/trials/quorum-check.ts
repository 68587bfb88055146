import { changed, onHost } from "../../test/e2e/support/hosts.js";
import { cutUp } from "../cut-run.js";
import { otherLogLevel } from "../edits.js";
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
      findings.note("a resumed update creates a lost container before its turn");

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

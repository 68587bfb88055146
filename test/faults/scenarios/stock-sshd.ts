import { countLogins, newLogins, onHosts } from "../../e2e/support/hosts.js";
import type { Scenario } from "../scenario.js";
import { summaryText, type TestEnvironment } from "../test-environment.js";

const parallelism = "16";
/** Matches sshd's log lines for connections rejected by MaxStartups or MaxSessions. */
const dropped = "drop connection|MaxStartups|no more sessions|[Mm]aximum sessions";

export const stockSshd: Scenario = {
  name: "stock-sshd",
  title: `13 hosts with sshd's default limits (MaxStartups 10:30:100, MaxSessions 10) are deployed, refreshed and destroyed with \`--parallel ${parallelism}\``,
  holds: "no connection is dropped",
  starts: "nothing",
  testEnv: "kafka13",
  async run({ testEnv, findings }) {
    const limits = await onHosts(
      "sshd -T | grep -E '^(maxstartups|maxsessions) ' | sort | tr '\\n' ' '",
      testEnv.hosts,
    );
    const distinct = [...new Set(Object.values(limits).map((text) => text.trim()))];
    findings.expect(
      distinct.join() === "maxsessions 10 maxstartups 10:30:100",
      `sshd does not have its default limits: ${distinct.join("; ")}`,
    );
    const counted = async (what: string, work: () => Promise<string>) => {
      const before = await countLogins(testEnv.hosts);
      const begun = Date.now();
      const reported = await work();
      const seconds = ((Date.now() - begun) / 1000).toFixed(0);
      const created = Object.values(newLogins(before, await countLogins(testEnv.hosts)));
      const all = created.reduce((sum, count) => sum + count, 0);
      findings.note(
        `${what}: ${reported} in ${seconds} s, ${all} logins, at most ${Math.max(0, ...created)} per host, ${await countDroppedConnections(testEnv)} dropped so far`,
      );
    };
    const parallel = ["--parallel", parallelism];
    await counted("initial deployment", async () => summaryText((await testEnv.up(...parallel)).text));
    await counted("up --refresh", async () => summaryText((await testEnv.up("--refresh", ...parallel)).text));
    await testEnv.stack.consortium("ledger", "verify", "--write", "--org", "Org1");
    await counted("destroy", async () => {
      await testEnv.destroy(...parallel);
      return "all resources deleted";
    });
    const all = await countDroppedConnections(testEnv);
    findings.expect(all === 0, `${all} connections dropped`);
  },
};

/** Counts the dropped connections in the sshd logs of all hosts. */
async function countDroppedConnections(testEnv: TestEnvironment): Promise<number> {
  const found = await onHosts(`grep -cE '${dropped}' /var/log/sshd-auth.log || true`, testEnv.hosts);
  return Object.values(found).reduce((sum, count) => sum + Number(count.trim()), 0);
}

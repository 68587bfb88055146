import { rm } from "node:fs/promises";
import { healFaults, injectFault } from "../../../dev/lab/faults/index.js";
import { retryUntil } from "../../support/load/load.js";
import { organizationOf, withMycc } from "../edits.js";
import { interruptCommand } from "../interrupt.js";
import { publishAgainstClient } from "../publication.js";
import type { Scenario } from "../scenario.js";
import { fromBinary } from "../source.js";
import { summaryText } from "../test-environment.js";

const users = ["Ann", "Bob", "Eve"];

export const revocationPublished: Scenario = {
  name: "revocation-published",
  title:
    "certs publish runs while a chaincode's source is missing, a server is off, and a rebuild is unfinished",
  holds:
    "a client with the key commits until then and never afterwards; the next update records the revocations, or refuses a stack file that has lost one",
  starts: "nothing",
  testEnv: "drills",
  async run({ testEnv, findings }) {
    const { stack, lab } = testEnv;
    const source = fromBinary("published");
    await testEnv.configurePermanently((config) => {
      organizationOf(config, "Org5").users = ["User1", ...users];
      withMycc(source)(config);
    });
    await testEnv.up();

    await rm(source.path, { recursive: true });
    findings.note(`without the source: ${await publishAgainstClient(testEnv, "Ann")}`);
    findings.expectOutput(await testEnv.pulumiError("up", "--skip-preview"), "npx consortium certs publish");
    fromBinary("published");

    // The stack file loses the entry before an update has recorded it, and gets another change.
    await testEnv.configure((config) => {
      organizationOf(config, "Org5").users = ["User1", ...users, "Zoe"];
    });
    const refusal = await testEnv.pulumiError("up", "--skip-preview");
    await testEnv.configure();
    const [, remedy = ""] = /Run: npx consortium (certs revoke Ann@\S+ --key \S+)/.exec(refusal) ?? [];
    findings.expect(remedy !== "", `the update has not named the lost revocation: ${refusal.slice(-800)}`);
    await stack.consortium(...remedy.split(" "), "--yes");

    await injectFault(lab, "stop", ["s4"], {});
    findings.note(`with a server off: ${await publishAgainstClient(testEnv, "Bob")}`);
    await healFaults(lab, ["s4"]);
    await retryUntil(Date.now() + 120_000, () => stack.consortium("ledger", "verify"));

    const rebuild = ["recover", "node", "bar.org5.example.com", "--with-data", "--yes"];
    const when = (line: string) => line.includes("phase rebuild");
    const { at, text } = await interruptCommand(stack, { how: "kill", when, delayMs: 0 }, ...rebuild);
    findings.expect(at !== undefined, `the rebuild ended before the kill: ${text.slice(-800)}`);
    findings.note(`during an unfinished rebuild: ${await publishAgainstClient(testEnv, "Eve")}`);
    findings.expectOutput(await testEnv.pulumiError("up", "--skip-preview"), "changes no service");
    await stack.consortium("recover", "update", "--yes");
    await stack.consortium(...rebuild);

    await testEnv.up();
    const listed = await stack.consortium<{ name: string; status: string }[]>("certs", "list");
    const revoked = listed.filter(({ status }) => status === "revoked").map(({ name }) => name.split("@")[0]);
    findings.expect(
      users.every((one) => revoked.includes(one)),
      `certs list shows ${revoked} as revoked`,
    );
    findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
  },
};

import { readFile, writeFile } from "node:fs/promises";
import { expect } from "vitest";
import { versionOf } from "../../../../src/state/export.js";
import type { StatusReport } from "../../../../src/topology/health/status/report.js";
import { interruptCommand } from "../../../faults/interrupt.js";
import { backUp, checkProjectFiles } from "../../../faults/scenarios/backup-steps.js";
import { keysInState } from "../../../support/signers.js";
import { onHost } from "../../support/hosts.js";
import { killAtOneOf, type Stage, type StageContext, status } from "../stage.js";

const caOfOrg5 = ({ rotatedCa }: StageContext["history"]) => rotatedCa ?? "ca.org5.example.com";

/** Vault is sealed throughout. The first attempt is killed while a peer is stopped. */
export const backup: Stage = {
  name: "backup",
  run: (context) =>
    context.vault.whileSealed(async () => {
      const { stack, backend, history } = context;
      await checkWithoutSigner(context);
      const { begun, manifest } = await backUp(context, backend, /^peer0.*: restarting/);
      expect(manifest.blocks.map(({ ledger }) => ledger).sort()).toEqual(["mychannel", "trade"]);
      const { files, state } = await checkProjectFiles(context, backend, manifest);
      expect(files).toContain("vault.sh");
      const { stdout } = await stack.pulumiUnlogged(
        "stack",
        "export",
        "--show-secrets",
        "--stack",
        stack.name,
      );
      expect(versionOf(state)).toBe(versionOf(JSON.parse(stdout)));
      expect(keysInState(stdout, "org5.example.com")).toEqual([]);
      history.backup = { begun, stackFile: await readFile(stack.file, "utf8") };
    }),
};

/** An update is refused with one error, and the commands that only read still work. */
async function checkWithoutSigner({ testEnv, stack, history }: StageContext): Promise<void> {
  const refusal = await testEnv.pulumiError("up", "--yes", "--skip-preview");
  expect(refusal).toMatch(/Org5\.signer: .*Vault is sealed/);
  expect(await stack.consortium("drift")).toMatchObject({
    drift: [],
    skippedChecks: expect.arrayContaining([
      expect.stringMatching(/^chaincode packages of Org5, .*Vault is sealed/),
    ]),
  });
  expect(JSON.stringify(await status({ stack }))).not.toContain("signer");
  expect(await stack.consortium("certs", "list")).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ name: caOfOrg5(history), custody: "signer" }),
      expect.objectContaining({ name: "peer0.org5.example.com", custody: "state" }),
    ]),
  );
}

/** The restore in place is refused, killed once and resumed. */
export const restore: Stage = {
  name: "restore",
  convergence: "always",
  outage: "intended",
  audit: "all",
  async run(context) {
    const { testEnv, stack, history } = context;
    const { begun, stackFile } = history.backup ?? expect.unreachable();
    const { owner } = history.partner ?? expect.unreachable();
    // Only the state now records the later revocation.
    await writeFile(stack.file, stackFile);
    const command = (partnerHeight: number) => [
      "backup",
      "restore",
      "latest",
      "--yes",
      "--partner-height",
      `trade=${partnerHeight}`,
    ];
    const refusal = (words: string) => ({ code: 1, stderr: expect.stringContaining(words) });

    const before = await testEnv.containers();
    const { heights } = JSON.parse(
      (await owner.attempt("consortium", "status", "--json")).stdout,
    ) as StatusReport;
    const refused = await stack.tryConsortium(...command(Math.max(...Object.values(heights.trade ?? {}))));
    expect(refused).toMatchObject(refusal("still has containers or volumes"));
    expect(refused).toMatchObject(refusal("forks the chain"));
    expect(await testEnv.containers()).toEqual(before);

    // "Backup and restore" in docs/guides/partners.md: a partner that has later blocks deletes its ledger.
    const peer = "insurer-peer0.insurer.example.com";
    await onHost("n2", `docker rm -fv ${peer} && docker volume rm $(docker volume ls -q -f name=${peer})`);
    await killAtOneOf(context, [/^opening the repository/, /: restoring /], (options) =>
      interruptCommand(stack, options, ...command(0), "--discard-data", "--accept=unreachable-servers"),
    );
    history.discarded = [begun, Date.now()];
    expect(Object.keys(await testEnv.containers()).filter((name) => /^(peer|orderer)/.test(name))).toEqual(
      [],
    );
    const resume = [...command(0), "--accept=unreachable-servers"];
    const { code, stdout, stderr } = await stack.tryConsortium(...resume);
    // Whether the client wrote private data between the last peer's snapshot and the orderer's depends on timing.
    const { lostWrites } = JSON.parse(stdout) as { lostWrites?: string[] };
    expect(lostWrites, stderr).toEqual(
      lostWrites?.map(() => expect.stringContaining("(mycc/accounts)")) ?? [],
    );
    expect(code, stderr).toBe(lostWrites?.length ? 1 : 0);
    if (code !== 0) await stack.consortium(...resume, "--accept=private-data-loss");
    const { stdout: log } = await stack.tryConsortium("audit");
    expect(log).toMatch(/"kind":"update","arguments":\{"commit":"\w+".*"summary":\["create \d/);
    expect(log).toMatch(/"kind":"update".*"operation":"restore"/);
    expect(log).toMatch(
      RegExp(`"kind":"issued","arguments":\\{"name":"${caOfOrg5(history)}","serial":"\\w+"`),
    );
    expect(log).toMatch(/"certs publish","kind":"revoked","arguments":\{"name":"Eve@org5.example.com"/);
    // A restored network needs a new backup, and `status` says so.
    delete history.backup;
    await owner.run("consortium", "recover", "node", "peer0.insurer.example.com", "--yes");
  },
};

import { randomBytes } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { ensureImages } from "../../../dev/lab/images/build.js";
import { ignoringPartners, type Owner } from "../../../dev/lab/partners/owner.js";
import type { StatusReport } from "../../../src/topology/health/status/report.js";
import { type BackupServer, startBackupServer } from "../../support/backup-server.js";
import type { Scenario } from "../scenario.js";
import { ownAddress } from "../scenarios/backup-steps.js";
import { admitInsurer, createOwner, expectNoChanges } from "./steps.js";

async function enableBackups(owner: Owner, { repository, env }: BackupServer): Promise<void> {
  await owner.edit((file) =>
    file.setIn(
      ["config", "consortium:backup"],
      file.createNode({ repository: `${repository}/${owner.name}` }),
    ),
  );
  const secrets = [
    ["password", randomBytes(16).toString("hex")],
    ...Object.entries(env).map(([key, value]) => [`env.${key}`, value]),
  ];
  for (const [key, value = ""] of secrets)
    await owner.run("pulumi", "config", "set", "--secret", "--path", `consortium:backup.${key}`, value);
}

async function heightOf(owner: Owner): Promise<number> {
  const { heights } = JSON.parse(
    (await owner.attempt("consortium", "status", "--json")).stdout,
  ) as StatusReport;
  return Math.max(...Object.values(heights.trade ?? {}));
}

const transfer = (owner: Owner) =>
  owner.run("consortium", "chaincode", "invoke", "mycc", "invoke", "A", "B", "1", "--user=User1");

export const partnersRestored: Scenario = {
  name: "partners-restored",
  title:
    "an owner with only a peer hibernates and restores it; the owner of the orderers stops and restores them",
  holds:
    "the peer catches up; orderers are restored only if the partner's height is known and not above theirs",
  starts: "nothing",
  testEnv: "partners",
  async run({ testEnv, findings }) {
    await ensureImages("backup", findings.logProgress);
    const backend = await startBackupServer("s3", await ownAddress(testEnv));
    try {
      const bank = await createOwner("bank");
      const insurer = await createOwner("insurer");
      for (const owner of [bank, insurer]) await enableBackups(owner, backend);
      await Promise.all([bank.up(), insurer.up()]);
      await admitInsurer({ bank, insurer, findings });
      for (const owner of [bank, insurer]) await owner.run("consortium", "backup", "create", "--yes");

      findings.expectOutput(
        (await bank.attempt("consortium", "network", "hibernate", "--yes")).stderr,
        "--accept partner-outage",
      );
      await bank.run("consortium", "network", "hibernate", "--accept=partner-outage", "--yes");
      const unconfirmed = await bank.attempt("consortium", "network", "wake", "--yes");
      findings.expectOutput(unconfirmed.stdout + unconfirmed.stderr, "channel trade: their height is");
      await ignoringPartners("bank", () => bank.run("consortium", "network", "wake", "--yes"));
      await bank.run("consortium", "service", "stop", "orderer*", "--accept=outage", "--yes");
      // Deleting the partner from the stack file does not skip the check.
      const stackFile = join(bank.folder, "Pulumi.bank.yaml");
      const written = await readFile(stackFile);
      await bank.set("partners", undefined);
      await bank.set("channels.trade.organizations", ["Bank"]);
      const started = await bank.attempt("consortium", "service", "start", "--yes");
      findings.expectOutput(started.stdout + started.stderr, "channel trade: their height is");
      await writeFile(stackFile, written);
      const update = await bank.up("--refresh").then(() => "", String);
      findings.expectOutput(update, "CONSORTIUM_ACCEPT=bank:partner-fork");
      await ignoringPartners("bank", () => bank.up("--refresh"));
      await insurer.run("consortium", "network", "hibernate", "--yes");
      await transfer(bank);
      await insurer.run("consortium", "network", "wake", "--yes");
      const restore = [
        "backup",
        "restore",
        "latest",
        "--discard-data",
        "--accept=unreachable-servers",
        "--yes",
      ];
      await insurer.run("consortium", ...restore);
      const height = await heightOf(insurer);
      findings.expect(height === (await heightOf(bank)), "the insurer's peer has not caught up");

      const partnerHeight = ["--partner-height", `trade=${height}`];
      const refusal = async (...more: string[]) =>
        (await bank.attempt("consortium", ...restore, ...more)).stderr;
      findings.expectOutput(await refusal(), "--partner-height trade=HEIGHT");
      findings.expectOutput(await refusal(...partnerHeight), "forks the chain");
      await bank.run("consortium", "backup", "create", "--yes");
      await bank.run("consortium", ...restore, ...partnerHeight);

      await transfer(insurer);
      const heights = [await heightOf(bank), await heightOf(insurer)];
      findings.expect(
        heights.every((one) => one === height + 1),
        `after height ${height}, the owners have ${heights}`,
      );
      await expectNoChanges([bank, insurer], findings);
      for (const owner of [insurer, bank]) await owner.destroy();
    } finally {
      await backend.close();
    }
  },
};

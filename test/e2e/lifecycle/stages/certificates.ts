import { expect } from "vitest";
import { interruptUp } from "../../../faults/interrupt.js";
import { expectAccess, retired, steal } from "../../../faults/scenarios/revoked.js";
import { servedCertificates } from "../../../faults/scenarios/rotated.js";
import { pickRandom } from "../../../faults/seeded-random.js";
import { changedContainers } from "../../support/hosts.js";
import { channels, killAtOneOf, orderers, type Stage, type StageContext, status } from "../stage.js";

/** Returns the nodes that present another TLS key after `work`. */
async function rekeyedBy({ testEnv }: StageContext, work: () => Promise<unknown>): Promise<string[]> {
  const before = await servedCertificates(testEnv, reachable);
  await work();
  return [...(await servedCertificates(testEnv, reachable))]
    .filter(([name, { publicKey }]) => !before.get(name)?.publicKey.equals(publicKey))
    .map(([name]) => name);
}

/** The third orderer is behind the jump host. */
const reachable = (node: string) => node !== "orderer2.example.com";

/** Both channels must accept the orderer's new TLS certificate. */
export const keyRotation: Stage = {
  name: "key rotation",
  isFullOnly: true,
  async run(context) {
    const { testEnv, stack, chance } = context;
    const orderer = pickRandom(chance, orderers.filter(reachable));
    await stack.consortium("certs", "rotate", orderer, "--yes");
    expect(await rekeyedBy(context, () => testEnv.up())).toEqual([orderer]);
    await expect
      .poll(async () => (await status(context)).raft?.channels, { timeout: 60_000 })
      .toMatchObject({ mychannel: { active: 3 }, trade: { active: 3 } });
  },
};

/** The clients belong to Org5, and reload their credentials between the phases. */
function caRotationPhase(phase: string, update: Stage["run"]): Stage {
  return {
    name: `CA rotation (${phase})`,
    isFullOnly: true,
    isContinued: phase !== "complete",
    convergence: "always",
    async run(context) {
      expect(await context.stack.consortium("certs", "rotate-ca", "Org5", "--yes")).toMatchObject({ phase });
      await update(context);
    },
  };
}

export const caRotation: readonly Stage[] = [
  caRotationPhase("trust", async ({ testEnv, history, vault }) => {
    await vault.createKeys("org5", "ca-2", "tlsca-2", "admin-2");
    history.retired = retired(await steal(testEnv, ["User1@org5.example.com"]));
    await testEnv.up();
  }),
  caRotationPhase("reissue", async (context) => {
    const { testEnv, stack, history } = context;
    const rekeyed = await rekeyedBy(context, async () => {
      const lines = [
        /Container \S*peer0\.org5\S* deleted original/,
        /Container \S*peer0\.org5\S* created replacement/,
      ];
      await killAtOneOf(context, lines, (options) => interruptUp(stack, options));
      await stack.consortium("recover", "update", "--yes");
      await testEnv.up();
    });
    expect(rekeyed).toEqual(["peer0.org5.example.com"]);
    await expectAccess(context, history.retired ?? expect.unreachable(), channels, "granted");
  }),
  caRotationPhase("complete", async ({ testEnv, history }) => {
    await testEnv.up();
    history.rotatedCa = "ca-2.org5.example.com";
    history.denied.push(...(history.retired ?? expect.unreachable()));
  }),
];

export const revocation: Stage = {
  name: "revocation",
  async run(context) {
    const { testEnv, stack, history } = context;
    const user = "Eve@org5.example.com";
    const stolen = await steal(testEnv, [user]);
    await expectAccess(context, stolen, channels, "granted");
    await stack.consortium("certs", "revoke", user, "--yes");
    const { published } = await stack.consortium<{ published: string[] }>("certs", "publish", "--yes");
    expect(published).toEqual(
      expect.arrayContaining(channels.map((one) => `${one} has the revocations of ${user}`)),
    );
    const before = await testEnv.containers();
    await testEnv.up();
    // The exporters get the number of revocations that a channel must have.
    const replaced = changedContainers(before, await testEnv.containers());
    expect(replaced.filter((name) => !name.includes("exporter"))).toEqual([]);
    history.denied.push(...stolen);
    expect((await status(context)).next).toEqual([`npx consortium backup create --stack ${stack.name}`]);
    history.isBackupDue = true;
  },
};

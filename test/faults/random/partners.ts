/** The randomised fault test for two owners, each with its own project. */
import { fingerprintIn, firstDefinition, Owner, secondDefinition } from "../../../dev/lab/partners/owner.js";
import { messageOf } from "../../../src/runtime/ssh/errors.js";
import { FabricTarget } from "../../support/load/fabric.js";
import type { UserCredentials } from "../../support/load/gateway-peer.js";
import { retryUntil } from "../../support/load/load.js";
import { changingResource, interruptProcess } from "../interrupt.js";
import {
  admitInsurer,
  createOwner,
  expectDestroyRefused,
  expectNoChanges,
  logOf,
  mergedOperations,
  reviewAndSign,
} from "../partners/steps.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { pickRandom } from "../seeded-random.js";
import { underLoad } from "../under-load.js";
import { requireRevoked, userOf } from "./invariants.js";
import { drawInterruption } from "./schedule.js";

/** Lets a random part of an owner's updates be interrupted before they run again. */
function withInterruptions(owner: Owner, { chance, findings }: ScenarioContext): void {
  owner.up = async (...args) => {
    const { how, at, delayMs } = drawInterruption(chance, undefined);
    if (args.length === 0 && chance() < 0.6) {
      const operations = new Set<string | undefined>([undefined]);
      const when = (line: string) => operations.add(changingResource(line)).size - 1 === at;
      const child = await owner.spawn("pulumi", "up", "--yes", "--skip-preview", "--non-interactive");
      const run = await interruptProcess(child, { how, delayMs, when }, logOf(owner.name));
      if (run.at !== undefined) findings.note(`${owner.name}: up got ${how} at ${run.at.slice(0, 120)}`);
      if (run.at !== undefined && how === "kill")
        await retryUntil(Date.now() + 60_000, () => owner.run("consortium", "recover", "update", "--yes"));
    }
    return Owner.prototype.up.apply(owner, args);
  };
}

const waiting = /waits for .+? to sign (\S+\.pb)/;

/** The steps of a run. Those that need the other owner's signature leave it to the next `settle`. */
class PartnerRun {
  readonly #stage: ScenarioContext;
  readonly #owners: readonly [Owner, Owner];
  readonly #revoked: UserCredentials[] = [];
  #sequence = firstDefinition.sequence;
  #hasOrderer = false;

  constructor(stage: ScenarioContext, owners: readonly [Owner, Owner]) {
    this.#stage = stage;
    this.#owners = owners;
  }

  readonly steps: Readonly<Record<string, (id: number) => Promise<unknown>>> = {
    "change a policy": async (id) => {
      await this.#owners[0].set("channels.trade.policies", { [`Extra${id}`]: "ANY Readers" });
      await this.#owners[0].up();
    },
    "change the batch size": async (id) => {
      await this.#owners[0].set("ordering.batch", { timeout: `${1000 + id}ms` });
      await this.#owners[0].up();
    },
    "revoke a user": async () => {
      const { owner, organization, domain } = this.#anyOwner();
      const user = userOf(await mergedOperations(this.#owners), organization, "Eve");
      if (this.#revoked.some(({ mspId }) => mspId === user.mspId)) return;
      await owner.run("consortium", "certs", "revoke", `Eve@${domain}`, "--yes");
      await owner.up();
      this.#revoked.push(user);
    },
    "rotate a peer's key": async () => {
      const { owner, domain } = this.#anyOwner();
      await owner.run("consortium", "certs", "rotate", `peer0.${domain}`, "--yes");
      await owner.up();
    },
    "upgrade the chaincode": async () => {
      const sequence = ++this.#sequence;
      const next = { ...secondDefinition, sequence, version: `${sequence}.0` };
      const order = this.#stage.chance() < 0.5 ? this.#owners : this.#owners.toReversed();
      for (const path of ["channels.trade.chaincodes.mycc.next", "channels.trade.chaincodes.mycc"])
        for (const owner of order) {
          await owner.set(path, next);
          await owner.up();
        }
    },
    "add or remove the insurer's orderer": async () => {
      const [bank, insurer] = this.#owners;
      this.#hasOrderer = !this.#hasOrderer;
      await insurer.set("unrevoked", ["orderer0.insurer.example.com"]);
      await insurer.set("organizations.Insurer.orderers", this.#hasOrderer ? { orderer0: "n2" } : undefined);
      await insurer.set("channels.trade.addOrderers", this.#hasOrderer || undefined);
      if (this.#hasOrderer) {
        await insurer.up();
        const exported = await insurer.run("consortium", "org", "export", "Insurer");
        const file = await insurer.send("Insurer.json", bank);
        await bank.run("consortium", "org", "import", file, ...fingerprintIn(exported));
      }
      await this.settle();
    },
    "try to destroy a stack": () => expectDestroyRefused(this.#anyOwner().owner, this.#stage.findings),
    settle: () => this.settle(),
  };

  #anyOwner() {
    const owner = pickRandom(this.#stage.chance, this.#owners);
    const organization = owner.name === "bank" ? "Bank" : "Insurer";
    return { owner, organization, domain: `${owner.name}.example.com` };
  }

  /** Updates both stacks, and signs each other's proposals, until neither waits. */
  async settle(): Promise<void> {
    for (let round = 0; round < 8; round++) {
      let signed = false;
      for (const [owner, other] of [this.#owners, this.#owners.toReversed()] as [Owner, Owner][]) {
        // The removal of a consenter fails the update while it waits.
        const output = await owner.up().catch((error: unknown) => {
          if (waiting.test(messageOf(error))) return messageOf(error);
          throw error;
        });
        const file = waiting.exec(output)?.[1];
        if (file === undefined) continue;
        await this.#submit(await owner.send(file, other), other);
        signed = true;
      }
      if (!signed) return;
    }
    throw new Error("the stacks still wait for each other");
  }

  /** Signs a proposal, and submits it twice. The first command is killed at a random moment. */
  async #submit(file: string, signer: Owner): Promise<void> {
    await reviewAndSign(signer, file);
    const submit = ["proposal", "submit", file, "--yes"];
    const kill = { how: "kill", when: () => true, delayMs: this.#stage.chance() * 600 } as const;
    const child = await signer.spawn("consortium", ...submit);
    const { at } = await interruptProcess(child, kill, logOf(signer.name));
    const { code, stderr } = await signer.attempt("consortium", ...submit);
    if (code !== 0 && !stderr.includes("it is stale"))
      throw new Error(`${file} was not submitted: ${stderr}`);
    if (at !== undefined)
      this.#stage.findings.note(
        `${signer.name}: submit was killed ${code === 0 ? "before" : "after"} it sent ${file}`,
      );
  }

  /** @throws Error unless the peers of both owners reject every revoked user */
  async requireRevocations(): Promise<void> {
    if (this.#revoked.length === 0) return;
    const operations = await mergedOperations(this.#owners);
    await retryUntil(Date.now() + 30_000, () => requireRevoked(operations, this.#revoked, "trade"));
  }
}

export const randomPartners: Scenario = {
  name: "random-partners",
  title:
    "two owners run an admission and a random sequence of proposals, upgrades, revocations, rotations and orderer changes under load, with interruptions",
  holds: "no transaction is lost, revocations stay in effect, and both stacks converge",
  starts: "nothing",
  testEnv: "partners",
  async run(stage) {
    const { findings, chance, steps: count = 10 } = stage;
    const bank = await createOwner("bank");
    const insurer = await createOwner("insurer");
    await bank.set("organizations.Bank.users", ["User1", "Eve"]);
    await insurer.set("organizations.Insurer.users", ["User1", "Eve"]);
    await Promise.all([bank.up(), insurer.up()]);
    const run = new PartnerRun(stage, [bank, insurer]);
    const names = Object.keys(run.steps);
    // Every step is drawn once before any is drawn again.
    const drawn = Array.from({ length: count }).flatMap(() =>
      names
        .map((name) => ({ name, rank: chance() }))
        .sort((a, b) => a.rank - b.rank)
        .map(({ name }) => name),
    );
    for (const owner of [bank, insurer]) withInterruptions(owner, stage);
    const loadTarget = () => new FabricTarget(() => mergedOperations([bank, insurer]));
    await underLoad("random-partners", { testEnv: { loadTarget }, findings }, async (load) => {
      await admitInsurer({ bank, insurer, findings });
      for (const [index, name] of [...drawn.slice(0, count - 1), "settle"].entries()) {
        findings.note(`step ${index + 1} of seed ${stage.seed}: ${name}`);
        await run.steps[name]?.(index);
        await load.waitForCommits(5, 180);
        await run.requireRevocations();
      }
    });
    await expectNoChanges([bank, insurer], findings);
    for (const owner of [insurer, bank]) await owner.destroy();
  },
};

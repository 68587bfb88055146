import { X509Certificate } from "node:crypto";
import { injectFault } from "../../../dev/lab/faults/index.js";
import { buildFabricImageSet } from "../../../dev/lab/images/build.js";
import { fabricOrderer } from "../../../dev/lab/images/fabric-orderer/image.js";
import type { LabImage } from "../../../dev/lab/images/image.js";
import type { Revocation } from "../../../src/config/fabric/certificates.js";
import type { StateExport } from "../../../src/state/export.js";
import { nameIn, revealSecrets } from "../../../src/state/resources.js";
import type { Configuration } from "../../e2e/support/stack.js";
import type { UserCredentials } from "../../support/load/gateway-peer.js";
import { type Load, retryUntil } from "../../support/load/load.js";
import { editMsp } from "../../support/protocols/blocks/edits.js";
import { issueCrl } from "../../support/protocols/blocks/signed.js";
import { type Edit, leaveUnrevoked, organizationOf } from "../edits.js";
import type { EnvironmentName } from "../environments.js";
import { findOrdererLeader, quorumOf, updateChannelManually } from "../orderers.js";
import type { Scenario } from "../scenario.js";
import type { TestEnvironment } from "../test-environment.js";
import { mistakes, type ReversibleEdit, validEdits } from "./edits.js";
import { commonBlock, requiredMembers, requireEqualHashes, requireRevoked, userOf } from "./invariants.js";
import type { RequiredMembers } from "./quorum-history.js";
import { quorumLosses } from "./quorum-history.js";
import { Run, runSteps } from "./run.js";
import { drawSteps, type Step } from "./schedule.js";
import { watchContainers } from "./watch.js";

/** Returns an image that has the given name and exits at startup. */
const crashingImage = (name: string): LabImage => ({
  ...fabricOrderer,
  name,
  async content(onLine) {
    const { config, layers } = await fabricOrderer.content(onLine);
    return { layers, config: { ...config, command: ["sh", "-c", "echo bad build; exit 1"] } };
  },
});

/** A randomised run on Fabric. */
class FabricRun extends Run<Step> {
  readonly #quorums: readonly RequiredMembers[];
  readonly #edits: Readonly<Record<string, ReversibleEdit>>;
  readonly #applied = new Map<string, Edit>();
  readonly #revoked: UserCredentials[];
  /** A pending revocation. Once applied, it is removed from the stack file, which must not undo the revocation. */
  #revocation: Revocation[] | undefined;
  #survivor: string | undefined;

  constructor(
    testEnv: TestEnvironment,
    load: Load,
    network: { quorums: RequiredMembers[]; edits: Record<string, ReversibleEdit>; revoked: UserCredentials },
  ) {
    super(testEnv, load);
    this.#quorums = network.quorums;
    this.#edits = network.edits;
    this.#revoked = [network.revoked];
  }

  override async runStep(step: Step, id: number): Promise<string> {
    if (step.op === "lose quorum") this.#survivor = await this.#loseQuorum();
    if (step.op === "new address") {
      if (!this.healthy) return "skipped: the network is not healthy";
      await injectFault(
        this.testEnv.lab,
        "new-address",
        [(await this.testEnv.service(step.member)).server],
        {},
      );
    }
    return super.runStep(step, id);
  }

  protected async act(step: Step, id: number): Promise<string> {
    switch (step.op) {
      case "apply":
        this.#applied.set(step.edit, this.#edits[step.edit]?.edit(id) ?? (() => {}));
        return this.up(step.interruption);
      case "revert":
        this.#applied.delete(step.edit);
        return this.up(step.interruption);
      case "mistake":
        return this.mistype(mistakes[step.edit]);
      case "bad build":
        if (step.edit === "mycc" && this.#applied.has("chaincode from source"))
          return "skipped: the image is not in use";
        return this.rollBack(
          await buildFabricImageSet(
            `crashing-${step.edit}-${this.testEnv.lab.name}`,
            [crashingImage(step.edit)],
            () => {},
          ),
        );
      case "new address": {
        const outcome = await this.up();
        // Applications load their connection profiles again.
        await this.load.interrupt();
        return outcome;
      }
      case "revoke":
        return this.#revoke();
      default:
        return this.#recover(this.#survivor);
    }
  }

  protected editStackFile(config: Configuration): void {
    for (const edit of this.#applied.values()) edit(config);
    if (this.#revocation) config["consortium:fabric"].revoked = this.#revocation;
  }

  protected override onApplied(): void {
    this.#revocation = undefined;
  }

  protected async quorumMembers(member: string): Promise<readonly string[]> {
    return this.#quorums.find(({ members }) => members.includes(member))?.members ?? [];
  }

  protected async violationsDuring(commands: () => Promise<void>): Promise<string[]> {
    const { running, events } = await watchContainers(this.testEnv, commands);
    return quorumLosses(() => this.#quorums, running, events);
  }

  protected async checkHealthyNetwork(): Promise<void> {
    await requireRevoked(await this.testEnv.operations(), this.#revoked);
  }

  protected async compareLedgers(): Promise<number> {
    const block = await commonBlock(this.testEnv);
    const operations = await this.testEnv.operations();
    // A peer that was down may take a while to reconnect to an orderer.
    await retryUntil(Date.now() + 120_000, () => requireEqualHashes(this.testEnv, operations, block));
    return block;
  }

  async #revoke(): Promise<string> {
    if (!this.#revocation) {
      this.#revoked.push(userOf(await this.testEnv.operations(), "Org5", "Eve"));
      await this.testEnv.stack.consortium("certs", "revoke", "Eve@org5.example.com", "--yes");
      this.#revocation = [...((await this.testEnv.plan()).networks.fabric?.revoked ?? [])];
    }
    return this.up();
  }

  /** Deletes the data of all orderers but the leader. @returns the leader, or undefined if the network is unhealthy */
  async #loseQuorum(): Promise<string | undefined> {
    if (!this.healthy) return undefined;
    const testEnv = this.testEnv;
    const leader = await findOrdererLeader(testEnv);
    const followers = quorumOf(await testEnv.plan(), "orderers").members.filter(
      ({ name }) => name !== leader,
    );
    await Promise.all(followers.map(({ name }) => testEnv.loseDisk(name)));
    return leader;
  }

  async #recover(survivor: string | undefined): Promise<string> {
    if (survivor === undefined) return "skipped: the network is not healthy";
    await this.testEnv.stack.consortium("recover", "quorum", "--from", survivor, "--yes");
    return `recovered from ${survivor}`;
  }
}

/** Revokes Org1's user Eve in the channel configuration only, without recording the revocation in the stack. */
async function revokeManually(testEnv: TestEnvironment): Promise<UserCredentials> {
  const user = userOf(await testEnv.operations(), "Org1", "Eve");
  const { stdout } = await testEnv.stack.pulumiUnlogged(
    "stack",
    "export",
    "--show-secrets",
    "--stack",
    testEnv.stack.name,
  );
  const ca = (JSON.parse(stdout) as StateExport).deployment?.resources?.find(
    ({ urn }) => nameIn(urn) === "Org1-ca-cert",
  );
  const serials = [new X509Certificate(user.certificate).serialNumber.toLowerCase()];
  const crl = issueCrl(
    { certificate: String(ca?.outputs?.certPem), key: String(revealSecrets(ca?.inputs?.privateKeyPem)) },
    [{ identity: "Eve", key: "", date: new Date().toISOString(), serials }],
  );
  await updateChannelManually(
    testEnv,
    editMsp((msp) => msp.addRevocationList(Buffer.from(crl))),
  );
  return user;
}

function randomised(on: EnvironmentName): Scenario {
  const name = `random-${on}`;
  return {
    name,
    title:
      "a random sequence of stack file edits, mistakes, interruptions, commands, new addresses and faults of members and hosts runs under load",
    holds:
      "no transaction is lost, block hashes match, no command takes a quorum down, revocations stay in effect, and up converges",
    starts: "nothing",
    testEnv: on,
    async run(stage) {
      const { testEnv, chance } = stage;
      await testEnv.configurePermanently((config) => {
        for (const organization of ["Org1", "Org5"])
          organizationOf(config, organization).users = ["User1", "Eve"];
        // Any step may add a node, which a later one removes.
        for (let id = 100; id < 100 + (stage.steps ?? 20); id++)
          leaveUnrevoked(config, `peer${id}.org1.example.com`, `orderer${id}.example.com`);
      });
      await testEnv.up();
      const quorums = requiredMembers(await testEnv.plan());
      const edits = validEdits(on, testEnv.hosts);
      const revoked = await revokeManually(testEnv);
      const count = stage.steps ?? 20;
      const steps = drawSteps(chance, count, {
        quorums: Object.fromEntries(quorums.map((quorum) => [quorum.name, quorum.members])),
        edits,
        mistakes: Object.keys(mistakes),
        recoverable: on === "raft",
        movable: on === "raft",
      });
      await runSteps(name, stage, steps, (load) => new FabricRun(testEnv, load, { quorums, edits, revoked }));
    },
  };
}

/** Jepsen-style randomised fault tests. */
export const randomFabric: readonly Scenario[] = [randomised("raft"), randomised("kafka")];
